import Diagnosis
import Facts
import RuleFormat
import Rules
import SampleCluster
import TestSupport
import Testing

@Suite struct CausesTests {
    private func rule(_ id: String, severity: Severity = .error, explains: [String] = []) -> Rule {
        SampleRule.rule(id, severity: severity, explains: explains)
    }

    @Test("a finding is a consequence only of a cause on the same node")
    func sameSubject() throws {
        let diagnosis = try Diagnosing.diagnosis([
            (rule("a/cause", explains: ["b/effect"]), ["h:1"]), (rule("b/effect"), ["h:1", "h:2"]),
        ])
        let cause = try #require(diagnosis.finding("a/cause"))
        #expect(diagnosis.finding("b/effect", node: "h:1")?.causedBy == cause.id)
        #expect(diagnosis.finding("b/effect", node: "h:2")?.causedBy == nil)
        #expect(cause.consequenceIDs == [diagnosis.finding("b/effect", node: "h:1")?.id])
    }

    private func modelled(_ id: String, breaks: [String] = [], symptomOf: [String] = []) -> Rule {
        var rule = SampleRule.rule(id)
        (rule.breaks, rule.symptomOf) = (breaks, symptomOf)
        let needs = ["process": [], "login": [], "replication": ["process", "login"], "failover": ["replication"]]
        return Dependencies(needs: needs).completing(rule)
    }

    @Test("a cause explains the symptoms of all dependent functions, without an explicit list")
    func dependencies() throws {
        let diagnosis = try Diagnosing.diagnosis([
            (modelled("a/password", breaks: ["login"]), ["h:1"]), (modelled("b/down", symptomOf: ["process"]), ["h:1"]),
            (modelled("c/no-failover", symptomOf: ["failover"]), ["h:1", "h:2"]),
        ])
        #expect(diagnosis.finding("c/no-failover", node: "h:1")?.causedBy == diagnosis.finding("a/password")?.id)
        #expect(diagnosis.finding("c/no-failover", node: "h:2")?.causedBy == nil)
        #expect(diagnosis.finding("b/down")?.causedBy == nil)
    }

    @Test("a replica's link explains what its own host does at the master, and not what another client does")
    func clients() throws {
        var (cause, effect) = (rule("a/link", explains: ["b/churn"]), SampleRule.rule("b/churn", key: ["client"]))
        cause.subjects = [RuleSubject("node", kind: .from), RuleSubject("master", kind: .to)]
        effect.subjects = [RuleSubject("node"), RuleSubject("client", kind: .client)]
        let link = ResultRow(columns: ["node", "master"], values: [.text("10.0.0.4:1"), .text("10.0.0.1:1")])
        let rows = ["10.0.0.4", "10.0.0.9"].map {
            ResultRow(columns: ["node", "client"], values: [.text("10.0.0.1:1"), .text($0)])
        }
        let outcomes = [
            RuleOutcome(rule: cause, status: .fired([link])), RuleOutcome(rule: effect, status: .fired(rows)),
        ]
        let problems = try Diagnosis(outcomes: outcomes, store: FactStore()).problems
        #expect(problems.map { $0.consequences.map { $0.row["client"]?.text } } == [["10.0.0.4"], []])
    }

    @Test("the first function under symptom_of is the likeliest cause")
    func likeliest() throws {
        let diagnosis = try Diagnosing.diagnosis([
            (modelled("a/crash", breaks: ["process"]), ["h:1"]), (modelled("b/password", breaks: ["login"]), ["h:1"]),
            (modelled("c/effect", symptomOf: ["login", "process"]), ["h:1"]),
        ])
        #expect(diagnosis.finding("c/effect")?.causedBy == diagnosis.finding("b/password")?.id)
    }

    @Test(
        "if two findings break each other, neither is the cause unless one lists the other",
        arguments: [false, true]
    )
    func mutual(isListed: Bool) throws {
        let first = modelled("a/first", breaks: ["login"], symptomOf: ["login"])
        var second = modelled("b/second", breaks: ["login"], symptomOf: ["login"])
        second.explains = isListed ? [first.id] : []
        let diagnosis = try Diagnosing.diagnosis([(first, ["h:1"]), (second, ["h:1"])])
        #expect(diagnosis.problems.map(\.rule.id) == (isListed ? ["b/second"] : ["a/first", "b/second"]))
    }

