import Foundation
import RESP
import TestSupport

/// Daemonized Sentinels that monitor the first server of a group as `main`.
struct SentinelGroup {
    let group: DaemonGroup
    let ports: [Int]

    /// Starts them, waits until they could fail over, and ends them whatever happens.
    static func with(
        _ count: Int,
        program: String,
        watching group: DaemonGroup,
        _ body: (SentinelGroup) async throws -> Void
    )
        async throws
    {
        let sentinels = SentinelGroup(group: group, ports: try Ports.claim(max(1, count)).prefix(count).map(\.self))
        defer { sentinels.ports.indices.forEach(sentinels.kill) }
        for port in sentinels.ports {
            let lines =
                [
                    "port \(port)", "bind 127.0.0.1", "daemonize yes", "dir \(group.folder.path)",
                    "logfile \(port).log",
                    "pidfile \(group.folder.file("\(port).pid"))",
                    "sentinel monitor main 127.0.0.1 \(group.ports[0]) 2",
                    "sentinel auth-pass main \(DaemonGroup.password)", "sentinel down-after-milliseconds main 5000",
                ] + group.ports.dropFirst().map { "sentinel known-replica main 127.0.0.1 \($0)" }
            try group.folder.write(lines.joined(separator: "\n") + "\n", to: "\(port).conf")
            _ = try await group.shell("'\(program)' '\(group.folder.file("\(port).conf"))' --sentinel")
        }
        try await group.wait("the Sentinels to meet") {
            sentinels.ports.indices.allSatisfy {
                (try? sentinels.ask($0, "SENTINELS", "main"))?.array?.count == count - 1
            }
        }
        try await body(sentinels)
    }

    func ask(_ index: Int, _ words: String...) throws -> RESPValue {
        var client = try NodeClient(port: ports[index])
        return try client.send([["SENTINEL"] + words])[0]
    }

    func kill(_ index: Int) {
        let text = group.folder.read("\(ports[index]).pid")?.trimmingCharacters(in: .whitespacesAndNewlines)
        if let process = text.flatMap({ Int32($0) }) { Foundation.kill(process, SIGKILL) }
        unlink(group.folder.file("\(ports[index]).pid"))
    }
}
