import ClusterModel
import Diagnosis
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

@Suite struct RepairPlannerTests {
    private func plan(_ fixes: [RuleFix], in cluster: SampleCluster? = nil) throws -> (RepairPlan, Examining) {
        let made = try Examining(cluster ?? passwords(), fixes: fixes)
        return (RepairPlanner.plan(made.examination), made)
    }

    private func command(_ run: [String], undo: [String] = [], risk: Risk = .safe) -> RuleFix {
        .command(
            RuleCommand(
                title: "repair {node}",
                risk: risk,
                node: "node",
                run: run,
                undo: undo,
                resolvedWithinMilliseconds: 30_000,
                loses: nil
            )
        )
    }

    @Test("a command of a rule becomes a step with its words filled, and a secret stays a secret")
    func command() throws {
        let fix = command(
            ["CONFIG", "SET", "masterauth", "{secret:node.requirepass}"],
            undo: ["CONFIG", "SET", "x", "{node}"]
        )
        let (plan, made) = try plan([fix, .advice([AdviceStep("only where nothing is automatic")])])
        let step = try #require(plan.steps.first)
        #expect(
            step.title == "repair 127.0.0.1:9001" && step.node == "127.0.0.1:9001"
                && step.verification.timeout == .seconds(30)
        )
        #expect(step.command.last == .secret(node: "127.0.0.1:9001", name: "requirepass", shown: "requirepass"))
        #expect(step.undo?.action.argv.shown == "CONFIG SET x 127.0.0.1:9001" && plan.advice.isEmpty)
        let summary = try #require(plan.summaries(of: [made.finding])[made.finding.id])
        #expect(summary.available && summary.risk == .safe && summary.advice.isEmpty)
        #expect(summary.steps.map(\.run) == ["CONFIG SET masterauth <requirepass>"])
    }

    @Test("a rule without an automatic repair gives its advice")
    func advice() throws {
        let (plan, made) = try plan([.advice([AdviceStep("start {node} again\n")])])
        #expect(plan.steps.isEmpty && plan.advice.map(\.text) == ["start 127.0.0.1:9001 again"])
        let summary = try #require(plan.summaries(of: [made.finding])[made.finding.id])
        #expect(!summary.available && summary.risk == .manual && summary.advice.text == "start 127.0.0.1:9001 again")
    }

    @Test("the command for an optional repair loads the same rules as the scan")
    func choiceOfCustomRule() throws {
        let fixes = [command(["CONFIG", "SET", "slowlog-max-len", "1"])]
        let made = try Examining(SampleCluster(), fixes: fixes, kind: .choice, scopeOptions: ["--rules", "ours"])
        let advice = try #require(RepairPlanner.plan(made.examination).advice.first)
        #expect(advice.text.hasSuffix("--only a/b --apply --rules ours"))
    }

    @Test(
        "an optional repair and any change of access run only when their rule is named",
        arguments: [(FixKind.choice, "slowlog-max-len"), (.repair, "tls-auth-clients")]
    )
    func choice(kind: FixKind, setting: String) throws {
        let fixes = [command(["CONFIG", "SET", setting, "1"]), .advice([AdviceStep("or leave it")])]
        let made = try Examining(SampleCluster(), fixes: fixes, kind: kind)
        let plan = RepairPlanner.plan(made.examination)
        #expect(plan.hasOnlyChoices && plan.advice.last?.text == "or leave it")
        #expect(plan.advice.first?.text.hasSuffix("\n  rcdoctor fix 127.0.0.1:9001 --only a/b --apply") == true)
        let chosen = RepairPlanner.plan(made.examination, only: Selection(rule: "a/b"))
        #expect(chosen.steps.lines == ["9001: CONFIG SET \(setting) 1"] && chosen.advice.isEmpty)
        #expect(RepairPlanner.plan(made.examination, only: Selection(rule: "a/c")).isEmpty)
    }

    @Test("a notice is planned only when its rule is named, but reports still show its advice")
    func notice() throws {
        let fixes = [command(["CONFIG", "SET", "slowlog-max-len", "1"]), .advice([AdviceStep("or leave it")])]
        let made = try Examining(SampleCluster(), fixes: fixes, severity: .notice)
        let plan = RepairPlanner.plan(made.examination)
        #expect(plan.isEmpty)
        let summary = try #require(plan.summaries(of: [made.finding])[made.finding.id])
        #expect(summary.advice.text.contains("--only a/b --apply"))
        let chosen = RepairPlanner.plan(made.examination, only: Selection(rule: "a/b"))
        #expect(chosen.steps.lines == ["9001: CONFIG SET slowlog-max-len 1"])
    }

    @Test(
        "with CONFIG disabled, a plan names the setting instead of changing it",
        arguments: [FixKind.repair, .choice]
    )
    func disabledConfig(kind: FixKind) throws {
        let fixes = [command(["CONFIG", "SET", "slowlog-max-len", "1"]), command(["CONFIG", "REWRITE"])]
        let made = try Examining(SampleCluster(), fixes: fixes, kind: kind)
        try made.examination.store.add([MissingCommandFact(node: "127.0.0.1:9001", command: "config")])
        let plan = RepairPlanner.plan(made.examination)
        #expect(plan.steps.isEmpty)
        #expect(plan.advice.flatMap(\.steps).flatMap(\.commands) == ["# 127.0.0.1:9001: slowlog-max-len 1"])
    }

    @Test("no command of a rule removes a limit", arguments: ["0", "0mb"])
    func limit(value: String) throws {
        let (plan, _) = try plan([command(["CONFIG", "SET", "maxmemory", value])])
        #expect(plan.steps.isEmpty)
    }

    @Test("a procedure enables a user only on request, even if its rule calls the repair required")
    func disabledUser() throws {
        let fix = RuleFix.procedure(name: "grant-replication", title: "t", risk: .safe)
        let made = try Examining(SampleCluster(), row: [("user", .text("sync"))], fixes: [fix], kind: .repair)
        var sample = made.examination.sample
        sample.nodes[0].details = DetailFacts()
        sample.nodes[0].details?.users = [try #require(ACLRules("user sync off nopass +@all"))]
        #expect(RepairPlanner.plan(made.with(sample)).steps.isEmpty)
        #expect(!RepairPlanner.plan(made.with(sample), only: Selection(rule: "a/b")).steps.isEmpty)
    }

    @Test("one command that two fixes ask for is one step")
    func merged() throws {
        let kill = command(["SCRIPT", "KILL"])
        let (plan, _) = try plan([kill, kill, command(["CLIENT", "UNPAUSE"], risk: .disruptive)])
        #expect(plan.steps.lines == ["9001: SCRIPT KILL", "9001: CLIENT UNPAUSE"] && plan.risk == .disruptive)
        #expect(plan.steps[0].findings.count == 1)
    }

    @Test("settings of two rules are kept by one CONFIG REWRITE, after both")
    func rewrite() throws {
        let rewrite = command(["CONFIG", "REWRITE"])
        let (plan, _) = try plan([
            command(["CONFIG", "SET", "slowlog-max-len", "20"]), rewrite, command(["CONFIG", "SET", "timeout", "0"]),
            rewrite,
        ])
        #expect(
            plan.steps.lines == [
                "9001: CONFIG SET slowlog-max-len 20", "9001: CONFIG SET timeout 0", "9001: CONFIG REWRITE",
            ]
        )
        #expect(plan.steps.last?.findings.count == 1)
    }

    @Test(
        "no failover for a better layout if the old master could not authenticate afterwards",
        arguments: [true, false]
    )
    func login(isRefused: Bool) throws {
        var cluster = try SampleCluster()
        for port in 9001...9006 { (cluster[port].requirepass, cluster[port].masterauth) = ("s3cr3t", "s3cr3t") }
        // The sample lists no ACL users, and requirepass decides only before 6.0.
        for port in 9001...9006 { cluster[port].version = "5.0.14" }
        for port in [9001, 9004] { cluster[port].infoLines = ["master_replid:aa", "master_repl_offset:14"] }
        if isRefused { for port in 9001...9003 { cluster[port].masterauth = "s3cr3t-old" } }
        let made = try Examining(
            cluster,
            row: [("node", .text("127.0.0.1:9004"))],
            fixes: [command(["CLUSTER", "FAILOVER"], risk: .disruptive)],
            severity: .warning
        )
        let plan = RepairPlanner.plan(made.examination)
        #expect(plan.steps.lines == (isRefused ? [] : ["9004: CLUSTER FAILOVER"]))
        #expect(plan.advice.contains { $0.text.contains("fail to authenticate to 127.0.0.1:9004") } == isRefused)
    }

    @Test("a procedure is found by name, and an unknown one is reported")
    func procedure() throws {
        let (known, _) = try plan([.procedure(name: "align-passwords", title: "t", risk: .disruptive)])
        #expect(!known.steps.isEmpty)
        let (unknown, _) = try plan([.procedure(name: "pray", title: "pray for it", risk: .manual)])
        #expect(
            unknown.steps.isEmpty && unknown.advice.map(\.text) == ["pray for it: this version has no procedure 'pray'"]
        )
    }

    @Test("every procedure has a name of its own")
    func names() {
        #expect(Set(Procedures.names).count == Procedures.names.count && Procedures.names.contains("form-cluster"))
    }
}
