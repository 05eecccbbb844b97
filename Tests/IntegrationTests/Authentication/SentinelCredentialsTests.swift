import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Sentinels that a server or another Sentinel rejects.
    @Suite struct SentinelCredentialsTests {
        private static let vote = "sentinel|is-master-down-by-addr"
        /// The permissions that the Sentinel documentation lists for the user on the servers.
        private static let documentedPermissions = [
            "resetchannels", "&__sentinel__:hello", "+multi", "+slaveof", "+ping", "+exec", "+subscribe",
            "+config|rewrite", "+role", "+publish", "+info", "+client|setname", "+client|kill", "+script|kill",
        ]

        private func withSentinels(_ executable: String, body: (TestCluster) async throws -> Void) async throws {
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .replication(sentinels: 3),
                executables: [executable],
                body: body
            )
        }

        /// Runs the body against Sentinels that use restricted users, on the servers and with each other.
        private func withUsers(
            _ executable: String,
            omitting omitted: String? = nil,
            body: (TestCluster) async throws -> Void
        ) async throws {
            func create(_ user: String, permissions: [String]) -> [String] {
                ["ACL", "SETUSER", user, "on", ">\(user)-secret"] + permissions.filter { $0 != omitted }
            }
            try await withSentinels(executable) { cluster in
                for server in cluster.members {
                    try server.askAll([create("monitor", permissions: Self.documentedPermissions)])
                    try server.execute("CONFIG", "REWRITE")
                }
                for sentinel in cluster.sentinels {
                    try sentinel.askAll([create("peer", permissions: ["+ping", "+\(Self.vote)"])])
                }
                for sentinel in cluster.sentinels {
                    try sentinel.execute(
                        "SENTINEL",
                        "SET",
                        "main",
                        "auth-user",
                        "monitor",
                        "auth-pass",
                        "monitor-secret"
                    )
                    try sentinel.execute("SENTINEL", "CONFIG", "SET", "sentinel-user", "peer")
                    try sentinel.execute("SENTINEL", "CONFIG", "SET", "sentinel-pass", "peer-secret")
                    // Keeps the retry after a split vote within the test's time limit.
                    try sentinel.execute("SENTINEL", "SET", "main", "failover-timeout", "10000")
                }
                try await reconnectSentinels(in: cluster)
                try await body(cluster)
            }
        }

        /// Closes the Sentinels' connections to the servers, and waits until all have subscribed again.
        private func reconnectSentinels(in cluster: TestCluster) async throws {
            for server in cluster.members {
                try server.askAll(["normal", "pubsub"].map { ["CLIENT", "KILL", "TYPE", $0] })
                try await wait(for: "the Sentinels to reconnect") {
                    try server.ask("PUBSUB", "NUMSUB", "__sentinel__:hello").array?.last?.integer == 3
                }
            }
        }

        private func scan(_ cluster: TestCluster) async throws -> ScanReport {
            try await cluster.scan(from: cluster.sentinels.map(\.name)).report
        }

        /// Scans without the Sentinels' files, and without a way to restart a server.
        private func scanWithoutHost(_ cluster: TestCluster) async throws -> ScanReport {
            try await cluster.scan(from: cluster.sentinels.map(\.name), options: "--no-host").report
        }

        private func killMaster(of cluster: TestCluster) async throws {
            // A restart would lose these keys, so only a failover can end the outage.
            try cluster[0].writeKeys(count: 10, prefix: "key", replicas: 1)
            cluster[0].kill()
            try await wait(for: "the Sentinels to mark the master as down") {
                cluster.sentinels.contains { $0.log.contains("+sdown master") }
            }
        }

        private func waitForPromotion(in cluster: TestCluster) async throws {
            try await wait(for: "the promotion of the replica") { (try? cluster[1].info("role")) == "master" }
        }

        @Test("Sentinels that reject only PING from each other get a warning, and still fail over", .tags(.long))
        func pingDenied() async throws {
            try await withUsers(TestServer.executable) { cluster in
                for sentinel in cluster.sentinels { try sentinel.execute("ACL", "SETUSER", "peer", "-ping") }
                try await wait(for: "the Sentinels to mark each other as down") {
                    cluster.sentinels.allSatisfy { $0.log.ranges(of: "+sdown sentinel").count >= 2 }
                }
                let report = try await scan(cluster)
                #expect(report.findings(of: "sentinel/peer-refused").map(\.severity) == ["warning"])
                #expect(report.findings.filter { $0.severity == "error" }.map(\.rule) == [])
                try await killMaster(of: cluster)
                try await waitForPromotion(in: cluster)
            }
        }

        @Test("minimal permissions cause no finding", .tags(.long), arguments: ServerExecutable.sample)
        func minimalPermissions(server: ServerExecutable) async throws {
            try await withUsers(server.path) { cluster in
                try await wait(for: "many harmless denials of PUBLISH between the Sentinels") {
                    try cluster.sentinels[0].ask("ACL", "LOG").array?.contains { $0["count"]?.integer ?? 0 > 20 }
                        == true
                }
                #expect(try await scan(cluster).credentialRules == [])
                #expect(try await scanWithoutHost(cluster).credentialRules == [])
                try await killMaster(of: cluster)
                try await waitForPromotion(in: cluster)
            }
        }

        @Test("an outdated auth-pass is repaired while the connections are open", arguments: ServerExecutable.sample)
        func outdatedPassword(server: ServerExecutable) async throws {
            try await withSentinels(server.path) { cluster in
                for member in cluster.members { try member.execute("ACL", "SETUSER", "default", ">retired-secret") }
                for sentinel in cluster.sentinels {
                    try sentinel.execute("SENTINEL", "SET", "main", "auth-pass", "retired-secret")
                }
                try await reconnectSentinels(in: cluster)
                for member in cluster.members { try member.execute("ACL", "SETUSER", "default", "<retired-secret") }
                #expect(try await scan(cluster).subjects(of: "sentinel/login-refused") == [cluster[0].name])

                // Only the replica now rejects the Sentinels, although its password is the same as the master's.
                try cluster[1].ask("CLIENT", "KILL", "TYPE", "normal")
                try await wait(for: "the Sentinels to mark the replica as down") {
                    cluster.sentinels.allSatisfy { $0.log.contains("+sdown slave") }
                }
                for report in [try await scan(cluster), try await scanWithoutHost(cluster)] {
                    #expect(report.subjects(of: "sentinel/login-refused") == [cluster[0].name])
                }
                let run = try await cluster.doctor("fix", cluster.sentinels[0].name, "--apply", "--yes")
                #expect(run.exit == 0, "\(run.text)")
                try await reconnectSentinels(in: cluster)
                #expect(try await scan(cluster).credentialRules == [])
            }
        }

        @Test("a former replica that is the master of another group is not given the first group's password")
        func reusedReplica() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { cluster in
                let reused = cluster[1]
                try reused.askAll([
                    ["CONFIG", "SET", "requirepass", "other-secret"], ["CLIENT", "KILL", "TYPE", "normal"],
                    ["REPLICAOF", "NO", "ONE"],
                ])
                for sentinel in cluster.sentinels {
                    try sentinel.execute("SENTINEL", "MONITOR", "other", "127.0.0.1", "\(reused.port)", "2")
                    try sentinel.execute("SENTINEL", "SET", "other", "auth-pass", "other-secret")
                }
                try await wait(for: "the Sentinels to mark the former replica as down") {
                    cluster.sentinels.allSatisfy { $0.log.contains("+sdown slave") }
                }
                let report = try await scanWithoutHost(cluster)
                #expect(report.serious.contains("sentinel/two-groups"), "\(report.overview)")
                #expect(report.subjects(of: "sentinel/login-refused") == [])
            }
        }

        @Test("Sentinels that may not ask for votes are the cause of an outage", arguments: ServerExecutable.sample)
        func votesDenied(server: ServerExecutable) async throws {
            try await withUsers(server.path, omitting: "+\(Self.vote)") { cluster in
                #expect(try await scan(cluster).serious.contains("sentinel/peer-refused"))
                try await killMaster(of: cluster)
                let report = try await scanWithoutHost(cluster)
                #expect(report.problems.first?.rule == "sentinel/peer-refused", "\(report.overview)")
                let run = try await cluster.doctor("scan", cluster.sentinels[0].name, "--no-host")
                let nextStep = try #require(run.output.components(separatedBy: "Next step:").dropFirst().first)
                #expect(nextStep.contains("ACL SETUSER peer"), "\(run.text)")
                #expect(try cluster[1].info("role") == "slave")

                try await cluster.pasteAdvice(of: "sentinel/peer-refused", in: report)
                for sentinel in cluster.sentinels {
                    #expect(sentinel.directory.read("redis.conf")?.contains(Self.vote) == true)
                }
                try await waitForPromotion(in: cluster)
            }
        }

        /// Valkey 9.0.0 also needs `+failover`; conda-forge lacks that version, so pass it in `RCDOCTOR_TEST_SERVER`.
        @Test("no failover is requested until the replica permits the promotion")
        func promotionDenied() async throws {
            try await withUsers(TestServer.executable, omitting: "+client|kill") { cluster in
                let finding = try #require(
                    try await scan(cluster).finding("sentinel/commands-refused", on: cluster[1].name)
                )
                let sendsFailover = try cluster.sentinels[0].info("valkey_version") == "9.0.0"
                #expect(finding.message.contains("+client|kill"))
                #expect(finding.message.contains("+failover") == sendsFailover)

                try await killMaster(of: cluster)
                let report = try await scanWithoutHost(cluster)
                #expect(report.problems.first?.rule == "sentinel/commands-refused", "\(report.overview)")
                for options in [["--gone", cluster[0].name, "--no-host"], []] {
                    let run = try await cluster.doctor(
                        ["fix", cluster.sentinels[0].name, "--apply", "--yes"] + options
                    )
                    #expect(run.exit != 0, "\(run.text)")
                    #expect(run.text.contains("+client|kill"), "\(run.text)")
                }
                #expect(!cluster.sentinels.contains { $0.log.contains("user requested FAILOVER") })
                #expect(cluster[0].processID == nil)
                #expect(try cluster[1].info("role") == "slave")

                try await cluster.pasteAdvice(of: "sentinel/commands-refused", in: report)
                try await waitForPromotion(in: cluster)
            }
        }
    }
}
