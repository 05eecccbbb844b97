import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Each test scans, then kills a master, and compares what happens with the answer.
    @Suite struct FailoverAnswerTests {
        private static let rule = "replication/failover-would-fail"

        @Test(
            "a cluster promotes a replica that accepts writes, unless it needs a replica of its own",
            .tags(.long),
            arguments: [(0, "yes", "OK"), (1, "no", "NOREPLICAS")]
        )
        func cluster(required: Int, answer: String, reply: String) async throws {
            let settings = ["min-replicas-to-write \(required)", "cluster-node-timeout 4000"]
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster, settings: { _ in settings }) { cluster in
                let key = TestCluster.key(inSlot: 0)
                let owner = try cluster.ownerAndOther(of: 0).owner
                let shard = try #require(try cluster.shards().first { $0.master == owner })
                // Before its first write, a replica may be missing from the slot map.
                try await wait(for: "a write") { try owner.write(key) == "OK" }
                let report = try await cluster.scan { $0.answers?["failover"]?.answer != "not_known" }
                report.expect("clients", is: "yes")
                report.expect("failover", is: answer, by: answer == "no" ? Self.rule : nil)

                let successor = try await cluster.failOver(owner, to: shard.replicas)
                try await wait(for: "the cluster to be up") { try successor.write(key) != "CLUSTERDOWN" }
                #expect(try successor.write(key) == reply)
            }
        }

        @Test(
            "only the replica that the Sentinels prefer has to be fit",
            .tags(.long),
            arguments: [(1, "no", "OOM"), (2, "yes", "OK")]
        )
        func sentinels(preferred: Int, answer: String, reply: String) async throws {
            let settings = { (index: Int) in
                (index == preferred ? ["replica-priority 10"] : []) + (index == 1 ? ["maxmemory 2mb"] : [])
            }
            try await TestCluster.withDaemons(nodes: 3, topology: .replication(sentinels: 3), settings: settings) {
                group in
                try group[0].writeKeys(count: 40, prefix: "key", size: 100_000, replicas: 2)
                let report = try await group.scan(from: [group.sentinels[0].name]).report
                report.expect("clients", is: "yes")
                report.expect("failover", is: answer, by: answer == "no" ? Self.rule : nil)

                let successor = try await group.failOver(group[0], to: [group[1], group[2]])
                #expect(successor == group[preferred])
                #expect(try successor.write() == reply)
            }
        }

        @Test("writes that need a connection between replicas are not known without a test", arguments: [0, 1])
        func untestedConnection(required: Int) async throws {
            let settings = { (index: Int) in
                let address = "127.0.0.\(index + 1)"
                return ["min-replicas-to-write \(required)"]
                    + (index == 0 ? [] : ["bind 127.0.0.1 \(address)", "replica-announce-ip \(address)"])
            }
            try await TestCluster.withDaemons(nodes: 3, settings: settings) { group in
                try await group.scan(options: "--no-host").report.expect(
                    "failover",
                    is: required == 0 ? "yes" : "not_known"
                )
                try await group.scan().report.expect("failover", is: "yes")
            }
        }

        @Test("the Sentinels must know the new name of each renamed command", .tags(.long))
        func partlyRenamed() async throws {
            let settings = ["rename-command SLAVEOF follow", "rename-command CLIENT connection"]
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .replication(sentinels: 3),
                settings: { _ in settings }
            ) {
                group in
                for sentinel in group.sentinels {
                    try sentinel.execute("SENTINEL", "SET", "main", "rename-command", "SLAVEOF", "follow")
                }
                let report = try await group.scan(from: [group.sentinels[0].name]).report
                report.expect("failover", is: "no", by: "sentinel/commands-refused")
            }
        }

        @Test("a role that grants less on the replica is not a yes", .built(.valkey92), arguments: ["+@all", "+ping"])
        func roles(rules: String) async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [ServerExecutable.valkey92.realPath]) { index in
                ["save 3600 1", "role writer ~* \(index == 0 ? "+@all" : rules)", "user app on >secret role=writer"]
            } body: { group in
                try await group.scan().report.expect("failover", is: rules == "+@all" ? "yes" : "not_known")
            }
        }

        @Test("the Sentinels never see a replica that announces a host name", .tags(.long))
        func unresolvedName() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                try group[1].execute("CONFIG", "SET", "replica-announce-ip", "localhost")
                try group[0].ask("CLIENT", "KILL", "TYPE", "replica")
                try await wait(for: "the new link") { try group[0].info("slave0")?.contains("ip=localhost") == true }
                for sentinel in group.sentinels { try sentinel.ask("SENTINEL", "RESET", "main") }
                let report = try await group.scan(from: [group.sentinels[0].name]) { report in
                    report.answers?["failover"]?.reason.contains("don't see every replica") == true
                }
                report.expect("failover", is: "no", by: Self.rule)

                group[0].kill()
                try await wait(for: "the failover to be aborted") {
                    group.sentinels.contains { $0.log.contains("-failover-abort-no-good-slave") }
                }
            }
        }

        @Test("a replica that is promoted manually lacks the user of the application")
        func missingUser() async throws {
            let user = "user app on >app-pass ~* &* +@all"
            try await TestCluster.withDaemons(nodes: 2, settings: { $0 == 0 ? [user] : [] }) { group in
                try await group.scan().report.expect("failover", is: "no", by: "auth/acl-users-drift")

                group[0].kill()
                try group[1].execute("REPLICAOF", "NO", "ONE")
                #expect(try group[1].ask("AUTH", "app", "app-pass").error?.code == "WRONGPASS")
            }
        }

        @Test("the old master has a wrong masterauth, and can't follow its successor")
        func oldMasterRejected() async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { $0 == 0 ? ["masterauth former-pass"] : [] }) {
                group in
                try await group.scan().report.expect("failover", is: "no", by: "replication/masterauth-latent")

                try group[1].execute("REPLICAOF", "NO", "ONE")
                try group[0].execute("REPLICAOF", "127.0.0.1", "\(group[1].port)")
                #expect(try await group[0].syncs(from: group[1]) == false)
            }
        }

        @Test("a user that may not read the settings gets no yes")
        func restrictedUser() async throws {
            let user = "user app on >app-pass ~* &* +@all -@admin"
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in [user, "save 3600 1"] }) { group in
                let report = try await group.scan(options: "--user", "app", password: "app-pass").report
                report.expect("clients", is: "yes")
                report.expect("failover", is: "not_known")
                report.expect("restart", is: "not_known")
            }
        }
    }
}
