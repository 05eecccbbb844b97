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
}
