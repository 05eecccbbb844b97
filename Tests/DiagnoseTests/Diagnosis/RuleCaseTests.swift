import Diagnosis
import Facts
import RuleFormat
import Rules
import Testing

/// `cases`, `tables`, `words` and `optional`, from the file to the finding.
@Suite struct RuleCaseTests {
    private static let text = """
        title: A node is unwell
        severity: error
        applies: ">=3.0"
        key: [node]
        tables:
          trouble:
            columns: [state, "case", reason]
            rows:
              - [refused, null, closed]
              - [loading, starting, "it's busy"]
        sql: |
          WITH nodes AS (SELECT node, state FROM node)
          SELECT n.node AS node, t."case" AS "case", t.reason AS reason FROM nodes AS n
          JOIN trouble AS t ON t.state = n.state
        message: "{node:node} is down: {reason}"
        impact: it gets worse
        explain: because
        words:
          reason: { closed: "nothing listens at {node}" }
        cases:
          starting: { severity: notice, message: "{node:node} is starting: {reason}" }
          log:
            optional: [log_event]
            sql: SELECT e.node AS node FROM log_event AS e
            severity: critical
            message: "{node:node} complains"
        tests:
          - name: each kind
            given:
              node: [{ node: "h:1", state: refused }, { node: "h:2", state: loading }]
              log_event: [{ node: "h:3" }]
            expect: [{ node: "h:1" }, { case: starting }, { case: log }]
          - { name: well, given: { node: [{ node: "h:1", state: answered }] }, expect: [] }
        """

    private func problems(_ text: String) throws -> [String] {
        let dependencies = Dependencies(needs: ["replication": []])
        let checker = try RuleChecker(
            graph: RuleGraph([]),
            dependencies: dependencies,
            procedures: [:]
        )
        do {
            return try checker.problems(in: RuleReader.read(text, id: "a/b", file: "b.yaml")).map(\.description)
        } catch let error as InvalidRulesError {
            return error.problems.map(\.description)
        }
    }

    private func findings(_ text: String) throws -> [String] {
        let file = try RuleReader.read(text, id: "a/b", file: "b.yaml")
        let store = try FactStore()
        try store.add(given: file.tests[0].given)
        let outcomes = try RuleEngine(store: store).evaluate([file.rule])
        #expect(outcomes.count == 1)
        return try Diagnosis(outcomes: outcomes, store: store).findings.map { "\($0.severity) \($0.message)" }
    }

    @Test("a row gets the texts and the severity of its case, and words for its codes")
    func texts() throws {
        #expect(try problems(Self.text) == [])
        #expect(
            try findings(Self.text) == [
                "critical h:3 complains", "error h:1 is down: nothing listens at h:1",
                "notice h:2 is starting: it's busy",
            ]
        )
    }

    @Test("a fault that two queries find is one finding, the worse of them")
    func twoSources() throws {
        let text = Self.text.replacing(#"log_event: [{ node: "h:3" }]"#, with: #"log_event: [{ node: "h:1" }]"#)
        #expect(try findings(text) == ["critical h:1 complains", "notice h:2 is starting: it's busy"])
    }

    @Test("an optional table need not have been collected")
    func optional() throws {
        let rule = try RuleReader.read(Self.text, id: "a/b", file: "b.yaml").rule
        #expect(rule.queries.map { TableUsage($0).needed } == [["node"], []])
    }

    @Test(
        "each mistake is reported at its line",
        arguments: [
            ("{node:node} complains", "{reason} complains", "b.yaml:26:16: error: 'reason' is not a column"),
            ("loading, starting,", "loading, null,", "b.yaml:21:3: error: no test in which 'starting' fires"),
            ("loading, starting,", "loading, startign,", "the query returns 'startign', which is not a case"),
            ("null, closed]", "closed]", "b.yaml:9:9: error: a row of 'trouble' must be a list of 3 cells"),
            ("t.reason AS", "t.reasn AS", "b.yaml:13:46: error: no such column 't.reasn'"),
            ("trouble", "config", "'config' is a fact table"), ("[state,", "[reason,", "appears twice"),
            ("null, closed]", "null, .inf]", "b.yaml:9:25: error: a cell can't be infinite"),
            ("FROM log_event", "FROM log_events", "b.yaml:24:"),
            ("optional: [log_event]", "optional: [config]", "the query does not read 'config'"),
            ("listens at {node}", "listens at {host}", "b.yaml:19:"),
            ("severity: critical", "breaks: [replicaton]", "no function 'replicaton', did you mean 'replication'?"),
        ]
    )
    func mistake(piece: String, other: String, words: String) throws {
        let found = try problems(Self.text.replacing(piece, with: other))
        #expect(found.contains { $0.contains(words) }, "\(found)")
    }

    @Test("a function can need only those above it, so there is no circle")
    func circle() {
        let text = "a: { meaning: first, needs: [b] }\nb: { meaning: second, needs: [a] }\n"
        #expect(throws: InvalidRulesError.self) { try Dependencies(text, file: "dependencies.yaml") }
    }
}
