import Diagnosis
import Facts
import SampleCluster
import TestSupport
import Testing

@Suite struct ClusterSummaryTests {
    private func summary(_ states: [String], known: Int = 6, served: Int = 16384) throws -> ClusterSummary {
        let store = try FactStore()
        try store.add(
            states.enumerated().map { index, state in
                var fact = ClusterInfoFact.sample("h:\(index)")
                fact.state = state
                fact.knownNodes = known
                return fact
            }
        )
        if served > 0 {
            try store.add([
                ClientImpactFact(master: "h:0", slots: "0-\(served - 1)", readable: true, lacksFailover: false)
            ])
        }
        return try ClusterSummary(store)
    }

    @Test("the cluster state is ok only if every node reports ok")
    func state() throws {
        #expect(try summary(["ok", "ok"]).state == "ok" && summary(["ok", "fail"]).state == "fail")
        #expect(try summary([]).state == "unknown" && summary(["ok"], served: 0).state == "fail")
        #expect(try summary(["fail"], known: 1, served: 0).state == "not-formed")
    }

    @Test("slots of a dead master are not served")
    func served() throws {
        let store = try FactStore()
        try store.add([
            ClientImpactFact(master: "h:1", slots: "7-16383", readable: false, reason: .down, lacksFailover: false),
            ClientImpactFact(master: "h:2", slots: "0-6", readable: true, lacksFailover: false),
        ])
        #expect(try ClusterSummary(store).slotsServed == 7)
    }

    @Test("versions are named once each, oldest first")
    func versions() throws {
        let store = try FactStore()
        func node(_ name: String, flavour: String, version: String, number: Int) -> NodeFact {
            var fact = NodeFact.sample(name, version: number)
            fact.flavour = flavour
            fact.version = version
            return fact
        }
        try store.add([
            node("h:1", flavour: "valkey", version: "8.0.1", number: 80_001),
            node("h:2", flavour: "redis", version: "7.2.6", number: 70_206),
            node("h:3", flavour: "redis", version: "7.2.6", number: 70_206),
        ])
        let summary = try ClusterSummary(store)
        #expect(summary.version == "Redis 7.2.6 and Valkey 8.0.1" && summary.nodes == 3 && summary.reachable == 3)
    }
}
