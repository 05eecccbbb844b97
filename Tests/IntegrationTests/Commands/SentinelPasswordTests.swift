import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct SentinelPasswordTests {
        private static let password = "sentinel-secret"

        /// Runs the body with two servers, a Sentinel that has its own password, and the path of a file with that password.
        private func withLockedSentinel(body: (TestCluster, String) async throws -> Void) async throws {
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .replication(sentinels: 1),
                executables: [TestServer.executable]
            ) { group in
                try await wait(for: "the Sentinel to connect") {
                    try group[0].ask("CLIENT", "LIST").string?.contains("name=sentinel-") == true
                }
                try group.sentinels[0].askAll([
                    ["ACL", "SETUSER", "default", ">\(Self.password)"], ["SENTINEL", "FLUSHCONFIG"],
                ])
                try group.directory.write(Self.password, to: "sentinel.password")
                try await body(group, group.directory.file("sentinel.password"))
            }
        }

        @Test("servers and Sentinels get only their own password, whether they are targets or discovered")
        func noFailedAttempt() async throws {
            try await withLockedSentinel { group, file in
                let sentinel = group.sentinels[0]
                // This setting has advice for the Sentinel.
                let setting = ["SENTINEL", "SET", "main", "down-after-milliseconds", "600000"]
                try sentinel.askAll([setting], password: Self.password)
                let list = "clusters: [{name: app, nodes: ['\(sentinel.name)'], sentinel-password-file: \(file)}]"
                try group.directory.write(list, to: "clusters.yaml")
                let targets = [
                    [group.names[0], "--sentinel-password-file", file],
                    ["app", "--clusters", group.directory.file("clusters.yaml")],
                ]
                for target in targets {
                    let report = try ScanReport(try await group.doctor(["scan", "--json"] + target))
                    let queried = report.collection.filter { $0.collector == "INFO" && $0.status != "ok" }
                    #expect(queried.map(\.node) == [])
                    let commands = report.findings.flatMap { $0.fix?.adviceSteps.flatMap(\.commands) ?? [] }
                    let command = try #require(commands.first { $0.contains(" SENTINEL ") }, "\(report.overview)")
                    #expect(command.contains("$(cat \(file))"))
                    #expect(try await group.doctor(["status"] + target).output.contains(group.names[1]))
                }
                #expect(try sentinel.ask("ACL", "LOG", password: Self.password).array?.count == 0)
                for server in group.members { #expect(try server.ask("ACL", "LOG").array?.count == 0) }
            }
        }

        @Test("a repair authenticates to a Sentinel that it has started")
        func restarted() async throws {
            try await withLockedSentinel { group, file in
                let sentinel = group.sentinels[0]
                let options = [sentinel.name, group.names[0], "--sentinel-password-file", file]
                _ = try await group.doctor(["scan"] + options)
                sentinel.kill()
                let fix = try await group.doctor(["fix", "--apply", "--yes"] + options)
                #expect((try? sentinel.ask("ACL", "LOG", password: Self.password))?.array?.count == 0, "\(fix.text)")
                #expect(try !group.journals().contains(Self.password))
            }
        }
    }
}
