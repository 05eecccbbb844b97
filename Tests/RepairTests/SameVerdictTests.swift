import ClusterModel
import Derivations
import Diagnosis
import Facts
import Localization
import RuleFormat
import RuleLoading
import Rules
import SampleCluster
import TestSupport
import Testing

@testable import Examination
@testable import Gate
@testable import Nodes
@testable import RepairPlanning
@testable import Samples

/// Proposes the same commands from every origin and under every policy, and compares what becomes of them.
@Suite struct SameVerdictTests {
    enum Outcome {
        case safe, disruptive, destructive, refused

        init(_ plan: RepairPlan) {
            self = plan.steps.isEmpty ? .refused : [.safe: .safe, .disruptive: .disruptive][plan.risk] ?? .destructive
        }
    }

    struct Change: Sendable, CustomTestStringConvertible {
        let command: String
        var node: NodeName = "127.0.0.1:9001"
        /// What a finding about the replica 127.0.0.1:9004 blocks.
        var blocked: [BlockedWork] = []
        var fault: Fault?
        let expected: Outcome

        var arguments: [String] { command.split(separator: " ").map(String.init) }
        var action: Action { Action(arguments.map(CommandWord.text)) }
        var testDescription: String { "\(command) \(blocked.map(\.rawValue)) \(fault.map { "\($0)" } ?? "")" }
    }

    /// What is wrong with the replica 127.0.0.1:9004, or with the master 127.0.0.1:9002 of another shard.
    enum Fault {
        case leased, leasedBehindReplica, lagging, linkDown, suspectedMaster, masterShuttingDown
    }

    enum Policy: CaseIterable {
        case unchanged, mute, baseline, ignore, lowerSeverity
    }

    private static let replica: NodeName = "127.0.0.1:9004"
    private static let blockingRule = "a/blocker"
    private static let proposingRule = "a/proposal"
    private static let settings = [
        ("maxmemory", "209715200"), ("repl-backlog-size", "1048576"), ("cluster-node-timeout", "15000"),
        ("appendonly", "yes"), ("appendfsync", "everysec"), ("repl-timeout", "60"), ("min-replicas-to-write", "0"),
    ]
    private static let changes = [
        Change(command: "CONFIG SET repl-backlog-size 8388608", expected: .safe),
        Change(command: "CONFIG SET repl-backlog-size 1900000000", expected: .refused),
        Change(command: "CONFIG SET maxmemory 1000000", expected: .refused),
        Change(command: "CONFIG SET cluster-node-timeout 5000", expected: .disruptive),
        Change(command: "CONFIG SET cluster-node-timeout 500", expected: .refused),
        Change(command: "CONFIG SET repl-timeout 5", expected: .refused),
        Change(command: "CONFIG SET min-slaves-to-write 2", expected: .refused),
        Change(command: "CONFIG SET appendfsync always", expected: .disruptive),
        Change(command: "CONFIG SET appendonly no", expected: .destructive),
        Change(command: "CONFIG SET hz 500", expected: .disruptive),
        Change(command: "CONFIG SET repl-timeout 90", blocked: [.repairs], expected: .refused),
        Change(command: "CONFIG SET repl-timeout 90", blocked: [.topology, .promotion], expected: .safe),
        Change(command: "FLUSHALL", expected: .destructive),
        Change(command: "CLUSTER FAILOVER", node: replica, expected: .disruptive),
        Change(command: "CLUSTER FAILOVER", node: replica, blocked: [.promotion], expected: .refused),
        Change(command: "CLUSTER FAILOVER", node: replica, fault: .leased, expected: .refused),
        Change(command: "CLUSTER FAILOVER", node: replica, fault: .leasedBehindReplica, expected: .refused),
        Change(command: "CLUSTER FAILOVER", node: replica, fault: .lagging, expected: .refused),
        Change(command: "CLUSTER FAILOVER", node: replica, fault: .linkDown, expected: .refused),
        Change(command: "CLUSTER FAILOVER", node: replica, fault: .suspectedMaster, expected: .refused),
        Change(command: "ACL SETUSER sync off", expected: .refused),
        Change(command: "ACL SETUSER sync -psync", expected: .refused),
        Change(command: "ACL SETUSER sync resetpass", expected: .refused),
        Change(command: "ACL SETUSER sync <for-replicas", expected: .refused),
        Change(command: "ACL DELUSER sync", expected: .refused),
        Change(command: "ACL SETUSER sync -flushall", expected: .disruptive),
        Change(command: "ACL DELUSER app", expected: .disruptive),
        Change(command: "CLUSTER BUMPEPOCH", expected: .safe),
        Change(command: "CLUSTER BUMPEPOCH", blocked: [.topology], expected: .refused),
    ]

