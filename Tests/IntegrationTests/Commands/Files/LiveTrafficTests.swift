import Foundation
import Glibc
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Traffic of real servers, captured while it happens.
    @Suite struct LiveTrafficTests {
        private func capture(_ cluster: TestCluster, body: () async throws -> Void) async throws -> ScanReport {
            let filter = cluster.members.map { "port \($0.port) or port \($0.port + 10_000)" }.joined(separator: " or ")
            let file = cluster.directory.file("live.pcap")
            let run = try cluster.startDoctor([
                "pcap", "-i", "lo", "--filter", filter, "--write", file, "--format", "json",
            ])
            try await wait(for: "the capture to begin") { FileManager.default.fileExists(atPath: file) }
            try await body()
            // Packets are written in order, so all others are there once this one is.
            try await wait(for: "the last packet to be captured") {
                _ = try cluster.members[0].ask("ECHO", "the-end" + String(repeating: ".", count: 5000))
                return FileManager.default.contents(atPath: file)?.range(of: Data("the-end".utf8)) != nil
            }
            run.process.signal(SIGINT)
            return try ScanReport(try await run.end())
        }

        @Test("a live listing streams its lines, and ends quietly when its reader does", .requires(.root))
        func listing() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let member = cluster.members[0]
                let (lines, errors) = (cluster.directory.file("lines"), cluster.directory.file("errors"))
                let ended = cluster.directory.file("ended")
                let script = """
                    "$0" pcap -i lo --duration 2m --filter 'port \(member.port)' --command ECHO 2>\(errors) \
                    | head -n 3 >\(lines); touch \(ended)
                    """
                let pipeline = try ProcessRun.start(
                    "/bin/sh",
                    arguments: ["-c", script, BuiltBinary.path()],
                    environment: cluster.environment
                )
                try await wait(for: "the pipeline to end") {
                    _ = try member.ask("ECHO", "private")
                    return FileManager.default.fileExists(atPath: ended)
                }
                _ = try await pipeline.end()
                let listing = try String(contentsOfFile: lines, encoding: .utf8)
                #expect(listing.matches(of: /ECHO .* ok\n/).count == 2, "\(listing)")
                #expect(!listing.contains("private"))
                #expect(try String(contentsOfFile: errors, encoding: .utf8) == "")
            }
        }

        @Test(
            "a scan raises nothing, even if its user lacks permissions; the advice for NOPERM works",
            .requires(.root)
        )
        func scanAndAdvice() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                for member in cluster.members {
                    try member.execute("ACL", "SETUSER", "app", "on", "nopass", "+info", "+cluster", "+time", "+ping")
                }
                let scans = try await capture(cluster) {
                    _ = try await cluster.doctor("scan", cluster.names[0], "--no-host")
                    _ = try await cluster.doctor("scan", cluster.names[0], "--no-host", "--user", "app", password: "x")
                    _ = try await cluster.doctor("status", cluster.names[0])
                    _ = try await cluster.doctor("keys", cluster.names[0])
                }
                #expect(scans.findings.map(\.rule) == [])
                let text = try await cluster.doctor("pcap", cluster.directory.file("live.pcap")).output
                #expect(text.contains("of rcdoctor itself"), "\(text)")
                #expect(!text.contains("INFO"), "\(text)")

                try FileManager.default.removeItem(atPath: cluster.directory.file("live.pcap"))
                let start = [["AUTH", "app", "x"], ["COMMAND", "COUNT"]]
                let refused = try await capture(cluster) { _ = try cluster.members[0].askAll(start) }
                let advice = try #require(refused.findings.first { $0.rule == "clients/rights-missing" }?.fix?.advice)
                let line = try #require(advice.split(separator: "\n").first { $0.contains("SETUSER") })
                try await SpawnedProcess.run("sh", arguments: ["-c", String(line)], in: cluster.directory)
                #expect(try cluster.members[0].askAll(start).last?.integer != nil)
            }
        }
    }
}
