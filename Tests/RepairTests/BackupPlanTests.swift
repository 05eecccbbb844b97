import ClusterModel
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import Gate
@testable import RepairPlanning

@Suite struct BackupPlanTests {
    private func firstShard(of cluster: SampleCluster, blocks: [BlockedWork] = []) throws -> BackupPlan.Shard {
        try #require(BackupPlan(Examining(cluster, blocks: blocks).examination).shards.first)
    }

    @Test("a server whose host lacks the memory for a fork is not a source")
    func memory() throws {
        var cluster = try SampleCluster()
        cluster.members[0].infoLines = ["used_memory_rss:900", "total_system_memory:1000", "rdb_last_cow_size:300"]
        let shard = try firstShard(of: cluster)
        #expect(!shard.sources.contains { $0.node == "127.0.0.1:9001" })
        #expect(shard.obstacles == [.noMemory("127.0.0.1:9001", needed: 300, free: 100)])

        cluster.members[0].infoLines[2] = "rdb_last_cow_size:50"
        #expect(try firstShard(of: cluster).sources.last?.node == "127.0.0.1:9001")
    }

    @Test("no server overwrites an RDB file that may have lost keys")
    func preciousFile() throws {
        let shard = try firstShard(of: SampleCluster(), blocks: [.save])
        #expect(shard.sources.isEmpty)
        #expect(shard.obstacles.contains(.overwritesFile("127.0.0.1:9001", rule: "a/b")))
    }
}
