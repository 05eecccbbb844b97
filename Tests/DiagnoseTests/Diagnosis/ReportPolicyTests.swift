import Diagnosis
import Facts
import RuleFormat
import Rules
import SampleCluster
import TestSupport
import Testing

@Suite struct ReportPolicyTests {
    private let rule = SampleRule.rule("a/b", severity: .critical, explains: ["c/d"])

    private func diagnosis(_ nodes: [String?], policy: ReportPolicy) throws -> Diagnosis {
        let outcomes = [
            Diagnosing.outcome(rule, nodes: nodes), Diagnosing.outcome(SampleRule.rule("c/d"), nodes: ["h:1"]),
        ]
        return try Diagnosis(outcomes: outcomes, store: FactStore(), policy: policy)
    }

    @Test("a muted finding is listed and marked, but not counted")
    func muted() throws {
        let mute = RuleMute(rule: "a/b", key: ["node": "h:1"], reason: "known to us")
        let found = try diagnosis(["h:1", "h:2"], policy: ReportPolicy(mutes: [mute], today: "2026-06-01"))
        #expect(
            found.finding("a/b", node: "h:1")?.muteReason == "known to us"
                && found.finding("a/b", node: "h:2")?.muteReason == nil
        )
        #expect(found.findings.count == 3 && found.mutedCount == 1 && found.notes.isEmpty)
        #expect(found.problems.flatMap(\.findings).map(\.nodes) == [["h:2"], ["h:1"]])
        let all = try diagnosis(
            ["h:1"],
            policy: ReportPolicy(mutes: [RuleMute(rule: "a/b", reason: "r")], today: "2026-06-01")
        )
        #expect(all.verdict == .errors, "only c/d is left")
    }

    @Test("a muted finding does not hide unmuted findings")
    func hidesNothing() throws {
        let plain = try diagnosis(["h:1"], policy: ReportPolicy())
        #expect(plain.finding("c/d")?.causedBy == plain.finding("a/b")?.id)
        let muted = try diagnosis(
            ["h:1"],
            policy: ReportPolicy(mutes: [RuleMute(rule: "a/b", reason: "r")], today: "2026-06-01")
        )
        #expect(muted.finding("c/d")?.causedBy == nil && muted.problems.map(\.rule.id) == ["c/d"])
    }

    @Test("a mute ends after its last day, and says so", arguments: [("2026-06-01", true), ("2026-06-02", false)])
    func ends(today: String, holds: Bool) throws {
        let mute = RuleMute(rule: "a/b", reason: "r", until: "2026-06-01")
        let found = try diagnosis(["h:1"], policy: ReportPolicy(mutes: [mute], today: today))
        #expect(found.mutedCount == (holds ? 1 : 0))
        #expect(found.notes == (holds ? [] : ["the mute for a/b expired on 2026-06-01"]))
    }

    @Test("a mute is lifted for all its findings when they exceed the accepted number")
    func grows() throws {
        let policy = ReportPolicy(mutes: [RuleMute(rule: "a/b", reason: "r", count: 2)], today: "2026-06-01")
        #expect(try diagnosis(["h:1", "h:2"], policy: policy).mutedCount == 2)
        let found = try diagnosis(["h:1", "h:2", "h:3"], policy: policy)
        #expect(found.mutedCount == 0)
        #expect(found.notes == ["the mute for a/b no longer applies: 3 findings exceed its limit of 2"])
    }

    @Test("findings in the baseline are marked as known, and only new ones count")
    func baseline() throws {
        let before = try diagnosis(["h:1"], policy: ReportPolicy())
        let policy = ReportPolicy(baseline: (file: "old.rcd", findings: Set(before.findings.map(\.id))))
        let same = try diagnosis(["h:1"], policy: policy)
        #expect(same.problems.isEmpty && same.verdict == .healthy && same.mutedCount == 2)
        #expect(same.findings.allSatisfy { $0.muteReason == "already in the baseline old.rcd" })
        let more = try diagnosis(["h:1", "h:2"], policy: policy)
        #expect(more.problems.flatMap(\.findings).map(\.nodes) == [["h:2"]] && more.verdict == .critical)
    }

    @Test("a template that can't be filled breaks only its own rule")
    func brokenWords() throws {
        let bad = SampleRule.rule("a/bad", message: "{node:colour}")
        let found = try Diagnosis(
            outcomes: [
                Diagnosing.outcome(bad, nodes: ["h:1"]), Diagnosing.outcome(SampleRule.rule("c/d"), nodes: ["h:1"]),
            ],
            store: FactStore()
        )
        #expect(found.findings.map(\.rule.id) == ["c/d"])
        guard case .broken(let reason) = found.outcomes[0].status else {
            Issue.record("not broken")
            return
        }
        #expect(reason.hasPrefix("a/bad: unknown formatter in {node:colour}"))
    }
}
