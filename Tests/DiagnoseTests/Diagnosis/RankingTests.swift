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

@Suite struct RuleNamesTests {
    @Test("a custom rule can't reuse an id that a stock rule has or has replaced")
    func taken() {
        var (custom, stock) = (SampleRule.rule("a/custom"), SampleRule.rule("b/stock"))
        (custom.customFile, custom.replaces, stock.replaces) = ("a/b.yaml", ["b/stock", "b/old"], ["b/old"])
        #expect(["b/stock", "b/old"].map(RuleNames([custom, stock]).current) == ["b/stock", "b/stock"])
    }

    @Test("a former rule id refers to its successor, and the current id takes precedence")
    func names() {
        var rule = SampleRule.rule("a/new")
        rule.replaces = ["a/old"]
        var settings = DoctorSettings()
        settings.mutes = [RuleMute(rule: "a/old", reason: "known")]
        settings.ignored = ["a/old", "b/other"]
        settings.severities = ["a/old": .notice, "a/new": .warning]
        let current = RuleNames([rule]).current(settings)
        #expect(current.mutes.map(\.rule) == ["a/new"] && current.ignored == ["a/new", "b/other"])
        #expect(current.severities == ["a/new": .warning])
    }
}