    @Test("neither the origin of a change nor the policy affects its verdict", arguments: changes)
    func verdicts(change: Change) throws {
        for policy in Policy.allCases {
            let reportPolicy = try reportPolicy(policy, for: change)
            let examination = try examine(change, policy: reportPolicy)
            let withCustomRule = try examine(change, policy: reportPolicy, customFile: "/rules/a/proposal.yaml")

            #expect(Outcome(repair(in: examination)) == change.expected, "stock rule, \(policy)")
            #expect(Outcome(repair(in: withCustomRule)) == change.expected, "custom rule, \(policy)")
            #expect(Outcome(try request(change, in: examination)) == change.expected, "maintenance, \(policy)")
            #expect(undo(to: change, in: examination) == change.expected, "undo, \(policy)")
            // Advice has no confirmation, so it withholds a destructive command like a refused one.
            let expectedAdvice = change.expected == .destructive ? .refused : change.expected
            #expect(try advice(change, in: examination) == expectedAdvice, "advice, \(policy)")
        }
    }

    @Test(
        "a rebalance, a drain and a stop wait for the same healthy cluster",
        arguments: [Fault.suspectedMaster, .masterShuttingDown]
    )
    func health(fault: Fault) throws {
        let examination = try examine(Change(command: "PING", fault: fault, expected: .refused), policy: ReportPolicy())
        let expected: ServiceObstacle =
            fault == .suspectedMaster ? .suspectedMaster("127.0.0.1:9002") : .shuttingDown("127.0.0.1:9002")
        for request in [Maintenance.rebalance(RebalanceRequest()), .drain(NodeSelection(nodes: ["127.0.0.1:9001"]))] {
            let error = #expect(throws: PlanningError.self) { try request.plan(in: examination) }
            #expect(error?.refusals.map(ServiceObstacle.init) == [expected])
        }
        #expect(Gate(examination).evaluateStop(of: [Self.replica]).refusals.map(ServiceObstacle.init) == [expected])
    }

    @Test("only the option that names a rule lifts its refusal", arguments: [blockingRule, proposingRule])
    func override(rule: String) throws {
        var policy = ReportPolicy()
        policy.overriddenRules = [rule]
        let change = Change(command: "CLUSTER BUMPEPOCH", blocked: [.topology], expected: .refused)
        let plan = repair(in: try examine(change, policy: policy))
        #expect(Outcome(plan) == (rule == Self.blockingRule ? .safe : .refused))
    }

    @Test("a password can only be the value of a credential", arguments: ["masterauth", "masteruser", "dbfilename"])
    func secret(setting: String) throws {
        let change = Change(command: "CONFIG SET \(setting) {secret:node.requirepass}", expected: .refused)
        let plan = repair(in: try examine(change, policy: ReportPolicy()))
        #expect(Outcome(plan) == (setting == "masterauth" ? .safe : .refused))
    }

    @Test(
        "a replica that can log in gets only credentials that a server accepts",
        arguments: [
            ("masteruser nobody", true), ("masterauth wrong", true), ("masterauth spare", false),
            // The other half of these credentials may follow.
            ("masteruser app", false), ("masterauth for-clients", false),
        ]
    )
    func credentials(setting: String, isRefused: Bool) throws {
        let change = Change(
            command: "CONFIG SET \(setting)",
            node: Self.replica,
            expected: isRefused ? .refused : .safe
        )
        let examination = try examine(change, policy: ReportPolicy(), customFile: "/ours.yaml")
        #expect(Outcome(repair(in: examination)) == change.expected)
        #expect(try advice(change, in: examination) == change.expected)
    }

