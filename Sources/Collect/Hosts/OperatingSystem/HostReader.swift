import Facts
import Foundation
import Platform

/// Settings and resources of the host.
struct HostReader {
    let files: FileTree

    func fact(_ host: String, nodes: Int) -> HostFact {
        let memory = files.fields("/proc/meminfo")
        let clock = "/sys/devices/system/clocksource/clocksource0"
        let kernel = files.line("/proc/sys/kernel/osrelease")
        return HostFact(
            host: host,
            nodes: nodes,
            kernel: kernel,
            cpus: cpus,
            memoryBytes: memory["MemTotal"],
            memoryAvailableBytes: memory["MemAvailable"],
            swapBytes: memory["SwapTotal"],
            swapFreeBytes: memory["SwapFree"],
            overcommitMemory: files.integer("/proc/sys/vm/overcommit_memory"),
            transparentHugepage: files.choice("/sys/kernel/mm/transparent_hugepage/enabled"),
            somaxconn: files.integer("/proc/sys/net/core/somaxconn"),
            clocksource: files.line(clock + "/current_clocksource"),
            clocksources: files.line(clock + "/available_clocksource"),
            oomKills: counter("oom_kill", in: "/proc/vmstat"),
            container: container,
            trackedConnections: files.integer("/proc/sys/net/netfilter/nf_conntrack_count"),
            trackedConnectionsMax: files.integer("/proc/sys/net/netfilter/nf_conntrack_max"),
            localPorts: localPorts,
            uptimeSeconds: files.line("/proc/uptime")?.split(separator: " ").first.flatMap { Double($0) }.map {
                Int($0)
            },
            addresses: addresses
        )
    }

    /// From lines like `2: eth0    inet 10.0.0.1/24 scope global eth0`.
    private var addresses: String? {
        guard files.isRemote, let text = files.output(of: "ip", arguments: ["-o", "address"]) else { return nil }
        return text.split(separator: "\n").compactMap { line -> Substring? in
            let fields = line.split(whereSeparator: \.isWhitespace)
            return fields.count > 3 ? fields[3].prefix { $0 != "/" } : nil
        }.joined(separator: " ")
    }

    /// The size of the ephemeral port range, which the kernel gives as its first and last port.
    private var localPorts: Int? {
        let ends = files.line("/proc/sys/net/ipv4/ip_local_port_range")?.split(whereSeparator: \.isWhitespace) ?? []
        guard ends.count == 2, let first = Int(ends[0]), let last = Int(ends[1]) else { return nil }
        return last - first + 1
    }

    /// The number of online CPUs, from a list such as `0-3,5`.
    private var cpus: Int? {
        files.line("/sys/devices/system/cpu/online")?.split(separator: ",").reduce(0) { sum, part in
            let ends = part.split(separator: "-").compactMap { Int($0) }
            return sum + (ends.count == 2 ? ends[1] - ends[0] + 1 : ends.count)
        }
    }

    private func counter(_ name: String, in path: String) -> Int? {
        (files.text(path) ?? "").split(separator: "\n").first { $0.hasPrefix(name + " ") }
            .flatMap { Int($0.dropFirst(name.count + 1)) }
    }

    /// Detected from the markers that container engines leave.
    private var container: String? {
        if files.text("/.dockerenv") != nil { return "docker" }
        if files.text("/run/.containerenv") != nil { return "podman" }
        let groups = files.text("/proc/1/cgroup") ?? ""
        return ["kubepods": "kubernetes", "docker": "docker", "lxc": "lxc"].sorted { $0.key > $1.key }
            .first { groups.contains($0.key) }?.value
    }
}
