import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Behaviour of particular versions of servers, redis-cli and client libraries.
    @Suite(.requires(.server(.redis88), .server(.valkey91))) struct ServerBehaviourTests {
        /// Runs `redis-cli --cluster` of Redis 8.8.0, and returns its output.
        private func clusterTool(_ arguments: String, on cluster: TestCluster) async throws -> String {
            let directory = URL(filePath: ServerExecutable.redis88.path).deletingLastPathComponent().path
            return try await cluster.shell("TERM=dumb '\(directory)/bin/redis-cli' --cluster \(arguments)").text
        }

        /// The candidates of `why`, each as `status cause`.
        private func causes(of message: String, on cluster: TestCluster) async throws -> [String] {
            let run = try await cluster.doctor("why", message, cluster.names[0], "--format", "json")
            let candidates = try JSON(parsing: Data(run.output.utf8))["candidates"]?.array ?? []
            return candidates.map { "\($0["status"]?.string ?? "") \($0["cause"]?.string ?? "")" }
        }

        @Test(
            "dual-channel replication of Valkey 9.1.0 needs +sync, which is reported before and after the link breaks"
        )
        func dualChannel() async throws {
            try await ConfiguredCluster.with(ClusterConfiguration([.valkey91, .password, .dualChannel])) { cluster in
                for node in 0..<6 {
                    try cluster.ask(node, "ACL", "SETUSER", "repl", "on", ">its-own", "+psync", "+replconf", "+ping")
                    try cluster.ask(node, "CONFIG", "SET", "masteruser", "repl", "masterauth", "its-own")
                }
                var report = try await cluster.scan(tls: false)
                #expect(report.findings(of: "replication/replication-user-latent").count == 6, "\(report.overview)")

                try cluster.ask(3, "CONFIG", "REWRITE")
                cluster.servers[3].kill()
                try? FileManager.default.removeItem(atPath: cluster.servers[3].directory.file("dump.rdb"))
                _ = try await cluster.servers.shell(
                    "'\(ServerExecutable.valkey91.path)' '\(cluster.servers[3].configFile)'"
                )
                try await wait(for: "the full sync to fail") { cluster.servers[3].log.contains("NOPERM") }
                let rule = "replication/replication-user-noperm"
                report = try await cluster.scan(tls: false)
                #expect(report.problems.first?.rule == rule, "\(report.overview)")
                let run = try await cluster.doctor(["fix", "--apply", "--yes", "--only", rule], tls: false)
                #expect(run.output.contains("+sync"), "\(run.text)")
                try await cluster.waitForLink(of: 3, toBe: "up")
            }
        }

        @Test(
            "redis-cli 8.8.0 moves only database 0: it is not advised, and the deletion of the other keys is reported"
        )
        func otherDatabases() async throws {
            try await ConfiguredCluster.with(ClusterConfiguration([.valkey91, .severalDatabases])) { cluster in
                let rule = "slots/keys-deleted-with-slot"
                try cluster.send([["SELECT", "1"]] + (0..<9).map { ["SET", TestCluster.key(inSlot: $0), "v"] }, to: 0)
                let target = try cluster.ask(1, "CLUSTER", "MYID")
                // An atomic migration loses nothing, but logs the same deletion.
                try cluster.ask(0, "CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "1", "8", "NODE", target)
                try await wait(for: "the migration") { cluster.servers[0].log.contains("dirty slot 8") }
                var report = try await cluster.scan(tls: false)
                #expect(report.findings.allSatisfy { ![rule, "operations/unexplained"].contains($0.rule) })

                let ownRule = """
                    title: Advice
                    severity: warning
                    key: [node]
                    subjects: [node]
                    sql: SELECT MIN(node) AS node FROM node
                    message: "{node} needs a reshard"
                    impact: none
                    explain: none
                    fix: [{ advice: [{ text: Move slots., cli: "--cluster reshard {node}" }] }]
                    """
                try FileManager.default.createDirectory(
                    atPath: cluster.servers.directory.file("rules/slots"),
                    withIntermediateDirectories: true
                )
                try cluster.servers.directory.write(ownRule, to: "rules/slots/reshard.yaml")
                let advice = try await cluster.doctor(
                    ["scan", "--rules", cluster.servers.directory.file("rules")],
                    tls: false
                ).text
                #expect(advice.contains(/#\s\w+-cli --cluster reshard/) && advice.contains("database 0"), "\(advice)")

                try cluster.openSlot(0)
                let output = try await clusterTool("fix \(cluster.servers.names[0])", on: cluster.servers)
                try await wait(for: "the deletion after \(output)") { cluster.servers[0].log.contains("dirty slot 0") }
                report = try await cluster.scan(tls: false)
                #expect(report.subjects(of: rule) == [cluster.servers.names[0]], "\(report.overview)")
            }
        }

        @Test("Valkey 9.1.0 replies to CLUSTER SETSLOT with NOREPLICAS while a replica lags")
        func setSlotWaits() async throws {
            try await TestCluster.with(executable: ServerExecutable.valkey91.path) { cluster in
                try cluster[0].writeKeys(count: 1, prefix: TestCluster.key(inSlot: 0), replicas: 1)
                cluster[3].freeze()
                let error = try #require(try cluster[0].ask("CLUSTER", "SETSLOT", "0", "STABLE").error)
                cluster[3].thaw()
                let causes = try await causes(of: error.description, on: cluster)
                #expect(causes.first == "confirmed setslot-waits" && causes.contains("ruled_out min-replicas"))
            }
        }

        @Test("redis-cli 8.8.0 does not find the ID of a dead node")
        func deadNode() async throws {
            try await TestCluster.with(executable: ServerExecutable.redis88.path) { cluster in
                let id = try cluster.id(of: cluster[5])
                cluster[5].kill()
                let output = try await clusterTool("del-node \(cluster.names[0]) \(id)", on: cluster)
                #expect(
                    try await causes(of: output, on: cluster).first == "confirmed tool-skips-dead-node",
                    "\(output)"
                )
            }
        }

        @Test("after redis-cli 8.8.0 reports that the value check failed, why warns against --cluster-replace")
        func duplicateKey() async throws {
            try await TestCluster.with(executable: ServerExecutable.redis88.path) { cluster in
                try cluster.cutOffMove(of: 0)
                try cluster[1].askAll([["ASKING"], ["SET", "\(TestCluster.key(inSlot: 0))7", "outdated"]])
                let output = try await clusterTool("fix \(cluster.names[0])", on: cluster)
                let run = try await cluster.doctor("why", output, cluster.names[0])
                #expect(run.output.contains("Do not use --cluster-replace"), "\(output)\(run.text)")
                let command = try #require(run.output.firstMatch(of: /rcdoctor fix .*--keep-both.*/)).0
                let repair = try await cluster.shell("\(command) --yes")
                #expect(repair.exit == 0, "\(repair.text)")
                #expect(try cluster[0].keyCount() + cluster[1].keyCount() == 41)
            }
        }

        @Test("coredis 6.9.0 and GLIDE 2.6.0 hide TRYAGAIN behind other errors")
        func tryAgain() async throws {
            try await TestCluster.with { cluster in
                try cluster.cutOffMove(of: 0)
                let tag = TestCluster.key(inSlot: 0)
                #expect(
                    try cluster[1].askAll([["ASKING"], ["MGET", "\(tag)0", "\(tag)7"]])[1].error?.code == "TRYAGAIN"
                )
                let coredis = try await causes(of: "TypeError: object of type 'ClusterError' has no len()", on: cluster)
                #expect(coredis.first == "confirmed slot-open")
                let glide = try await causes(of: "glide_shared.exceptions.TimeoutError: timed out", on: cluster)
                #expect(glide.contains("confirmed tryagain-retries"))
            }
        }
    }
}
