import ClusterModel
import Examination
import Facts
import RuleFormat
import SampleCluster
import Testing

@testable import Nodes
@testable import RepairPlanning

@Suite struct AlignSettingTests {
    private let fix = RuleFix.procedure(name: "align-setting", title: "t", risk: .disruptive)

    private func row(_ name: String, _ value: String, _ usual: String, _ kind: String) -> [(String, FactValue)] {
        [
            ("node", .text("127.0.0.1:9004")), ("name", .text(name)), ("value", .text(value)), ("usual", .text(usual)),
            ("kind", .text(kind)),
        ]
    }

    @Test("what a node writes to disk is aligned only where its finding was chosen, and advice tells how")
    func optional() throws {
        let made = try Examining(SampleCluster(), row: row("save", "60 1", "900 1", "persistence"), fixes: [fix])
        let plan = RepairPlanner.plan(made.examination)
        let unasked = plan.chosen(nil)
        #expect(unasked.steps.isEmpty && unasked.advice.map(\.text).first?.contains("--only a/b --apply") == true)
        let chosen = plan.chosen("a/b")
        #expect(
            chosen.steps.lines == ["9004: CONFIG SET save \"900 1\"", "9004: CONFIG REWRITE"] && chosen.advice.isEmpty
        )
        #expect(plan.chosen("a/c").isEmpty)
    }

    @Test("persistence is never turned off", arguments: [("save", "60 1", ""), ("appendonly", "yes", "no")])
    func persistence(name: String, value: String, usual: String) throws {
        let made = try Examining(SampleCluster(), row: row(name, value, usual, "persistence"), fixes: [fix])
        #expect(RepairPlanner.plan(made.examination).chosen("a/b").steps.isEmpty)
    }

    @Test("what counts in a failure is aligned with everything else; a limit is never lifted")
    func needed() throws {
        let policy = row("maxmemory-policy", "allkeys-lru", "noeviction", "capacity")
        let made = try Examining(SampleCluster(), row: policy, fixes: [fix])
        #expect(RepairPlanner.plan(made.examination).chosen(nil).steps.count == 2)
        let limit = try Examining(SampleCluster(), row: row("maxmemory", "100", "0", "capacity"))
        #expect(limit.plan(AlignSetting()).steps.isEmpty)
    }

    @Test(
        "a node keeps the room that its data needs",
        arguments: [("maxmemory", "500"), ("maxmemory-policy", "noeviction")]
    )
    func room(name: String, usual: String) throws {
        let made = try Examining(SampleCluster(), row: row(name, "other", usual, "capacity"))
        var sample = made.examination.sample
        for (used, steps) in [(990, 0), (100, 2)] {
            sample.nodes[3].info = InfoText("used_memory:\(used)\nmaxmemory:1000\n")
            #expect(AlignSetting().plan(made.finding, made.with(sample)).steps.count == steps)
        }
    }

    /// A cluster whose nodes replicate as a user of their own, but for one.
    private func users() throws -> (Examining, LiveSample) {
        let made = try Examining(SampleCluster(), row: row("masteruser", "", "repl", "danger"))
        var sample = made.examination.sample
        for index in sample.nodes.indices where sample.nodes[index].endpoint.port != 9004 {
            sample.nodes[index].config = ConfigReply(pairs: [
                ("requirepass", ""), ("masteruser", "repl"), ("masterauth", "of-repl"),
            ])
        }
        return (made, sample)
    }

    @Test("the user of replication comes with its password")
    func login() throws {
        let (made, sample) = try users()
        let steps = AlignSetting().plan(made.finding, made.with(sample)).steps
        #expect(
            steps.lines == [
                "9004: CONFIG SET masterauth <masterauth>", "9004: CONFIG SET masteruser repl", "9004: CONFIG REWRITE",
            ]
        )
        #expect(
            steps.map(\.undo.shown) == ["CONFIG SET masterauth \"\"", "CONFIG SET masteruser \"\"", "CONFIG REWRITE"]
        )
    }

    @Test("the password of a user of its own is not that of the user default, so it is left alone")
    func otherUser() throws {
        var (made, sample) = try users()
        sample.nodes[3].config = ConfigReply(pairs: [
            ("requirepass", ""), ("masteruser", "repl"), ("masterauth", "mistyped"),
        ])
        made = try Examining(SampleCluster())
        let steps = AlignPasswords().plan(made.finding, made.with(sample)).steps
        #expect(
            steps.filter { $0.run != .plain("CONFIG", "REWRITE") }.lines == ["9004: CONFIG SET masterauth <masterauth>"]
        )
        #expect(steps.first?.run.last == .secret(node: "127.0.0.1:9005", name: "masterauth", shown: "masterauth"))
    }
}
