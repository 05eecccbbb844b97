import ClusterModel
import RESP
import TestSupport
import Testing

/// Redis 7.2 has no CLUSTER SLOT-STATS.
@Suite(.scheduled, .requires(.server(.redis72))) struct SampledCensusTests {
    private let executable = ServerExecutable.redis72.path

    @Test("a scan sends fewer than 100 commands, and still finds the slot with most keys", arguments: [1_000, 20_000])
    func fewCommands(keys: Int) async throws {
        try await TestCluster.with(nodes: 3, executable: executable) { cluster in
            func commandCounts() throws -> [Int] {
                try cluster.members.map { try #require(try $0.info("total_commands_processed").flatMap { Int($0) }) }
            }
            try cluster.writeKeys(count: keys)
            try cluster[0].writeKeys(count: keys, prefix: TestCluster.key(inSlot: 7))
            let before = try commandCounts()
            let report = try await cluster.scan().report
            for (earlier, later) in zip(before, try commandCounts()) { #expect(later - earlier < 100) }
            #expect(report.subjects(of: "slots/data-unbalanced") == [cluster.names[0]], "\(report.overview)")
        }
    }

    @Test("a single stray key among many is found, also after a reset of the statistics and after a failover")
    func strayKey() async throws {
        try await TestCluster.with(executable: executable) { cluster in
            func expectStrayKey(on master: TestServer) async throws {
                let report = try await cluster.scan().report
                #expect(report.subjects(of: "slots/keys-in-unowned-slot") == [master.name], "\(report.overview)")
            }
            try cluster.writeKeys(count: 20_000)
            try cluster.strand(slot: 7, key: TestCluster.key(inSlot: 7))
            let master = try cluster.ownerAndOther(of: 7).other
            try await expectStrayKey(on: master)

            try master.execute("CONFIG", "RESETSTAT")
            try await expectStrayKey(on: master)

            let replica = try #require(try cluster.shards().first { $0.master == master }?.replicas.first)
            try replica.execute("CLUSTER", "FAILOVER")
            try await wait(for: "the failover") { try master.info("master_link_status") == "up" }
            try await expectStrayKey(on: replica)
        }
    }
}
