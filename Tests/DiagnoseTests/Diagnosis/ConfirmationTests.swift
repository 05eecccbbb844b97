import Diagnosis
import Facts
import Foundation
import RuleFormat
import Rules
import SampleCluster
import Testing

@testable import Examination

@Suite struct ConfirmationTests {
    private func rule(_ id: String, confirmed: Bool, explains: [String] = []) -> Rule {
        var rule = SampleRule.rule(id, explains: explains)
        rule.confirmMilliseconds = confirmed ? 2000 : nil
        return rule
    }

    private func kept(now: RuleOutcome, before: [RuleOutcome]) -> [String?] {
        Confirmation.keep([now], seenIn: before).flatMap(\.rows).map { $0["node"]?.text }
    }

    @Test("only findings that were also in the first scan are kept")
    func keep() {
        let rule = rule("a/b", confirmed: true)
        let now = Diagnosing.outcome(rule, nodes: ["h:1", "h:2"])
        #expect(kept(now: now, before: [Diagnosing.outcome(rule, nodes: ["h:2", "h:3"])]) == ["h:2"])
        #expect(kept(now: now, before: [Diagnosing.outcome(rule, nodes: [])]) == [] && kept(now: now, before: []) == [])
    }

    @Test("a rule without confirmed findings is clean")
    func clean() throws {
        let now = Diagnosing.outcome(rule("a/b", confirmed: true), nodes: ["h:1"])
        guard case .clean = try #require(Confirmation.keep([now], seenIn: []).first).status else {
            Issue.record("not clean")
            return
        }
    }

    @Test("a watch needs no second scan, because its next scans confirm the findings")
    func watching() {
        let earlier = WatchState()
        let rule = rule("a/b", confirmed: true)
        func lasting(_ second: Double, nodes: [String?]) -> Int {
            earlier.record([Diagnosing.outcome(rule, nodes: nodes)], at: Date(timeIntervalSince1970: second)).count
        }
        #expect(
            lasting(0, nodes: ["h:1"]) == 0 && lasting(1, nodes: ["h:1"]) == 0
                && lasting(2, nodes: ["h:1", "h:2"]) == 1
        )
        #expect(lasting(3, nodes: []) == 0 && lasting(4, nodes: ["h:1"]) == 0)
    }

    @Test("findings are matched by key, regardless of other changes")
    func key() {
        let rule = rule("a/b", confirmed: true)
        func outcome(_ seconds: Int64) -> RuleOutcome {
            let row = ResultRow(columns: ["node", "seconds"], values: [.text("h:1"), .integer(seconds)])
            return RuleOutcome(rule: rule, status: .fired([row]))
        }
        #expect(kept(now: outcome(5), before: [outcome(3)]) == ["h:1"])
    }

    @Test("a rule without a second scan keeps what it finds now")
    func certain() {
        #expect(kept(now: Diagnosing.outcome(rule("a/b", confirmed: false), nodes: ["h:1"]), before: []) == ["h:1"])
    }

    @Test("a transient finding needs a second scan, unless a certain cause explains it")
    func needed() throws {
        func needed(_ outcomes: (Rule, [String?])...) throws -> [String] {
            Confirmation.unconfirmed(in: try Diagnosing.diagnosis(outcomes)).map(\.rule.id)
        }
        #expect(try needed((rule("b/effect", confirmed: true), ["h:1"])) == ["b/effect"])
        #expect(try needed((rule("a/cause", confirmed: false), ["h:1"])) == [])
        let effect = (rule("b/effect", confirmed: true), ["h:1"] as [String?])
        #expect(try needed((rule("a/cause", confirmed: false, explains: ["b/effect"]), ["h:1"]), effect) == [])
        #expect(
            try needed((rule("a/cause", confirmed: false, explains: ["b/effect"]), ["h:2"]), effect) == ["b/effect"]
        )
        let unconfirmed = (rule("a/cause", confirmed: true, explains: ["b/effect"]), ["h:1"] as [String?])
        #expect(try needed(unconfirmed, effect) == ["a/cause", "b/effect"])
    }
}