    @Test("explains skips one rule without findings, but not two")
    func transitive() throws {
        let chain = [rule("a/a", explains: ["b/b"]), rule("b/b", explains: ["c/c"]), rule("c/c", explains: ["d/d"])]
        func problems(firing ids: String...) throws -> [String] {
            let outcomes = (chain + [rule("d/d", severity: .error)]).map {
                ($0, ids.contains($0.id) ? ["h:1" as String?] : [])
            }
            return try Diagnosing.diagnosis(outcomes).problems.map(\.rule.id)
        }
        #expect(try problems(firing: "a/a", "c/c", "d/d") == ["a/a"])
        #expect(try problems(firing: "a/a", "d/d") == ["a/a", "d/d"])
    }

    @Test("a cause explains only findings on its topics")
    func topics() throws {
        var (cause, effect) = (rule("a/cause", explains: ["b/effect"]), rule("b/effect"))
        cause.topics = ["h:1, h:3"]
        effect.topics = ["{node}"]
        let diagnosis = try Diagnosing.diagnosis([(cause, [nil]), (effect, ["h:1", "h:2"])])
        #expect(diagnosis.problems.first?.consequences.flatMap(\.nodes) == ["h:1"])
    }

    @Test("a row sets its own severity, unless an operator has set one", arguments: [false, true])
    func rowSeverity(isFixed: Bool) throws {
        var rule = rule("a/b", severity: .warning)
        rule.hasFixedSeverity = isFixed
        let row = ResultRow(columns: ["node", "severity"], values: [.text("h:1"), .text("error")])
        let diagnosis = try Diagnosis(outcomes: [RuleOutcome(rule: rule, status: .fired([row]))], store: FactStore())
        #expect(diagnosis.findings.map(\.severity) == [isFixed ? .warning : .error])
    }

    @Test("a cause is as severe as its worst consequence, however indirect")
    func inheritedSeverity() throws {
        let diagnosis = try Diagnosing.diagnosis([
            (rule("a/cause", severity: .warning, explains: ["b/effect"]), ["h:1", "h:2"]),
            (rule("b/effect", explains: ["c/outage"]), ["h:2"]), (rule("c/outage", severity: .critical), ["h:2"]),
        ])
        #expect(diagnosis.problems.map(\.severity) == [.critical])
        #expect(diagnosis.problems.first?.findings.map(\.severity) == [.critical, .warning])
        #expect(diagnosis.findings.first?.ownSeverity == .warning)
    }

    @Test("the cause of an outage comes before another problem of the same severity")
    func outageFirst() throws {
        let store = try FactStore()
        try store.add([ClientImpactFact(master: "h:1", readable: true, reason: .saveFailed, lacksFailover: false)])
        var outage = rule("b/outage")
        outage.clientEffect = .writesFail
        let row = ResultRow(columns: ["node"], values: [.text("h:1")])
        let outcomes = [rule("a/other"), outage].map { RuleOutcome(rule: $0, status: .fired([row])) }
        #expect(try Diagnosis(outcomes: outcomes, store: store).problems.map(\.rule.id) == ["b/outage", "a/other"])
    }

    @Test("an incident comes before a risk of the same severity")
    func risks() throws {
        var risk = rule("a/risk")
        risk.harm = .later
        let diagnosis = try Diagnosing.diagnosis([
            (risk, ["h:1"]), (rule("b/incident"), ["h:1"]), (rule("c/minor", severity: .warning), ["h:1"]),
        ])
        #expect(diagnosis.problems.map(\.rule.id) == ["b/incident", "a/risk", "c/minor"])
    }

    @Test("a finding without a node applies to the entire cluster")
    func wholeCluster() throws {
        let up = try Diagnosing.diagnosis([
            (rule("a/cause", explains: ["b/effect"]), [nil]), (rule("b/effect"), ["h:1"]),
        ])
        #expect(up.finding("b/effect")?.causedBy == up.finding("a/cause")?.id)
        let down = try Diagnosing.diagnosis([
            (rule("a/cause", explains: ["b/effect"]), ["h:1"]), (rule("b/effect"), [nil]),
        ])
        #expect(down.finding("b/effect")?.causedBy == down.finding("a/cause")?.id)
    }

