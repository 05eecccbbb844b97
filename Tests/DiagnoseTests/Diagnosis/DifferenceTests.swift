import Diagnosis
import Facts
import SampleCluster
import Testing

@Suite struct DifferenceTests {
    @Test("another node ID at the same address is another member only in a cluster", arguments: [true, false])
    func identity(isCluster: Bool) throws {
        func scan(id: String, isReplica: Bool) throws -> ComparedCluster {
            var (node, member) = (NodeFact.sample("h:1"), MemberFact.sample("h:1", isReplica: isReplica))
            (node.clusterEnabled, member.id) = (isCluster, id)
            let store = try FactStore()
            try store.add([node])
            try store.add([member])
            return try ComparedCluster(store)
        }
        let changes = try Difference.changes(scan(id: "a", isReplica: true), to: scan(id: "b", isReplica: false))
        #expect(changes.map(\.kind) == (isCluster ? [.member, .member] : [.role]))
    }
}
