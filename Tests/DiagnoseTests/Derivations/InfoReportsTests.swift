import Facts
import GRDB
import Testing

@testable import Derivations

@Suite struct InfoReportsTests {
    @Test("the two connections of a running CLUSTER MIGRATION are not replicas")
    func migration() throws {
        let store = try FactStore()
        var node = Given.node("h:1")
        (node.flavour, node.versionNumber, node.clusterEnabled, node.uptimeSeconds) = ("redis", 80_800, true, 9)
        try store.add([node])
        let replica = "ip=127.0.0.1,port=9004,state=online,offset=217,lag=0"
        try store.add(Given.info("h:1", fields: [("role", "master"), ("connected_slaves", "3"), ("slave0", replica)]))
        try Derivations.run(on: store)
        #expect(try store.read { try Int.fetchAll($0, sql: "SELECT replicas FROM replication") } == [1])
    }
}
