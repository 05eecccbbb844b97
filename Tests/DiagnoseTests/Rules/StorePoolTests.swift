import Facts
import RuleFormat
import Rules
import SampleCluster
import Testing

@testable import Examination

@Suite struct StorePoolTests {
    private let pool = StorePool()

    private func store(with node: String) throws -> FactStore {
        let store = try pool.emptyStore()
        try store.add([NodeFact.sample(node)])
        return store
    }

    private func nodes(in store: FactStore) throws -> [String?] {
        var rule = SampleRule.rule("a/b", sql: "SELECT node FROM node")
        rule.tableUsage = TableUsage(rule)
        let outcomes = try RuleEngine(store: store).evaluate([rule], reusing: pool.queries(of: store))
        return outcomes.flatMap(\.rows).map { $0["node"]?.text }
    }

    @Test("a released store is filled again, and its prepared queries see only the new rows")
    func reused() throws {
        let addresses = try ["h:1", "h:2", "h:3"].map { node in
            let store = try store(with: node)
            #expect(try nodes(in: store) == [node])
            return store.address
        }
        #expect(Set(addresses).count == 1)
    }

    @Test("stores that are still held keep their rows, however many there are")
    func held() throws {
        let names = (1...5).map { "h:\($0)" }
        let stores = try names.map(store)
        #expect(try stores.flatMap(nodes) == names)
    }
}
