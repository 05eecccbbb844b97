import RuleFormat
import RuleLoading
import Rules
import Testing

@Suite struct BasisCheckTests {
    private func messages(_ keys: String) throws -> [String] {
        try CompilerText.problems(replacing: "severity: error", with: keys).problems.map(\.message)
    }

    @Test("an inference says what it rests on, is a warning at most, and has no required repair")
    func inference() throws {
        #expect(try messages("severity: warning\nbasis: inference\nrests_on: a counter") == [])
        #expect(try messages("severity: error\nbasis: inferred_cause\nrests_on: a counter") == [])
        #expect(try messages("severity: warning\nbasis: inference").first?.contains("add 'rests_on'") == true)
        let severe = try messages("severity: error\nbasis: inference\nrests_on: a counter")
        #expect(severe.first?.hasPrefix("an inference is a warning at most") == true)
        let required = try messages("severity: warning\nbasis: inference\nrests_on: a counter\nfix_kind: repair")
        #expect(required.first?.contains("can't run under --yes") == true)
        #expect(try messages("severity: error\nrests_on: a counter") == ["only an inference has 'rests_on'"])
    }

    @Test("an inference has no destructive step")
    func destructive() throws {
        let keys = "run: [FLUSHALL], risk: destructive }\nbasis: inferred_cause\nrests_on: a counter"
        let piece = "risk: safe, on: node, run: [CONFIG, SET, timeout, \"0\"] }"
        let problems = try CompilerText.problems(replacing: piece, with: "on: node, " + keys).problems
        #expect(problems.map(\.message) == ["an inference can't lead to a destructive step"])
    }

    @Test("each built-in rule says whether it is an observation or an inference")
    func stockRules() {
        #expect(StockRules.all.filter { $0.basis == nil }.map(\.id) == [])
    }
}
