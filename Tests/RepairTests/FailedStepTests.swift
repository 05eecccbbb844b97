import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Foundation
import RuleFormat
import Rules
import SampleCluster
import Testing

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
        let base = try Examining(cluster, states: [9002: .timedOut]).examination
        var rule = SampleRule.rule("a/cause", severity: .error, key: ["node"], message: "something")
        rule.breaks = functions
        let row = ResultRow(columns: ["node"], values: [.text(Self.replica)])
        let outcomes = functions.isEmpty ? [] : [RuleOutcome(rule: rule, status: .fired([row]))]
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

    @Test("a failure is remembered for an hour, or until the step succeeds")
    func journal() async throws {
        let now = try examination()
        let failure = now.failure(of: try promotion(), reason: "NOPERM")
        try await SimulatedRepair.with(SampleCluster(), plan: RepairPlan()) { repair in
            let journal = repair.journal
            try journal.record(failure)
            #expect(Journal.failedSteps(in: [journal], for: now) == [failure])
            #expect(Journal.failedSteps(in: [journal], for: now, now: .now + 7200).isEmpty)

            var success = journal.entry(.verified)
            success.node = failure.node
            success.run = failure.command
            try journal.append(success)
            #expect(Journal.failedSteps(in: [journal], for: now).isEmpty)
        }
    }
}
