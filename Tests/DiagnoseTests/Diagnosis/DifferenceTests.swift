import Diagnosis
import Facts
import SampleCluster
import TestSupport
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

    @Test("a setting that only one version has is no change, but another default is")
    func upgrade() throws {
        func scan(version: String, settings: [String: String]) throws -> ComparedCluster {
            var node = NodeFact.sample("h:1")
            node.version = version
            let store = try FactStore()
            try store.add([node])
            try store.add(settings.map { ConfigFact(node: "h:1", name: $0.key, value: $0.value, origin: "live") })
            return try ComparedCluster(store)
        }
        let before = try scan(version: "6.2.6", settings: ["gopher-enabled": "no", "repl-diskless-sync": "no"])
        let settings = ["latency-tracking": "yes", "repl-diskless-sync": "yes"]
        let upgraded = try Difference.changes(before, to: scan(version: "7.2.11", settings: settings))
        #expect(upgraded.map(\.name) == [nil, "repl-diskless-sync"])
        #expect(try Difference.changes(before, to: scan(version: "6.2.6", settings: settings)).count == 3)
    }
}
