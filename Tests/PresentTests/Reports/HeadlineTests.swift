import Diagnosis
import Facts
import GRDB
import Localization
import Reports
import RuleFormat
import SampleCluster
import Testing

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
        return try SampleReport.report(store, rules: rules)
    }

    @Test("it names the effect that a rule proves, but none for a warning")
    func effects() throws {
        #expect(try report([]).headline(.english) == "All slots are served, and no problem was found.")
        let full = try report([rule(.critical, effect: .writesFail)])
        #expect(full.headline(.english) == "Writes to 127.0.0.1:9001 fail: a node is full.")
        #expect(full.headline(.chinese).hasPrefix("写入 127.0.0.1:9001 失败："))
        let mild = try report([rule(.warning, effect: .writesFail)])
        #expect(mild.headline(.english) == "All slots are served, but a node is full (127.0.0.1:9001).")
    }

    @Test("slots that are down count, though the nodes say ok and no rule is left to report them")
    func unnoticedOutage() throws {
        let down = try report([], changing: "UPDATE shard SET master_alive = 0 WHERE master = '127.0.0.1:9001'")
        #expect(down.headline(.english) == "5,461 of 16,384 slots are not served.")
        #expect(down.diagnosis.cluster.state == "fail")
    }

    @Test("a master that asks for a password has answered, but proves nothing about its slots")
    func refusals() throws {
        let locked = try report([], changing: "UPDATE node SET state = 'no_password' WHERE node <= '127.0.0.1:9003'")
        #expect(locked.headline(.english).hasPrefix("The effect on clients is not known"))
        let text = TerminalReport(locked, style: TerminalStyle(color: false, unicode: true, width: 80)).text
        #expect(text.contains("6 of 6 nodes answered, 3 with NOAUTH"), "\(text)")
    }
}

@Suite struct MergedAdviceTests {
    private func merged(_ texts: [String], keepsAll: Bool = false) -> [String] {
        MergedAdvice.texts(texts, in: .english, keepsAll: keepsAll)
    }

    @Test("the same words stand once, above the commands for each node")
    func sameWords() {
        let texts = (1...2).map { "Start it:\n  start \($0)\nThen:\n  check" }
        #expect(merged(texts) == ["Start it:\n  start 1\n  start 2\nThen:\n  check"])
    }

    @Test("words about one node are followed by the others")
    func otherNodes() {
        let texts = (1...3).map { "Repair h:\($0):\n  repair \($0)\nThat is all." }
        #expect(
            merged(texts) == [
                "Repair h:1:\n  repair 1\nDo the same for h:2, h:3:\n  repair 2\n  repair 3\nThat is all."
            ]
        )
    }

    @Test("a last resort never loses its words, and a warning is never dropped")
    func dangers() {
        let resorts = (1...2).map { "Try on h:\($0):\n  try \($0)\nThe last resort:\n  wipe \($0)" }
        #expect(merged(resorts) == [resorts[0] + "\nDo the same for h:2; -v shows how."])
        #expect(merged(resorts, keepsAll: true) == resorts)
        let warned = ["Start it:\n  start 1", "Save the data of h:2 first.\nStart it:\n  start 2"]
        #expect(merged(warned) == warned)
    }
}
