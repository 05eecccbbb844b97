import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Foundation
import RuleFormat
import Rules
import SampleCluster
import Samples
import Testing

@testable import Gate
@testable import Nodes
@testable import RepairExecution
@testable import RepairPlanning

@Suite struct FailedStepTests {
    private static let replica = "127.0.0.1:9005"
    private static let master = "127.0.0.1:9002"

    /// A cluster with an unreachable master, and an error about one node.
    private func examination(breaking functions: [String] = []) throws -> Examination {
        var cluster = try SampleCluster()
        cluster[9002].answers = false
        cluster[9002].failure = "fail"
        var rule = SampleRule.rule("a/cause", severity: .error, key: ["node"], message: "something")
        rule.breaks = functions
        let base = try Examining(cluster, states: [9002: .timedOut]).examination
        return try examination(withFindings: functions.isEmpty ? [] : [rule], in: base)
    }

    /// A cluster, by default a healthy one, in which each rule has a finding about the replica.
    private func examination(withFindings rules: [Rule], in base: Examination? = nil) throws -> Examination {
        let base = try base ?? Examining(SampleCluster()).examination
        let row = ResultRow(columns: ["node"], values: [.text(Self.replica)])
        let outcomes = rules.map { RuleOutcome(rule: $0, status: .fired([row])) }
        return Examination(
            store: base.store,
            diagnosis: try Diagnosis(outcomes: outcomes, store: base.store),
            sample: base.sample,
            started: base.started,
            targets: base.targets,
            seconds: 0
        )
    }

    private func promotion() throws -> RepairStep {
        try #require(try LostNodes.plan(lost: [Self.master], in: examination()).steps.first)
    }

    @Test("a failed step is recommended again only once the finding that caused the failure is resolved")
    func knownCause() throws {
        var blocked = try examination(breaking: ["bus"])
        blocked.failedSteps = [blocked.failure(of: try promotion(), reason: "timed out")]
        let next = try #require(RepairPlanner.plan(blocked).next)
        #expect(next.command == nil)
        #expect(next.text.contains("a/cause (error)"))

        var resolved = try examination()
        resolved.failedSteps = blocked.failedSteps
        #expect(RepairPlanner.plan(resolved).next?.command?.contains("--gone") == true)
    }

    @Test("a failure that no finding explains is quoted, and the operator can still repeat the step")
    func unknownCause() throws {
        var now = try examination(breaking: ["balance"])
        now.failedSteps = [now.failure(of: try promotion(), reason: "NOPERM")]
        let next = try #require(RepairPlanner.plan(now).next)
        #expect(next.command == nil)
        #expect(next.text.hasSuffix("NOPERM"))
        #expect(try LostNodes.plan(lost: [Self.master], in: now).steps.first?.action == .failover(.force))
    }

    @Test("a step that has succeeded is not recommended again if its finding still needs the same step")
    func ineffectiveStep() throws {
        var now = try examination(withFindings: [repairable(by: ["CONFIG", "SET", "maxmemory-samples", "5"])])
        let plan = RepairPlanner.plan(now)
        #expect(plan.next?.command != nil)

        now.failedSteps = now.ineffectiveSteps(among: plan.steps)
        let next = try #require(RepairPlanner.plan(now).next)
        #expect(next.command == nil)
        #expect(next.text.contains("the problem has remained or returned"))
    }

    @Test("a step that a cause would defeat is planned only if it is selected", arguments: ["bus", "balance"])
    func defeatedStep(brokenFunction: String) throws {
        var cause = SampleRule.rule("a/cause", severity: .error, key: ["node"], message: "something")
        cause.breaks = [brokenFunction]
        let ghost = String(repeating: "ab", count: 20)
        let now = try examination(withFindings: [cause, repairable(by: ["CLUSTER", "FORGET", ghost])])
        let plan = RepairPlanner.plan(now)
        #expect(plan.steps.isEmpty == (brokenFunction == "bus"))
        #expect(plan.next?.text.hasPrefix("Manually fix") == (brokenFunction == "bus"))
        #expect(RepairPlanner.plan(now, only: Selection(rule: "a/repairable")).steps.count == 1)
    }

    private func repairable(by command: [String]) -> Rule {
        var rule = SampleRule.rule("a/repairable", severity: .error, key: ["node"], message: "something else")
        let fix = RuleCommand(
            title: "repair",
            risk: .safe,
            node: "node",
            run: command,
            undo: [],
            resolvedWithinMilliseconds: nil,
            loses: nil
        )
        rule.fixes = [.command(fix)]
        rule.fixKind = .repair
        return rule
    }

    @Test("a failure is remembered for an hour, or until a restore or the success of the step")
    func journal() async throws {
        let now = try examination()
        let failure = now.failure(of: try promotion(), reason: "NOPERM")
        try await SimulatedRepair.with(SampleCluster(), plan: RepairPlan()) { repair in
            let journal = repair.journal
            try journal.record(failure)
            #expect(Journal.failedSteps(in: [journal], for: now) == [failure])
            #expect(Journal.failedSteps(in: [journal], for: now, now: .now + 7200).isEmpty)

            let directory = URL(filePath: journal.path).deletingLastPathComponent()
            let restore = try Journal(in: directory, targets: [], request: Journal.restoreRequest, tool: "test")
            #expect(Journal.failedSteps(in: [restore, journal], for: now).isEmpty)
            #expect(Journal.failedSteps(in: [journal, restore], for: now) == [failure])

            var success = journal.entry(.verified)
            success.node = failure.node
            success.run = failure.command
            try journal.append(success)
            #expect(Journal.failedSteps(in: [journal], for: now).isEmpty)
        }
    }
}
