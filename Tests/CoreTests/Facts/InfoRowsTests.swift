import ClusterModel
import Facts
import TestSupport
import Testing

@Suite struct InfoRowsTests {
    @Test("a node's rows are found even if those of another lie between them")
    func interleaved() throws {
        let store = try FactStore()
        let rows = [("b", "1"), ("a", "2"), ("a", "skipped"), ("b", "3"), ("c", "skipped")]
        try store.add(rows.map { InfoFact(node: NodeName($0), section: "server", field: "hz", value: $1) })
        let (nodes, values) = try store.read { db in
            let rows = try InfoRows(db, where: "value <> 'skipped'")
            var values: [NodeName: [String]] = [:]
            for node in rows.nodes {
                try rows.forEachEntry(of: node) { values[node, default: []].append($0.value) }
            }
            return (rows.nodes, rows.nodes.map { values[$0] })
        }
        #expect(nodes == ["b", "a", "c"])
        #expect(values == [["1", "3"], ["2"], nil])
    }
}
