import Derivations
import Diagnosis
import Facts
import GRDB
import Localization
import Reports
import RuleFormat
import SampleCluster
import Testing

@testable import Deployment

/// The opening sentence claims what was proved, and no more.
@Suite struct HeadlineTests {
    private func rule(_ severity: Severity, effect: ClientEffect) -> Rule {
        let sql = "SELECT node FROM node WHERE node = '127.0.0.1:9001'"
        var rule = SampleRule.rule("a/full", severity: severity, sql: sql)
        rule.title = "A node is full"
        rule.subjects = ["node"]
        rule.clientEffect = effect
        return rule
    }

    private func report(_ rules: [Rule], changing sql: String = "") throws -> Report {
        let store = try SampleReport.healthyStore()
        try store.database.write { try $0.execute(sql: sql) }
        try store.database.write {
            try $0.execute(
                sql: "UPDATE member SET slots = c.slots FROM client_impact AS c WHERE c.master = member.node"
            )
            try $0.execute(sql: "DELETE FROM client_impact")
        }
        try store.add(store.read { try Deployment($0).impact.facts })
        return try SampleReport.report(store, rules: rules)
    }

    @Test("it names the effect that a rule proves, but none for a warning")
    func effects() throws {
        #expect(try report([]).headline(.english) == "All slots are served. No problems found.")
        let full = try report([rule(.critical, effect: .writesFail)])
        #expect(full.headline(.english) == "Writes to 127.0.0.1:9001 fail. Root cause: A node is full.")
        #expect(full.headline(.chinese).hasPrefix("写入 127.0.0.1:9001 失败。根本原因："))
        let mild = try report([rule(.warning, effect: .writesFail)])
        #expect(mild.headline(.english) == "Warning: A node is full (127.0.0.1:9001). All slots are served.")
    }

    @Test("a known vulnerability is one line, and is neither in the headline nor the next step")
    func advisory() throws {
        var rule = rule(.notice, effect: .unproved)
        rule.harm = .advisory
        rule.message = "redis 7.2.6: CVE-2026-1, fixed in 7.2.7"
        rule.impact = "Anyone can execute code."
        let style = TerminalStyle(color: false, unicode: true, width: 80)
        let text = TerminalReport(try report([rule]), style: style).text
        #expect(text.contains("\n\nNOTICE a/full  \(rule.message)\n\n"), "\(text)")
        #expect(text.hasSuffix("All slots are served. No errors or warnings found.\n"))
        #expect(!text.contains("Next step"))
        #expect(TerminalReport(try report([rule]), style: style, verbose: true).text.contains(rule.impact))
    }

    @Test("replicas in their first sync are mentioned, although no rule reports them")
    func firstSync() throws {
        let links = """
            INSERT INTO replica_link (node, status, syncing) SELECT node, 'down', 1 FROM member WHERE role = 'replica'
            """
        let syncing = try report([], changing: links)
        let expected = "3 replicas have not finished syncing. All slots are served. No other problems found."
        #expect(syncing.headline(.english) == expected)
    }

    @Test("slots that are down count, though the nodes report ok and no rule is left to report them")
    func unnoticedOutage() throws {
        let down = try report([], changing: "UPDATE node SET state = 'refused' WHERE node = '127.0.0.1:9001'")
        #expect(down.headline(.english) == "5,461 of 16,384 slots are not served.")
        #expect(down.diagnosis.cluster.state == "fail")
    }

    @Test("if only a replaced master is unreachable, it names the successor and says that all slots are served")
    func replacedMaster() throws {
        let failover = """
            UPDATE member SET role = 'master', slots = '', fail_votes = 5, observers = 5 WHERE node = '127.0.0.1:9004';
            UPDATE node SET state = 'timed_out' WHERE node = '127.0.0.1:9004';
            INSERT INTO copy (node, master, place) VALUES ('127.0.0.1:9004', '127.0.0.1:9001', 'unknown')
            """
        var unreachable = rule(.error, effect: .connectionsFail)
        unreachable.sql = "SELECT node FROM node WHERE state = 'timed_out'"
        let headline = try report([unreachable], changing: failover).headline(.english)
        #expect(headline.hasPrefix("Some connections to 127.0.0.1:9004 fail."))
        #expect(headline.contains("A failover has promoted 127.0.0.1:9001. All slots are served."))
    }

    @Test("a master that requires a password has responded, but proves nothing about its slots")
    func refusals() throws {
        let locked = try report([], changing: "UPDATE node SET state = 'no_password' WHERE node <= '127.0.0.1:9003'")
        #expect(locked.headline(.english).hasPrefix("It is unknown whether clients are affected"))
        let text = TerminalReport(locked, style: TerminalStyle(color: false, unicode: true, width: 80)).text
        #expect(text.contains("6 of 6 nodes responded, 3 with NOAUTH"), "\(text)")
    }
}

@Suite struct MergedAdviceTests {
    private var advice = (1...2).map {
        [Instruction("Start.", commands: ["start \($0)"]), Instruction("Check.", commands: ["check"])]
    }
    private var merged: [String] { advice.merged(in: .english, keepsAll: true).map(\.text) }

    @Test("the same sentences appear once, above the commands for each node")
    func sameSentences() { #expect(merged == ["Start.\n  start 1\n  start 2\nCheck.\n  check"]) }

    @Test("a warning stays with its commands")
    mutating func warning() {
        advice[1][0].notes = ["Save the data first."]
        #expect(merged == advice.map(\.text))
    }

    @Test("steps that interrupt clients are shown for one node at a time")
    mutating func disruptive() {
        for index in advice.indices { advice[index][0].risk = .disruptive }
        #expect(merged.count == 1 && !merged[0].contains("start 2") && merged[0].hasSuffix("(1 more to repair)."))
    }
}