    @Test("a chain is one problem with everything below its first cause")
    func chain() throws {
        let diagnosis = try Diagnosing.diagnosis([
            (rule("c/last"), ["h:1"]), (rule("b/middle", explains: ["c/last"]), ["h:1"]),
            (rule("a/first", explains: ["b/middle"]), ["h:1"]),
        ])
        #expect(diagnosis.problems.map(\.rule.id) == ["a/first"])
        #expect(diagnosis.problems[0].consequences.map(\.rule.id).sorted() == ["b/middle", "c/last"])
        #expect(diagnosis.findings.count == 3 && diagnosis.count(.error) == 1)
    }

    @Test("the more severe cause is preferred, then the cause that explains more")
    func bestCause() throws {
        let severity = try Diagnosing.diagnosis([
            (rule("a/lesser", severity: .error, explains: ["c/effect", "x/y"]), ["h:1"]),
            (rule("b/worse", severity: .critical, explains: ["c/effect"]), ["h:1"]), (rule("c/effect"), ["h:1"]),
        ])
        #expect(severity.finding("c/effect")?.causedBy == severity.finding("b/worse")?.id)
        let breadth = try Diagnosing.diagnosis([
            (rule("a/narrow", explains: ["c/effect"]), ["h:1"]),
            (rule("b/broad", explains: ["c/effect", "x/y"]), ["h:1"]), (rule("c/effect"), ["h:1"]),
        ])
        #expect(breadth.finding("c/effect")?.causedBy == breadth.finding("b/broad")?.id)
    }

    @Test("rules that explain each other in a circle leave one of them as the cause")
    func circle() throws {
        let diagnosis = try Diagnosing.diagnosis([
            (rule("a/one", explains: ["b/two"]), ["h:1"]), (rule("b/two", explains: ["c/three"]), ["h:1"]),
            (rule("c/three", explains: ["a/one"]), ["h:1"]),
        ])
        #expect(diagnosis.findings.count { $0.causedBy == nil } == 1)
        #expect(diagnosis.problems.count == 1 && diagnosis.problems[0].consequences.count == 2)
    }

    @Test("nothing is lost: each finding is the root or a consequence of exactly one problem")
    func complete() throws {
        let nodes = (1...4).map { "h:\($0)" as String? }
        let diagnosis = try Diagnosing.diagnosis([
            (rule("a/a", severity: .warning, explains: ["b/b", "c/c"]), Array(nodes.prefix(2))),
            (rule("b/b", explains: ["c/c", "d/d"]), nodes),
            (rule("c/c", severity: .critical, explains: ["a/a"]), Array(nodes.suffix(3))),
            (rule("d/d", severity: .notice, explains: ["d/d"]), nodes),
        ])
        let reported = diagnosis.problems.flatMap { $0.findings + $0.consequences }.map(\.id)
        #expect(reported.sorted() == diagnosis.findings.map(\.id).sorted() && Set(reported).count == reported.count)
        for finding in diagnosis.findings {
            #expect(
                finding.consequenceIDs.allSatisfy { id in
                    diagnosis.findings.contains { $0.id == id && $0.causedBy == finding.id }
                }
            )
        }
    }

    @Test("a suspect is reported only where it explains what nothing else does")
    func suspects() throws {
        var suspect = rule("a/suspect", severity: .critical, explains: ["x/y", "c/effect"])
        suspect.isSuspect = true
        let outcomes = [
            Diagnosing.outcome(suspect, nodes: ["h:1", "h:2", "h:3"]),
            Diagnosing.outcome(rule("b/cause", explains: ["c/effect"]), nodes: ["h:2"]),
            Diagnosing.outcome(rule("c/effect"), nodes: ["h:1", "h:2"]),
        ]
        let diagnosis = try Diagnosis(outcomes: outcomes, store: FactStore())
        #expect(
            diagnosis.findings.map { "\($0.rule.id) \($0.nodes[0])" } == [
                "a/suspect h:1", "c/effect h:1", "b/cause h:2", "c/effect h:2",
            ]
        )
        #expect(diagnosis.outcomes[0].rows.count == 1)
    }
}