    @Test("a master gets no password that its replica lacks", arguments: ["", "secret"])
    func firstPassword(masterauth: String) throws {
        let examination = try Examining(SampleCluster()) { sample in
            for index in sample.nodes.indices {
                sample.nodes[index].config = ConfigReply(pairs: [("masteruser", "default"), ("masterauth", masterauth)])
                sample.nodes[index].details = DetailFacts(
                    users: ACLRules.users(in: ["user default on nopass ~* &* +@all"])
                )
            }
        }.examination
        for action in [Action.set("requirepass", .text("secret")), .setUser("default", rules: .plain(">secret"))] {
            let refusal = Gate(examination).evaluate(action, on: "127.0.0.1:9001").refusal
            if case .lockout = refusal {
                #expect(masterauth.isEmpty)
            } else {
                #expect(refusal == nil && !masterauth.isEmpty)
            }
        }
    }

    @Test("a step of a custom rule names the rule's file")
    func source() throws {
        let plan = repair(in: try examine(Self.changes[0], policy: ReportPolicy(), customFile: "/ours.yaml"))
        #expect(plan.steps.map(\.customRuleFile) == ["/ours.yaml"])
    }

    @Test("the gate knows every setting that a stock rule names in a repair or in advice")
    func knownSettings() {
        let rules = StockRules.all.flatMap { rule in [rule] + rule.cases.map { rule.applying($0.name) } }
        var names = rules.flatMap(\.advice).filter { $0.kind == .set }.compactMap(\.arguments.first)
        for case .command(let command) in rules.flatMap(\.fixes) where command.run.starts(with: ["CONFIG", "SET"]) {
            names.append(command.run[2])
        }
        #expect(names.contains("repl-timeout"))
        #expect(names.filter { !$0.contains("{") && SettingPurpose(of: $0) == nil } == [])
    }

    // MARK: - Origins

    private func repair(in examination: Examination) -> RepairPlan {
        RepairPlanner.plan(examination, only: Selection(rule: Self.proposingRule))
    }

    private func requestedStep(_ change: Change) -> RepairStep {
        RepairStep(
            origin: .request(.set),
            findings: [],
            title: "",
            node: change.node,
            action: change.action,
            risk: .safe
        )
    }

    /// The plan of `rcdoctor set` or `rcdoctor drain`; for other commands, the review that every maintenance plan ends with.
    private func request(_ change: Change, in examination: Examination) throws -> RepairPlan {
        if case .failover = change.action {
            return (try? Maintenance.drain(NodeSelection(nodes: ["127.0.0.1:9001"])).plan(in: examination)) ?? .empty
        }
        guard case .set(let name, .text(let value)) = change.action, CheckedSetting(named: name) != nil else {
            return PlanReview(of: RepairPlan(steps: [requestedStep(change)]), in: examination).plan
        }
        let request = try SettingRequest(name: name, value: value)
        do {
            return try Maintenance.set(request).plan(in: examination)
        } catch {
            #expect(error.refusals.first is GateRefusal)
            return .empty
        }
    }

    /// The check of a setting's old value; for other commands, the verdict that is computed right before an undo.
    private func undo(to change: Change, in examination: Examination) -> Outcome {
        var step = requestedStep(change)
        guard step.setting != nil else {
            let verdict = Gate(examination).evaluate(change.action, on: change.node)
            step.risk = verdict.risk
            return verdict.refusal == nil ? Outcome(RepairPlan(steps: [step])) : .refused
        }
        step.undo = Undo(change.action)
        // Several words can't be compared with the running value, so the setting does not count as changed since.
        step.action = .set(step.setting ?? "", .text("another value"))
        step.origin = .rule(id: Self.proposingRule)
        var recorded = RecordedStep(step, backupSuffix: "")
        recorded.progress = .verified
        let plan = try? UndoPlanner.plan(UndoRequest(changes: [recorded]), in: examination)
        return plan.map(Outcome.init) ?? .refused
    }

