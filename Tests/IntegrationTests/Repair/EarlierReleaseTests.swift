import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Applies the plans that rcdoctor 1.2.0 wrote, and resumes and undoes its journals.
    ///
    /// To record `fixtures/repairs-1.2.0` again, set `RCDOCTOR_TEST_RECORD_WITH` to a binary of that release.
    @Suite struct EarlierReleaseTests {
        @Test("CONFIG SET of a password, and CONFIG REWRITE", arguments: RecordedRepair.Entry.allCases)
        func password(entry: RecordedRepair.Entry) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[1].execute("CONFIG", "SET", "masterauth", "")
                try group[1].execute("CONFIG", "REWRITE")
                try group[1].ask("CLIENT", "KILL", "TYPE", "master")
                let repair = try RecordedRepair("password", on: group)
                try await repair.run(from: entry)
                #expect(try group.linkStatus(of: group[1]) == "up")
                #expect(group[1].directory.read("redis.conf")?.contains("masterauth") == true)
                try await repair.undo()
                #expect(try group.settings("masterauth")[1] == "")
            }
        }

        @Test("CLUSTER ADDSLOTSRANGE and MEET", arguments: RecordedRepair.Entry.allCases)
        func meet(entry: RecordedRepair.Entry) async throws {
            try await TestCluster.with(nodes: 3, formed: false) { cluster in
                let repair = try RecordedRepair("meet", on: cluster)
                try await repair.run(from: entry)
                try await cluster.waitUntilSettled()
                #expect(try cluster.view(of: cluster[0]).nodes.count == 3)
                try await repair.undo()
                #expect(try cluster.view(of: cluster[0]).nodes.count == 1)
            }
        }

        @Test("a slot migration", arguments: RecordedRepair.Entry.allCases)
        func slots(entry: RecordedRepair.Entry) async throws {
            try await TestCluster.with { cluster in
                try cluster.cutOffMove(of: 100)
                let repair = try RecordedRepair("slots", on: cluster)
                try await repair.run(from: entry)
                #expect(try cluster.members.prefix(3).map { try $0.keyCount() } == [0, 40, 0])
                try await repair.undo()
                #expect(try cluster.members.prefix(3).map { try $0.keyCount() } == [40, 0, 0])
            }
        }

        @Test("CLUSTER FAILOVER", arguments: RecordedRepair.Entry.allCases)
        func clusterFailover(entry: RecordedRepair.Entry) async throws {
            try await TestCluster.with(nodes: 4) { cluster in
                let repair = try RecordedRepair("cluster-failover", on: cluster, options: ["--drain", cluster[0].name])
                try await repair.run(from: entry)
                #expect(try cluster[3].info("role") == "master")
                try await repair.undo()
                try await wait(for: "the failback") { try cluster[0].info("role") == "master" }
            }
        }

        @Test("FAILOVER TO with REPLICAOF, and SENTINEL FAILOVER", arguments: RecordedRepair.Entry.allCases, [0, 3])
        func handover(entry: RecordedRepair.Entry, sentinels: Int) async throws {
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .replication(sentinels: sentinels),
                settings: { $0 == 2 ? ["replica-priority 0"] : [] }
            ) { group in
                try group[0].writeKeys(count: 10, prefix: "key", replicas: 2)
                let name = sentinels == 0 ? "replication-failover" : "sentinel-failover"
                try await RecordedRepair(name, on: group, options: ["--drain", group[0].name]).run(from: entry)
                #expect(try group[1].info("role") == "master")
                #expect(try group[0].info("master_port") == "\(group[1].port)")
                #expect(try group[2].info("master_port") == "\(group[1].port)")
            }
        }
    }
}
