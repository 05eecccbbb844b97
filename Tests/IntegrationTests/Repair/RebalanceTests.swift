import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct RebalanceTests {
        private func slotCounts(of servers: [TestServer], in cluster: TestCluster) throws -> [Int] {
            try servers.map { try cluster.view(of: $0).myself?.slots.count ?? 0 }.filter { $0 > 0 }.sorted()
        }

        /// Writes about this many megabytes to a slot of the first master.
        private func fill(_ cluster: TestCluster, slot: Int, megabytes: Int) throws {
            let tag = try #require((0...).first { HashSlot.of(key: "\($0)") == slot })
            let prefix = "{\(tag)}"
            try cluster[0].writeKeys(count: megabytes * 100, prefix: prefix, size: 10_000)
        }

        @Test(
            "a shard is added and another one removed, while a client writes",
            .requires(.server(.redis62), .server(.redis88), .server(.valkey91)),
            arguments: [ServerExecutable.redis62, .redis88, .valkey91]
        )
        func addAndRemove(_ server: ServerExecutable) async throws {
            try await TestCluster.with(executable: server.path) { cluster in
                try await TestCluster.with(nodes: 2, executable: server.path, formed: false) { spare in
                    let library = "#!lua name=shop\nredis.register_function('one', function() return 1 end)"
                    let hasFunctions =
                        try cluster.masters().map { try $0.ask("FUNCTION", "LOAD", library) }[0].error == nil
                    let leaving = try #require(try cluster.shards().first { $0.master != cluster[0] })
                    let removed = [leaving.master] + leaving.replicas
                    let writer = RoutingWriter(startingAt: cluster[0])
                    try await writer.writing {
                        let names = ["localhost:\(spare[0].port)", spare[1].name].joined(separator: ",")
                        let grown = try await cluster.doctor(
                            "rebalance",
                            cluster[0].name,
                            "--add",
                            names,
                            "--apply",
                            "--yes"
                        )
                        try #require(grown.exit == 0, "\(grown.text)")
                        #expect(grown.output.contains("4,096 of 4,096 slots"))
                        #expect(
                            try slotCounts(of: cluster.members + spare.members, in: cluster) == [
                                4096, 4096, 4096, 4096,
                            ]
                        )

                        let arguments = ["--remove", removed.map(\.name).joined(separator: ","), "--apply", "--yes"]
                        for _ in 0..<2 {
                            let shrunk = try await cluster.doctor(["rebalance", cluster[0].name] + arguments)
                            try #require(shrunk.exit == 0, "\(shrunk.text)")
                        }
                    }
                    #expect(writer.acknowledged.count > 100)
                    #expect(try RoutingWriter.missing(writer.acknowledged, at: cluster[0]) == [])
                    #expect(try slotCounts(of: cluster.members + spare.members, in: cluster) == [5461, 5461, 5462])
                    #expect(try cluster.view(of: cluster[0]).nodes.count == 6)
                    #expect(try removed.map { try cluster.view(of: $0).nodes.count } == [1, 1])
                    #expect(try spare.members.count { try $0.info("master_link_status") == "up" } == 1)
                    #expect(
                        try spare.members.allSatisfy { try $0.ask("FUNCTION", "LIST").array?.count == 1 }
                            == hasFunctions
                    )
                }
            }
        }

        @Test(
            "a killed removal is finished by the same command, and the replica that stays gets another master",
            .server(before: 90_000, because: "Valkey 9.2 migrates slots atomically, with fewer commands")
        )
        func repeated() async throws {
            try await TestCluster.with { cluster in
                let keys = try cluster.writeKeys(count: 2000)
                let leaving = try #require(try cluster.shards().first { $0.master != cluster[0] })
                let command = ["rebalance", cluster[0].name, "--remove", leaving.master.name, "--apply", "--yes"]
                let killed = try await cluster.doctor(command, environment: ["RCDOCTOR_TEST_DIE_AFTER_COMMANDS": "40"])
                #expect(killed.output.contains("with fewer than three masters"))
                try #require(killed.exit != 0, "\(killed.text)")
                #expect(try await cluster.doctor("fix", "--undo", "--yes").errors.contains("has no undo"))

                let run = try await cluster.doctor(command)
                try #require(run.exit == 0, "\(run.text)")
                #expect(try slotCounts(of: cluster.members, in: cluster) == [8192, 8192])
                #expect(try leaving.replicas[0].info("master_port") != "\(leaving.master.port)")
                var client = RoutingClient(port: cluster[0].port)
                for key in keys { #expect(try client.send(["EXISTS", key], key: key).integer == 1) }
            }
        }

        @Test("--by memory spreads large hash tags, refuses a plan without room, and names a tag that is too large")
        func memory() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                for (slot, megabytes) in [8, 7, 6, 5, 4].enumerated() {
                    try fill(cluster, slot: slot, megabytes: megabytes)
                }
                let command = ["rebalance", cluster[0].name, "--by", "memory"]
                try cluster[1].execute("CONFIG", "SET", "maxmemory", "8mb")
                let refused = try await cluster.doctor(command)
                #expect(refused.exit == 3, "\(refused.text)")
                #expect(refused.errors.contains("\(cluster[1].name) has no room"))

                try cluster[1].execute("CONFIG", "SET", "maxmemory", "0")
                let run = try await cluster.doctor(command + ["--apply", "--yes"])
                try #require(run.exit == 0, "\(run.text)")
                #expect(try cluster.members.map { try $0.keyCount() }.sorted() == [800, 1100, 1100])
                #expect(try await cluster.doctor(command).exit == 0)

                try fill(cluster, slot: 100, megabytes: 30)
                #expect(try await cluster.doctor(command).output.contains("slot 100 holds"))
            }
        }

        @Test("servers that would harm the cluster are refused, and a further replica moves no slot")
        func newServers() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                try await TestCluster.with(nodes: 1, formed: false) { spare in
                    func refusal(_ arguments: String...) async throws -> String {
                        let run = try await cluster.doctor(["rebalance", cluster[0].name] + arguments)
                        #expect(run.exit == 3, "\(run.text)")
                        return run.errors
                    }
                    try await TestCluster.withShared { other in
                        for option in ["--add", "--remove"] {
                            let reason = try await refusal(option, other[0].name)
                            #expect(reason.contains("belongs to another cluster"))
                        }
                    }
                    #expect(try await refusal("--add", "127.0.0.1:1").contains("can't be examined"))
                    #expect(try await refusal("--remove", cluster[0].name).contains("Specify one that stays"))
                    for node in cluster.members { try node.execute("ACL", "SETUSER", "app", "on", ">secret") }
                    #expect(try await refusal("--add", spare[0].name).contains("is missing or different"))

                    try spare[0].execute("ACL", "SETUSER", "app", "on", ">secret")
                    try await cluster.unbalance()
                    let before = try slotCounts(of: cluster.members, in: cluster)
                    let options = ["--add", spare[0].name, "--replicas", "1", "--apply", "--yes"]
                    let run = try await cluster.doctor(["rebalance", cluster[0].name] + options)
                    try #require(run.exit == 0, "\(run.text)")
                    #expect(try spare[0].info("role") == "slave")
                    #expect(try slotCounts(of: cluster.members, in: cluster) == before)
                }
            }
        }
    }
}
