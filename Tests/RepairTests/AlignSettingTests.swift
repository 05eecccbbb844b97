import ClusterModel
import Examination
import Facts
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import Gate
@testable import Nodes
@testable import RepairPlanning
@testable import Samples

@Suite struct AlignSettingTests {
    private let fix = RuleFix.procedure(name: "align-setting", title: "t", risk: .disruptive)

    private func row(_ name: String, value: String, usual: String, kind: String) -> [(String, FactValue)] {
        [
            ("node", .text("127.0.0.1:9004")), ("name", .text(name)), ("value", .text(value)), ("usual", .text(usual)),
            ("kind", .text(kind)),
        ]
    }

    @Test(
        "no alternative removes a limit",
        arguments: [
            ("maxmemory", "1000000", "0"), ("maxmemory-clients", "5%", "0%"),
            ("cluster-link-sendbuf-limit", "9000000", "0"),
            ("client-output-buffer-limit", "pubsub 9000000 9000000 60", "pubsub 0 0 0"),
        ]
    )
    func limits(name: String, limited: String, unlimited: String) throws {
        func steps(value: String, usual: String, choosing chosen: String?) throws -> [RepairStep] {
            let row = row(name, value: value, usual: usual, kind: "capacity")
            let made = try Examining(SampleCluster(), row: row, fixes: [fix])
            var sample = made.examination.sample
            sample.nodes[0].config = ConfigReply(pairs: [(name, usual)])
            let selection = Selection(rule: "a/b", value: chosen.map { "\(name):\($0)" })
            return RepairPlanner.plan(made.with(sample), only: selection).steps
        }
        #expect(try steps(value: limited, usual: unlimited, choosing: nil).isEmpty)
        #expect(try steps(value: unlimited, usual: limited, choosing: unlimited).isEmpty)
        #expect(try steps(value: unlimited, usual: limited, choosing: nil).first?.action == .set(name, .text(limited)))
    }

    @Test("either value can be chosen, and neither is chosen automatically")
    func options() throws {
        let made = try Examining(
            SampleCluster(),
            row: row("save", value: "60 1", usual: "900 1", kind: "persistence"),
            fixes: [fix]
        )
        var sample = made.examination.sample
        sample.nodes[0].config = ConfigReply(pairs: [("save", "900 1")])
        func plan(_ selection: Selection?) -> RepairPlan { RepairPlanner.plan(made.with(sample), only: selection) }
        #expect(plan(nil).hasOnlyChoices && plan(nil).advice.first?.text.contains("--only 'a/b=save:60 1'") == true)
        #expect(
            plan(Selection(rule: "a/b")).steps.lines == ["9004: CONFIG SET save \"900 1\"", "9004: CONFIG REWRITE"]
        )
        let other = plan(Selection(rule: "a/b", value: "save:60 1"))
        #expect(other.steps.lines == ["9001: CONFIG SET save \"60 1\"", "9001: CONFIG REWRITE"])
        #expect(plan(Selection(rule: "a/b", value: "save:1 1")).steps.isEmpty)
    }

    /// A cluster in which all nodes but one use a dedicated replication user.
    private func users() throws -> (Examining, LiveSample) {
        let made = try Examining(SampleCluster(), row: row("masteruser", value: "", usual: "repl", kind: "danger"))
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
        let steps = AlignSetting().plan(made.finding, in: made.with(sample)).options[0].steps
        #expect(
            steps.lines == [
                "9004: CONFIG SET masterauth <masterauth>", "9004: CONFIG SET masteruser repl", "9004: CONFIG REWRITE",
            ]
        )
        #expect(
            steps.map { $0.undo?.action.argv.shown } == [
                "CONFIG SET masterauth \"\"", "CONFIG SET masteruser \"\"", "CONFIG REWRITE",
            ]
        )
    }

    @Test("the password of a dedicated user is independent of the default user's, so it is not changed")
    func otherUser() throws {
        var (made, sample) = try users()
        sample.nodes[3].config = ConfigReply(pairs: [
            ("requirepass", ""), ("masteruser", "repl"), ("masterauth", "mistyped"),
        ])
        made = try Examining(SampleCluster())
        let steps = AlignPasswords().plan(made.finding, in: made.with(sample)).steps
        #expect(
            steps.filter { $0.command != .plain("CONFIG", "REWRITE") }.lines == [
                "9004: CONFIG SET masterauth <masterauth>"
            ]
        )
        #expect(steps.first?.command.last == .secret(node: "127.0.0.1:9005", name: "masterauth", shown: "masterauth"))
    }
}
