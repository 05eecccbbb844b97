import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Planned work gives keys only to a server that keeps them, and that serves their clients.
    @Suite struct ReceiverTests {
        struct Difference: Sendable, CustomTestStringConvertible {
            let testDescription: String
            let cluster: [String]
            let spare: [String]
            var isRefused = false
            /// A value of `appendonly` that only the running spare has.
            var unsavedAOF: String?
        }

        private static let aof = ["appendonly yes"]
        private static let cache = aof + ["maxmemory 100mb", "maxmemory-policy allkeys-lru"]
        private static let differences = [
            Difference(testDescription: "no AOF", cluster: aof, spare: ["save 3600 1"]),
            Difference(testDescription: "no persistence", cluster: ["save 3600 1"], spare: []),
            Difference(
                testDescription: "no AOF, and a policy without a limit",
                cluster: aof + ["maxmemory-policy allkeys-lru"],
                spare: ["maxmemory-policy allkeys-lru"]
            ),
            Difference(
                testDescription: "an AOF that is not in the config file",
                cluster: ["save 3600 1"],
                spare: [],
                unsavedAOF: "yes"
            ),
            Difference(
                testDescription: "an AOF that is only in the config file",
                cluster: ["save 3600 1"],
                spare: aof + ["save 3600 1"],
                unsavedAOF: "no"
            ),
            Difference(testDescription: "eviction", cluster: aof, spare: cache),
            Difference(testDescription: "no eviction", cluster: cache, spare: aof, isRefused: true),
            Difference(
                testDescription: "an old password",
                cluster: aof + ["user app on >new ~* +@all"],
                spare: aof + ["user app on >old ~* +@all"],
                isRefused: true
            ),
            Difference(
                testDescription: "a further user",
                cluster: aof,
                spare: aof + ["user guest on nopass ~* +@read"],
                isRefused: true
            ),
        ]

        @Test("a server with other settings gets slots once the printed commands have run", arguments: differences)
        func remedy(_ difference: Difference) async throws {
            try await GrowingCluster.with(settings: difference.cluster, spareSettings: difference.spare) { growing in
                let (cluster, spare) = (growing.cluster, growing.spares[0])
                if let value = difference.unsavedAOF {
                    try spare.execute("CONFIG", "SET", "appendonly", value)
                    try await wait(for: "the AOF") { try spare.info("aof_rewrite_in_progress") == "0" }
                }
                let consent = difference.isRefused ? ["--allow", "destructive"] : []
                let refused = try await cluster.doctor(growing.addition + consent)
                #expect(refused.exit == 3, "\(refused.text)")
                #expect(refused.text.contains("--allow destructive") == !difference.isRefused, "\(refused.text)")
                #expect(try cluster.view(of: spare).nodes.count == 1)
                try #require(!refused.remedies.isEmpty, "\(refused.text)")
                for command in refused.remedies {
                    let run = try await cluster.shell(command)
                    try #require(run.exit == 0, "\(command): \(run.text)")
                }

                #expect(try cluster.members.map { try $0.calls(of: "config|set") } == [0, 0, 0])

                let run = try await cluster.doctor(growing.addition)
                try #require(run.exit == 0, "\(run.text)")
                try await growing.crash(spare)
                #expect(try spare.keyCount() > 0)
                #expect(try growing.lostKeys() == [])
            }
        }

        @Test("other save points and another appendfsync need no consent, and neither does a cache without files")
        func harmless() async throws {
            let cases = [
                (Self.aof + ["save 60 1", "appendfsync always"], Self.aof + ["appendfsync no"]),
                (Self.cache, Self.cache + ["appendonly no"]),
            ]
            for (settings, spare) in cases {
                try await GrowingCluster.with(settings: settings, spareSettings: spare) { growing in
                    let run = try await growing.cluster.doctor(growing.addition)
                    #expect(run.exit == 0, "\(run.text)")
                    #expect(try growing.lostKeys() == [])
                }
            }
        }

        @Test("a master that has joined by itself is compared too, and its libraries by their code")
        func joinedMaster() async throws {
            try await GrowingCluster.with(settings: Self.aof) { growing in
                let (cluster, spare) = (growing.cluster, growing.spares[0])
                func code(_ result: Int) -> String {
                    "#!lua name=app\nredis.register_function('version', function() return \(result) end)"
                }
                for master in cluster.members { try master.ask("FUNCTION", "LOAD", code(2)) }
                try spare.ask("FUNCTION", "LOAD", code(1))
                for master in cluster.members { try master.execute("CLUSTER", "MEET", "127.0.0.1", "\(spare.port)") }
                try await wait(for: "the node to join") {
                    try growing.servers.allSatisfy { try cluster.view(of: $0).nodes.count(where: \.isResponsive) == 4 }
                        && spare.ask("CLUSTER", "INFO").string?.contains("cluster_state:ok") == true
                }
                let refused = try await cluster.applyMaintenance("rebalance")
                #expect(refused.exit == 3, "\(refused.text)")
                for command in refused.remedies { _ = try await cluster.shell(command) }

                let run = try await cluster.applyMaintenance("rebalance")
                try #require(run.exit == 0, "\(run.text)")
                try await growing.crash(spare)
                #expect(try spare.ask("FCALL", "version", "0").integer == 2)
                #expect(try growing.lostKeys() == [])
            }
        }

        @Test("a server with fewer databases is refused", .requires(.server(.valkey91)))
        func databases() async throws {
            try await GrowingCluster.with(
                settings: ["cluster-databases 4"],
                spareSettings: [],
                executable: ServerExecutable.valkey91.realPath
            ) { growing in
                let run = try await growing.cluster.doctor(growing.addition)
                #expect(run.exit == 3, "\(run.text)")
                #expect(run.errors.contains("cluster-databases"))
            }
        }

        @Test("without CONFIG and ACL, INFO and the logins decide, and the plan says what was not compared")
        func denied() async throws {
            let renamed = ["rename-command CONFIG \"\"", "rename-command ACL \"\""]
            let spares: [(settings: [String], exit: Int, text: String)] = [
                (Self.aof, 1, "only in part"), ([], 1, "writes no AOF"),
                (Self.aof + ["requirepass \"\""], 3, "would expose"),
            ]
            for spare in spares {
                try await GrowingCluster.with(settings: Self.aof + renamed, spareSettings: spare.settings + renamed) {
                    let run = try await $0.cluster.doctor($0.addition.filter { !["--apply", "--yes"].contains($0) })
                    #expect(run.exit == spare.exit, "\(run.text)")
                    #expect(run.text.split(whereSeparator: \.isWhitespace).joined(separator: " ").contains(spare.text))
                }
            }
        }

        @Test("a drain prefers the replica with an AOF, and needs consent for one without")
        func drain() async throws {
            try await TestCluster.withDaemons(nodes: 3, settings: { $0 == 1 ? [] : Self.aof }) { group in
                try group[0].writeKeys(count: 100, prefix: "key", replicas: 2)
                let refused = try await group.applyMaintenance("failover", group[1].name, "--wait", "30s")
                #expect(refused.exit == 3, "\(refused.text)")
                #expect(refused.remedies.first?.contains("appendonly yes") == true, "\(refused.text)")

                let run = try await group.applyMaintenance("drain", group[0].name, "--wait", "30s")
                try #require(run.exit == 0, "\(run.text)")
                try #require(try group[2].info("role") == "master")
                group[2].kill()
                try await group[2].start()
                #expect(try group[2].keyCount() == 100)
            }
        }

        @Test("a Sentinel may promote any replica, so each one is compared")
        func sentinel() async throws {
            let topology = TestCluster.Topology.replication(sentinels: 3)
            try await TestCluster.withDaemons(nodes: 3, topology: topology, settings: { $0 == 2 ? [] : Self.aof }) {
                let run = try await $0.applyMaintenance("drain", $0[0].name, "--wait", "30s")
                #expect(run.exit == 3, "\(run.text)")
                #expect(run.output.contains("writes no AOF"), "\(run.text)")
            }
        }

        @Test("spread leaves a master in place, says why, and succeeds", .requires(.server(.valkey91)))
        func spread() async throws {
            let executables = [ServerExecutable.valkey91.realPath]
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster, executables: executables) {
                $0 < 3 ? Self.aof + ["availability-zone a"] : ["availability-zone b"]
            } body: { cluster in
                let run = try await cluster.applyMaintenance("spread", "--wait", "30s")
                #expect(run.exit == 0, "\(run.text)")
                #expect(run.output.contains("remains a master"), "\(run.text)")
                #expect(try Set(cluster.masters()) == Set(cluster.members.prefix(3)))
            }
        }

        @Test("the recovery of a master without an AOF gives it its role back, although its replica has one")
        func outage() async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { $0 == 1 ? Self.aof : [] }) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                group[0].kill()
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(try group[0].info("role") == "master", "\(fix.text)")
                #expect(try group[0].keyCount() == 20)
            }
        }

        @Test("an open slot is closed without consent, although its target has no AOF")
        func openSlot() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let (owner, other) = try cluster.ownerAndOther(of: 0)
                try owner.execute("CONFIG", "SET", "appendonly", "yes")
                try cluster.cutOffMove(of: 0)
                let fix = try await cluster.apply()
                #expect(try other.ask("CLUSTER", "COUNTKEYSINSLOT", "0").integer == 40, "\(fix.text)")
                #expect(try cluster.view(of: other).myself?.slots.contains(0) == true)
            }
        }
    }
}
