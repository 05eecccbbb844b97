import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct StuckPromotionTests {
        /// Gives a master a new node ID, and waits until the other nodes have dropped the address of the old one.
        private func reset(_ master: TestServer, in cluster: TestCluster) async throws {
            let oldID = try cluster.id(of: master)
            try master.execute("CLUSTER", "RESET", "HARD")
            try await wait(for: "the other nodes to drop the address") {
                try cluster.members.filter { $0 != master }.allSatisfy { member in
                    try cluster.view(of: member).nodes.contains { $0.id.text == oldID && $0.flags.contains(.noaddr) }
                }
            }
        }

        @Test("a replica that started while its master had no address is promoted")
        func masterWithoutAddress() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { cluster in
                let shard = try cluster.shards()[1]
                let replica = shard.replicas[0]
                let oldID = try cluster.id(of: shard.master)
                try replica.execute("CONFIG", "SET", "cluster-replica-no-failover", "yes")
                try await reset(shard.master, in: cluster)
                try replica.execute("CLUSTER", "SAVECONFIG")
                replica.kill()
                try await replica.start()

                let fix = try await cluster.doctor("fix", replica.name, "--gone", oldID, "--apply", "--yes")
                #expect(try cluster.view(of: replica).myself?.isMaster == true, "\(fix.text)")
            }
        }

        @Test("a master whose FAILOVER has lost its target during the handshake becomes the master again")
        func lostFailoverTarget() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let (master, target) = (group[0], group[1])
                try master.execute("SET", "key", "value")
                try await wait(for: "the replica") { try master.info("slave0")?.contains("state=online") == true }
                target.freeze()
                try master.execute("FAILOVER", "TO", "127.0.0.1", "\(target.port)", "FORCE", "TIMEOUT", "1")
                try await wait(for: "the handshake") {
                    try master.info("master_failover_state") == "failover-in-progress"
                }
                target.kill()

                let fix = try await group.doctor("fix", master.name, "--gone", target.name, "--apply", "--yes")
                try #require(try master.info("role") == "master", "\(fix.text)")
                #expect(try master.ask("GETSET", "key", "next").string == "value")
            }
        }

        @Test(
            "a rejected promotion is not recommended again, and can be repeated once it is permitted",
            .server(before: 90_000, because: "Valkey 9.2 promotes the replica itself")
        )
        func rejectedPromotion() async throws {
            try await TestCluster.with { cluster in
                let shard = try cluster.shards()[1]
                let replica = shard.replicas[0]
                try replica.execute("ACL", "SETUSER", "default", "-cluster|failover")
                try await reset(shard.master, in: cluster)
                let targets = [replica.name, shard.master.name]

                let fix = try await cluster.doctor(["fix", "--apply", "--yes"] + targets)
                #expect(fix.exit == 3, "\(fix.text)")
                let scan = try await cluster.doctor(["scan"] + targets)
                for run in [fix, scan] {
                    #expect(run.output.contains("Next step: The step CLUSTER FAILOVER FORCE failed"), "\(run.text)")
                }

                try replica.execute("ACL", "SETUSER", "default", "+@all")
                let retry = try await cluster.doctor(["fix", "--apply", "--yes"] + targets)
                #expect(try cluster.view(of: replica).myself?.isMaster == true, "\(retry.text)")
            }
        }
    }
}
