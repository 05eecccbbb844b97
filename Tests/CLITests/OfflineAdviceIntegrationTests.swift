import CommandSupport
import Foundation
import TestSupport
import Testing

/// Without a running server, a report has no commands for made-up hosts, and does not call a file a server.
@Suite(.integration) struct OfflineAdviceIntegrationTests {
    @Test("the report of each fixture names only real hosts and files", arguments: ["pastes", "deployments"])
    func reports(kind: String) async throws {
        let directory = try TemporaryDirectory("advice")
        defer { directory.remove() }
        let root = try ProjectDirectory.url().appending(path: "fixtures/\(kind)").path
        var commandCount = 0
        for name in try FileManager.default.contentsOfDirectory(atPath: root) {
            let report = try await directory.run(["scan", "\(root)/\(name)", "--no-host"]).output
            let commands = report.split(separator: "\n").filter {
                $0.contains(/^ +(# )?(ssh|sed|grep|tail|nc|redis-cli|valkey-cli|rcdoctor (scan|fix))\s/)
            }
            commandCount += commands.count
            let madeUp = /unnamed-|server-of-|block-\d|#\d+:|\.txt|ssh [a-z]/
            #expect(commands.filter { $0.contains(madeUp) } == [], "\(name)")
            let prose = report.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            #expect(!prose.contains(/systemd unit of [a-z\/]/), "\(name)")
            // A file is cited with its path, so its bare name would be that of a server.
            #expect(!prose.contains(/[ (][\w-]+\.txt/), "\(name)")
        }
        #expect(commandCount > 5)
    }
}
