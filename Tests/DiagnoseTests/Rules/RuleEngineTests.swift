import Facts
import RuleFormat
import Rules
import SampleCluster
import TestSupport
import Testing

@Suite struct RuleEngineTests {
    private func outcome(_ rule: Rule, fill: (FactStore) throws -> Void = { _ in }) throws -> RuleOutcome.Status {
        let store = try FactStore()
        try fill(store)
        return try #require(RuleEngine(store: store).evaluate([rule]).first).status
    }

    private func reason(_ status: RuleOutcome.Status) -> String? {
        if case .notEvaluated(let reason) = status { reason } else { nil }
    }

    @Test("rows are findings, with their columns in order")
    func fired() throws {
        let rule = SampleRule.rule("a/b", sql: "SELECT node, state, detail FROM node ORDER BY node")
        let status = try outcome(rule) { try $0.add([NodeFact.sample("h:2"), .sample("h:1", state: "refused")]) }
        guard case .fired(let rows) = status else {
            Issue.record("\(status)")
            return
        }
        #expect(rows.map(\.columns) == [["node", "state", "detail"], ["node", "state", "detail"]])
        #expect(
            rows.map(\.values) == [[.text("h:1"), .text("refused"), .null], [.text("h:2"), .text("answered"), .null]]
        )
        #expect(rows[0]["state"] == .text("refused") && rows[0]["other"] == nil)
    }

    @Test("no row means clean")
    func clean() throws {
        guard case .clean = try outcome(SampleRule.rule("a/b")) else {
            Issue.record("not clean")
            return
        }
    }

    @Test("a rule whose query was refused everywhere is not evaluated, with the server's error")
    func refusedEverywhere() throws {
        let rule = SampleRule.rule("a/b", sql: "SELECT node FROM secret WHERE is_set")
        let status = try outcome(rule) { store in
            try store.add([
                CollectionFact(node: "h:1", collector: .connect, status: .ok),
                CollectionFact(node: "h:1", collector: .config, status: .denied, detail: "NOPERM no CONFIG"),
                CollectionFact(node: "h:2", collector: .config, status: .denied, detail: "NOPERM no CONFIG"),
            ])
        }
        #expect(reason(status) == "CONFIG GET did not succeed on any node: NOPERM no CONFIG")
    }

    @Test("without logs, a stock rule still uses the nodes' replies, and does not call the rest clean")
    func withoutLogs() throws {
        var rule = SampleRule.rule(
            "a/b",
            sql: "SELECT node FROM node WHERE state = 'refused' UNION SELECT node FROM log_event"
        )
        rule.tableUsage = TableUsage(rule)
        func status(_ state: String) throws -> RuleOutcome.Status {
            try outcome(rule) { store in
                try store.add([NodeFact.sample("h:1", state: state)])
                try store.add([CollectionFact(node: "h:1", collector: .connect, status: .ok)])
            }
        }
        #expect(try reason(status("answered")) == "required input was not read (server log)")
        #expect(try RuleOutcome(rule: rule, status: status("refused")).rows.count == 1)
    }

    @Test("one node that responded is enough to evaluate")
    func answeredOnce() throws {
        let rule = SampleRule.rule("a/b", sql: "SELECT node FROM secret")
        let status = try outcome(rule) { store in
            try store.add([
                CollectionFact(node: "h:1", collector: .config, status: .denied, detail: "NOPERM"),
                CollectionFact(node: "h:2", collector: .config, status: .ok),
            ])
        }
        #expect(reason(status) == nil)
    }

    @Test("if no node responded, no rule that needs replies is clean")
    func nobodyAnswered() throws {
        let refused = CollectionFact(
            node: "h:1",
            collector: .connect,
            status: .unreachable,
            detail: "connection refused"
        )
        for table in ["info", "secret", "member", "slot_gap", "cluster_info", "replica_link"] {
            let rule = SampleRule.rule("a/b", sql: "SELECT * FROM \(table)", key: [])
            let status = try outcome(rule) { try $0.add([refused]) }
            #expect(reason(status)?.contains("did not succeed on any node: connection refused") == true, "\(table)")
        }
    }

    @Test("a rule about silent nodes fires even if all are silent")
    func allSilent() throws {
        let status = try outcome(SampleRule.rule("a/b")) { store in
            try store.add([NodeFact.sample("h:1", state: "refused")])
            try store.add([CollectionFact(node: "h:1", collector: .connect, status: .unreachable)])
        }
        guard case .fired = status else {
            Issue.record("\(status)")
            return
        }
    }

    @Test("a table that is only joined from the left need not be filled")
    func leftJoin() throws {
        let sql = "SELECT n.node FROM node AS n LEFT JOIN secret AS s ON s.node = n.node"
        let status = try outcome(SampleRule.rule("a/b", sql: sql)) { store in
            try store.add([CollectionFact(node: "h:1", collector: .config, status: .denied)])
        }
        #expect(reason(status) == nil)
    }

    @Test(
        "a rule about newer servers than any here is not evaluated",
        arguments: [(">=7.0", true), (">=7.2.7", true), (">=7.2.6", false), (">=3.0", false), (">=8", true)]
    )
    func versions(applies: String, skipped: Bool) throws {
        let status = try outcome(SampleRule.rule("a/b", applies: applies)) { store in
            try store.add([NodeFact.sample("h:1", version: applies == ">=7.0" ? 60_216 : 70_206)])
        }
        #expect(reason(status) == (skipped ? "server version \(applies) is required, and all nodes are older" : nil))
    }

    @Test("a rule that fails is broken, and the others continue")
    func broken() throws {
        let store = try FactStore()
        try store.add([NodeFact.sample("h:1")])
        let outcomes = try RuleEngine(store: store).evaluate([
            SampleRule.rule("a/bad", sql: "SELECT node FROM nowhere"),
            SampleRule.rule("a/writes", sql: "DELETE FROM node RETURNING node"),
            SampleRule.rule("a/good"),
        ])
        guard case .broken(let text) = outcomes[0].status, case .broken = outcomes[1].status else {
            Issue.record("\(outcomes.map(\.status))")
            return
        }
        #expect(text.hasPrefix("a/bad: ") && text.contains("nowhere"))
        #expect(outcomes[2].rows.count == 1)
    }

    @Test("a rule with too many rows is broken, so that the scan is incomplete")
    func flood() throws {
        let sql = "SELECT a.node AS node, b.node AS other FROM node AS a, node AS b"
        let store = try FactStore()
        try store.add((1...320).map { NodeFact.sample("h:\($0)") })
        let outcome = try RuleEngine(store: store).evaluate([SampleRule.rule("a/b", sql: sql)])[0]
        #expect("\(outcome.status)".contains("more than 100000 rows"))
    }
}
