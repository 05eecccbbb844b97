import Diagnosis
import Facts
import RuleFormat
import Rules
import SampleCluster
import Testing

@Suite struct RankingTests {
    private func outcome(_ id: String, cells: [(String, String)], since: Int64? = nil) -> RuleOutcome {
        var rule = SampleRule.rule(id, key: ["node"])
        rule.message = "unwell"
        rule.isFallback = id == "operations/unexplained"
        let row = ResultRow(
            columns: cells.map(\.0) + ["since_seconds"],
            values: cells.map { .text($0.1) } + [since.map { .integer($0) } ?? .null]
        )
        return RuleOutcome(rule: rule, status: .fired([row]))
    }

    private func diagnosis(_ outcomes: RuleOutcome...) throws -> Diagnosis {
        try Diagnosis(outcomes: outcomes, store: FactStore())
    }

    @Test("the earlier of two equally ranked findings comes first")
    func earlier() throws {
        let result = try diagnosis(
            outcome("a/late", cells: [("node", "h:1")], since: 5),
            outcome("b/early", cells: [("node", "h:2")], since: 600)
        )
        #expect(result.problems.map(\.rule.id) == ["b/early", "a/late"])
    }

    @Test("an anomaly is omitted if another finding quotes it or its node has a worse problem")
    func unexplained() throws {
        let odd = [("node", "h:1"), ("name", "x_status"), ("source", "h:1 INFO"), ("text", "x_status:err")]
        #expect(try diagnosis(outcome("operations/unexplained", cells: odd)).findings.count == 1)
        let known = try diagnosis(
            outcome("a/known", cells: [("node", "h:1")]),
            outcome("operations/unexplained", cells: odd)
        )
        #expect(known.findings.map(\.rule.id) == ["a/known"])
    }
}