    private func advice(_ change: Change, in examination: Examination) throws -> Outcome {
        var gate = AdviceGate(AdviceFacts(examination))
        let instruction = Instruction("", actions: [.init(.run, arguments: change.arguments, on: [change.node])])
        let steps = gate.render([instruction], for: nil)
        let step = try #require(steps.first)
        if step.commands.allSatisfy({ $0.hasPrefix("#") }) { return .refused }
        return step.risk == .safe ? .safe : .disruptive
    }

    // MARK: - The cluster

    private func reportPolicy(_ kind: Policy, for change: Change) throws -> ReportPolicy {
        var policy = ReportPolicy()
        switch kind {
        case .unchanged: break
        case .mute: policy.mutes = [RuleMute(rule: Self.blockingRule, reason: "known")]
        case .ignore: policy.ignoredRules = [Self.blockingRule]
        case .lowerSeverity: policy.severities = [Self.blockingRule: .notice, Self.proposingRule: .notice]
        case .baseline:
            let findings = try examine(change, policy: policy).diagnosis.findings
            policy.baseline = ("old.rcd", Set(findings.filter { $0.rule.id == Self.blockingRule }.map(\.id)))
        }
        return policy
    }

    private func examine(_ change: Change, policy: ReportPolicy, customFile: String? = nil) throws -> Examination {
        var cluster = try SampleCluster()
        for port in 9001...9006 {
            let offset = change.fault == .lagging && port == 9001 ? 9_000_000 : 14
            let history = ["master_replid:\(port % 3 + 1)", "master_repl_offset:\(offset)"]
            cluster[port].infoLines = history + ["# Memory", "used_memory:5000000", "maxmemory:209715200"]
        }
        if change.fault == .leasedBehindReplica { cluster[9004].master = cluster[9005].id }
        if change.fault == .linkDown { cluster[9004].linkStatus = "down" }
        if change.fault == .suspectedMaster { cluster[9002].failure = "fail?" }
        if change.fault == .masterShuttingDown { cluster[9002].infoLines.append("shutdown_in_milliseconds:9000") }
        var sample = LiveSample(nodes: cluster.samples, slotKeys: [])
        for index in sample.nodes.indices {
            sample.nodes[index].config = ConfigReply(
                pairs: Self.settings + [("masteruser", "sync"), ("masterauth", "for-replicas")]
            )
            sample.nodes[index].details = DetailFacts(
                users: ACLRules.users(in: [
                    "user default on nopass ~* &* +@all", "user sync on >for-replicas >spare ~* +@all",
                    "user app on >for-clients ~* +@all",
                ])
            )
        }
        let store = try FactStore()
        try sample.write(to: store)
        try Derivations.run(on: store)

        var blocker = SampleRule.rule(Self.blockingRule)
        blocker.blocks = change.blocked
        var proposal = SampleRule.rule(Self.proposingRule)
        let command = RuleCommand(
            title: "change it",
            risk: .safe,
            node: "node",
            run: change.arguments,
            undo: [],
            resolvedWithinMilliseconds: nil,
            loses: nil
        )
        proposal.fixes = [.command(command)]
        proposal.customFile = customFile
        let outcomes = [(blocker, Self.replica), (proposal, change.node)].map { rule, node in
            RuleOutcome(rule: rule, status: .fired([ResultRow(columns: ["node"], values: [.text(node.text)])]))
        }
        var examination = Examination(
            store: store,
            diagnosis: try Diagnosis(outcomes: outcomes, store: store, policy: policy),
            sample: sample,
            started: "2026-03-01T03:04:05Z",
            targets: ["127.0.0.1:9001"],
            seconds: 0.1
        )
        if change.fault == .leased || change.fault == .leasedBehindReplica { examination.leasedNodes = [Self.replica] }
        return examination
    }
}
