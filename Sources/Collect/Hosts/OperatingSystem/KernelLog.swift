import Facts
import HostAccess
import Platform

/// Problems reported in a host's kernel log.
struct KernelLog {
    let files: FileTree

    /// OOM kills from the kernel's log since boot, or else from syslog.
    func kills(_ host: String, servers: [StoppedServerFact]) -> [KernelKillFact] {
        for source in Self.sources {
            let kills = lines(of: source).compactMap { line -> KernelKillFact? in
                guard var kill = Self.kill(line, host: host, source: source) else { return nil }
                kill.ageSeconds = age(line)
                kill.node = Self.victim(kill, servers: servers)?.node
                return kill
            }
            if !kills.isEmpty { return kills.suffix(50) }
        }
        return []
    }

    func errors(on host: String) -> [KernelTroubleFact] {
        for source in Self.sources {
            var latest: [String: KernelTroubleFact] = [:]
            for line in lines(of: source) {
                guard let kind = KernelMessages.signs.first(where: { line.contains($0.sign) })?.kind else { continue }
                let device = kind == "disk" ? Self.device(line) : nil
                let key = kind + (device ?? "")
                latest[key] = KernelTroubleFact(
                    host: host,
                    kind: kind,
                    device: device,
                    count: (latest[key]?.count ?? 0) + 1,
                    ageSeconds: age(line),
                    source: source,
                    text: String(line.prefix(200))
                )
            }
            if !latest.isEmpty { return latest.sorted { $0.key < $1.key }.map(\.value) }
        }
        return []
    }

    private static let sources = ["dmesg", "/var/log/kern.log", "/var/log/messages"]

    private func lines(of source: String) -> [Substring] {
        let text: String
        if source.hasPrefix("/") {
            text = String(decoding: (try? files.read(source, part: .end(256 << 10))) ?? [], as: UTF8.self)
        } else {
            // The kernel log is long, and only a few lines are worth transferring.
            text = files.output(of: files.isRemote ? ShellQuery.kernelLog : source) ?? ""
        }
        return text.split(separator: "\n")
    }

    /// Matches by pid; in a container the pid differs from the kernel's, so a server also matches if it is the only one
    /// missing and was logging until the kill.
    private static func victim(_ kill: KernelKillFact, servers: [StoppedServerFact]) -> StoppedServerFact? {
        if let server = servers.first(where: { $0.pid == kill.pid }) { return server }
        guard servers.count == 1, let silent = servers[0].silentSeconds, let age = kill.ageSeconds,
            ["redis", "valkey"].contains(where: kill.executable.hasPrefix)
        else { return nil }
        return (0...silent + 1).contains(age) ? servers[0] : nil
    }

    /// `Out of memory: Killed process 4711 (redis-server) total-vm:…`, `Memory cgroup out of memory: Killed process …`.
    private static func kill(_ line: Substring, host: String, source: String) -> KernelKillFact? {
        guard let sign = line.firstRange(of: KernelMessages.oomKillMarker) else { return nil }
        let fields = line[sign.upperBound...].split(separator: " ", maxSplits: 2)
        guard fields.count > 1, let pid = Int(fields[0].filter(\.isNumber)) else { return nil }
        let executable = String(fields[1].filter { !"(),".contains($0) })
        return KernelKillFact(
            host: host,
            pid: pid,
            executable: executable,
            source: source,
            text: String(line.prefix(200))
        )
    }

    /// `I/O error, dev sda, sector …`, `EXT4-fs error (device sda1): …`, `EXT4-fs (sda1): …`.
    private static func device(_ line: Substring) -> String? {
        let signs = ["dev ", "(device ", "EXT4-fs (", "XFS ("]
        return signs.lazy.compactMap { sign in line.firstRange(of: sign) }.first.map { found in
            String(line[found.upperBound...].prefix { $0.isLetter || $0.isNumber || $0 == "-" })
        }
    }

    /// `[12596.366083]`: seconds since the host was booted.
    private func age(_ line: Substring) -> Int? {
        guard line.first == "[",
            let uptime = files.line("/proc/uptime")?.split(separator: ".").first.flatMap({ Int($0) }),
            let moment = Int(line.dropFirst().drop { $0 == " " }.prefix { $0.isNumber })
        else { return nil }
        return uptime - moment
    }
}
