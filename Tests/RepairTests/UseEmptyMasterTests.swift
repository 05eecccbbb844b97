import Facts
import SampleCluster
import Testing

@testable import RepairPlanning

@Suite struct UseEmptyMasterTests {
    @Test(
        "an empty master becomes the replica that a shard lacks, unless it has a replica itself",
        arguments: [false, true]
    )
    func shardWithoutReplica(hasReplica: Bool) throws {
        var cluster = try SampleCluster()
        cluster.members.removeLast()
        cluster.members.append(try SampleCluster.member(9007))
        if hasReplica { cluster.members.append(try SampleCluster.member(9008, master: SampleCluster.id(9007))) }
        let row: [(String, FactValue)] = [("node", .text("127.0.0.1:9007")), ("neediest", .text("127.0.0.1:9003"))]
        let result = try Examining(cluster, row: row).plan(UseEmptyMaster())
        #expect(result.steps.contains(where: \.isReplicate) == !hasReplica)
        #expect(result.options.count == (hasReplica ? 1 : 0))
    }

    @Test("a master without slots gets none while it holds keys, which would become visible again")
    func staleKeys() throws {
        var cluster = try SampleCluster()
        var stale = try SampleCluster.member(9007)
        stale.keys = 10
        cluster.members.append(stale)
        let row: [(String, FactValue)] = [("node", .text("127.0.0.1:9007")), ("neediest", .text("127.0.0.1:9003"))]
        let result = try Examining(cluster, row: row).plan(UseEmptyMaster())
        #expect(result.steps.isEmpty)
        #expect(result.options.isEmpty)
        #expect("\(result)".contains("127.0.0.1:9007 holds keys in slots that it does not own"))
    }
}
