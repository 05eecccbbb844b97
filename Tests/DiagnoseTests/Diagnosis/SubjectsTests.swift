import Diagnosis
import Facts
import RuleFormat
import Rules
import SampleCluster
import TestSupport
import Testing

/// How the subjects of causes and consequences are matched.
@Suite struct SubjectsTests {
    private static let link: [RuleSubject] = [RuleSubject("a", kind: .from), RuleSubject("b", kind: .to)]

    private func rule(_ id: String, subjects: [RuleSubject], explains: [String] = []) -> Rule {
        var rule = SampleRule.rule(id, key: ["a", "b"], message: "{a} {b}", explains: explains)
        rule.subjects = subjects
        return rule
    }

    /// Whether the second finding is reported below the first, in a cluster where h:4 and h:5 are replicas of h:1.
    private func folds(
        cause: ([RuleSubject], String?, String?),
        consequence: ([RuleSubject], String?, String?)
    ) throws -> Bool {
        let store = try FactStore()
        var members = [MemberFact.sample("h:1"), .sample("h:2")]
        for node in ["h:4", "h:5"] {
            var member = MemberFact.sample(node, isReplica: true)
            member.master = "h:1"
            members.append(member)
        }
        try store.add(members)
        func outcome(_ rule: Rule, first a: String?, second b: String?) -> RuleOutcome {
            let cells: [FactValue] = [a, b].map { $0.map { .text($0) } ?? .null }
            return RuleOutcome(rule: rule, status: .fired([ResultRow(columns: ["a", "b"], values: cells)]))
        }
        let diagnosis = try Diagnosis(
            outcomes: [
                outcome(rule("a/cause", subjects: cause.0, explains: ["b/effect"]), first: cause.1, second: cause.2),
                outcome(rule("b/effect", subjects: consequence.0), first: consequence.1, second: consequence.2),
            ],
            store: store
        )
        return diagnosis.finding("b/effect")?.causedBy != nil
    }

    @Test("a frozen replica that names its master explains its own link, and not its sibling's")
    func sibling() throws {
        let frozen: [RuleSubject] = ["a", RuleSubject("b", kind: .about)]
        #expect(try folds(cause: (frozen, "h:4", "h:1"), consequence: (Self.link, "h:4", "h:1")))
        #expect(try !folds(cause: (frozen, "h:4", "h:1"), consequence: (Self.link, "h:5", "h:1")))
        #expect(
            try folds(cause: (frozen, "h:1", nil), consequence: (Self.link, "h:5", "h:1")),
            "a frozen master breaks the links to it"
        )
    }

    @Test("a node matches its own shard and vice versa, but no other shard")
    func shards() throws {
        let shard = [RuleSubject("a", kind: .shard)]
        #expect(try folds(cause: (["a"], "h:4", nil), consequence: (shard, "h:1", nil)), "its replica")
        #expect(try folds(cause: (["a"], "h:1", nil), consequence: (shard, "h:1", nil)), "its master")
        #expect(try !folds(cause: (["a"], "h:2", nil), consequence: (shard, "h:1", nil)))
        #expect(try folds(cause: (shard, "h:1", nil), consequence: (["a"], "h:5", nil)))
        #expect(try !folds(cause: (shard, "h:1", nil), consequence: (["a"], "h:2", nil)))
        #expect(try folds(cause: (shard, "h:1", nil), consequence: (shard, "h:1", nil)))
        #expect(try !folds(cause: (shard, "h:1", nil), consequence: (shard, "h:2", nil)))
        #expect(try folds(cause: (shard, "h:1", nil), consequence: (Self.link, "h:4", "h:1")))
        #expect(try folds(cause: (shard, "h:1", nil), consequence: (Self.link, "h:4", nil)), "the far end is unknown")
        #expect(try !folds(cause: (shard, "h:2", nil), consequence: (Self.link, "h:4", "h:1")))
    }

    @Test("links match at the node that opens them")
    func links() throws {
        #expect(try folds(cause: (Self.link, "h:4", "h:1"), consequence: (Self.link, "h:4", "h:1")))
        #expect(try folds(cause: (Self.link, "h:4", nil), consequence: (Self.link, "h:4", "h:1")))
        #expect(try !folds(cause: (Self.link, "h:4", "h:1"), consequence: (Self.link, "h:5", "h:1")))
        #expect(try !folds(cause: (Self.link, "h:4", "h:1"), consequence: (Self.link, "h:4", "h:2")))
        #expect(
            try !folds(cause: (Self.link, "h:4", "h:1"), consequence: (Self.link, "h:1", "h:4")),
            "the other direction"
        )
        #expect(try folds(cause: (Self.link, "h:4", "h:1"), consequence: (["a"], "h:4", nil)))
        #expect(try folds(cause: (Self.link, "h:4", "h:1"), consequence: (["a"], "h:1", nil)))
        #expect(try !folds(cause: (Self.link, "h:4", "h:1"), consequence: (["a"], "h:5", nil)))
        #expect(
            try folds(cause: (Self.link, "h:4", "h:1"), consequence: ([RuleSubject("a", kind: .shard)], "h:1", nil))
        )
    }

    @Test("only slots are compared if both findings have slots")
    func slots() throws {
        let slots: [RuleSubject] = ["a", RuleSubject("b", kind: .slots)]
        #expect(try folds(cause: (slots, "h:1", "0-100"), consequence: (slots, "h:2", "50-60")))
        #expect(try !folds(cause: (slots, "h:1", "0-100"), consequence: (slots, "h:1", "101-200")))
        #expect(try folds(cause: (slots, "h:1", "0-100"), consequence: (["a"], "h:1", nil)))
        #expect(
            try !folds(cause: (slots, "h:1", "0-100"), consequence: (slots, nil, "200-300")),
            "no node, and yet not the whole cluster"
        )
    }

    @Test("a subject that is only mentioned is shown but never matched")
    func about() throws {
        let named: [RuleSubject] = ["a", RuleSubject("b", kind: .about)]
        #expect(try !folds(cause: (named, "h:1", "h:2"), consequence: (["a"], "h:2", nil)))
        #expect(try !folds(cause: (["a"], "h:2", nil), consequence: (named, "h:1", "h:2")))
    }

    @Test("the nodes of a finding are its addresses in order, without slots")
    func nodes() throws {
        let rule = rule("a/b", subjects: [RuleSubject("b", kind: .about), "a"])
        let row = ResultRow(columns: ["a", "b"], values: [.text("h:1"), .text("h:2")])
        let store = try FactStore()
        let outcome = RuleOutcome(rule: rule, status: .fired([row]))
        #expect(try Diagnosis(outcomes: [outcome], store: store).findings[0].nodes == ["h:2", "h:1"])
        let slots = self.rule("a/b", subjects: ["a", RuleSubject("b", kind: .slots)])
        let second = RuleOutcome(rule: slots, status: .fired([row]))
        #expect(try Diagnosis(outcomes: [second], store: store).findings[0].nodes == ["h:1"])
    }
}
