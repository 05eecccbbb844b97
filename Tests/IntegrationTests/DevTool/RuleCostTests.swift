import Facts
import Foundation
import RuleFormat
import RuleLoading
import Rules
import SampleCluster
import TestSupport
import Testing

@testable import DevTool

@Suite(.scheduled) struct RuleCostTests {
    @Test("a query that grows with the square of the nodes is over its budget")
    func slow() throws {
        let text = SampleRule.text.replacing("explains: [b/other]\n", with: "").replacing(
            "WHERE n.state = 'refused'",
            with: """
                WHERE CASE WHEN (SELECT COUNT(*) FROM info AS i WHERE i.value GLOB '*z*' || n.node || '*y*') = 0
                    THEN n.state = 'refused' END
                """
        )
        let problems = try WorkBudget(nodes: 160).problems(RuleReader.read(text, id: "a/b", file: "b.yaml"))
        #expect(problems.count == 1)
        #expect(problems.first?.description.hasPrefix("b.yaml:8:3: error: the query takes ") == true)
        #expect(problems.first?.message.hasSuffix(" on 160 generated nodes; 20 million are allowed") == true)
    }

    @Test("the generated cluster has the rows of a big one, in all big tables", arguments: [6, 50])
    func generated(nodes: Int) throws {
        let store = try GeneratedStore.make(nodes: nodes)
        let counts = try RuleConnection(store).prepare(
            "SELECT (SELECT count(*) FROM node) AS n, (SELECT count(*) FROM info) / (SELECT count(*) FROM node) AS i, "
                + "(SELECT count(*) FROM config) / (SELECT count(*) FROM node) AS c, (SELECT count(DISTINCT node) FROM member) "
                + "AS m, (SELECT sum(slot_count) FROM shard) AS s"
        ).rows()[0].values
        #expect(
            counts[0] == .integer(Int64(nodes)) && counts[3] == .integer(Int64(nodes)) && counts[4] == .integer(16384)
        )
        #expect((counts[1].integer ?? 0) >= 180 && (counts[2].integer ?? 0) >= 300)
    }

    @Test("every stock query runs on a small generated cluster; `make scale` uses 1000 nodes")
    func stockRules() throws {
        let files = try RuleDirectory(ProjectDirectory.url().path + "/rules").files().map { try $0.ruleWithTests() }
        #expect(try files.flatMap(\.queries).flatMap(WorkBudget(nodes: 6).problems) == [])
    }
}
