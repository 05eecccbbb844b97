import ClusterModel
import Deployment
package import Diagnosis
package import Examination
import Foundation
import Gate
import Localization
import RuleFormat

/// Keeps a failed or ineffective step from being recommended again while its cause remains.
///
/// A step that has failed stays in the plan, so that the operator can repeat it: a cause is inferred, and may be wrong or unknown.
extension Examination {
    /// The record of a step that has just failed, with the finding of this examination that explains the failure.
    package func failure(of step: RepairStep, reason: String) -> FailedStep {
        let needs = step.needs(in: self)
        let isNodeDown = step.hostOperation == nil && deployment.running(step.node) == nil
        let cause = diagnosis.problems.flatMap { $0.findings + $0.consequences }.first { finding in
            guard finding.ownSeverity >= .error, !step.findings.contains(finding.id), !isPastExit(finding) else {
                return false
            }
            if isNodeDown, finding.nodes.first == step.node { return true }
            return needs.contains { need in
                finding.nodes.contains(where: need.nodes.contains)
                    && finding.rule.breaks.contains(where: need.functions.contains)
            }
        }
        return FailedStep(
            node: step.node,
            command: step.command.shown,
            guards: step.encodedGuards,
            reason: reason,
            wasDestructive: step.risk == .destructive,
            cause: cause?.id
        )
    }

    /// The records of the steps that have succeeded, but that the plan needs again for the same findings.
    package func ineffectiveSteps(among completed: [RepairStep]) -> [FailedStep] {
        let remaining = Set(diagnosis.unmutedFindings.map(\.id))
        let suspects = completed.filter { $0.action != .saveCopy && !remaining.isDisjoint(with: $0.findings) }
        guard !suspects.isEmpty else { return [] }
        let repeated = RepairPlanner.plan(self).steps.filter { step in
            suspects.contains { $0.isSameWork(as: step) && $0.findings.first == step.findings.first }
        }
        let reason = language.localized("The server accepted the command, but the problem has remained or returned.")
        return repeated.map { failure(of: $0, reason: reason) }
    }

    /// The finding that explains a failure; nil if it is resolved, or if there was none.
    package func cause(of failure: FailedStep) -> Finding? {
        diagnosis.unmutedFindings.first { $0.id == failure.cause }
    }

    /// The next step right after a failure, which must be among `failedSteps`.
    package func nextStep(after failure: FailedStep) -> NextStep {
        RepairPlanner.plan(self).next ?? manualStep(after: failure)
    }

    /// The first failure that a plan would repeat.
    func failure(repeatedBy plan: RepairPlan) -> FailedStep? {
        for step in plan.steps {
            let failure = failedSteps.first {
                $0.node == step.node && $0.command == step.command.shown && $0.guards == step.encodedGuards
            }
            guard let failure else { continue }
            // The step may have been refused only because its risk had not been confirmed.
            let needsNewConsent = step.risk == .destructive && !failure.wasDestructive
            let remains = failure.cause == nil ? !needsNewConsent : cause(of: failure) != nil
            if remains { return failure }
        }
        return nil
    }

    /// What a person must do before a failed step can succeed.
    func manualStep(after failure: FailedStep) -> NextStep {
        let command = failure.command.split(separator: " ").prefix(6).joined(separator: " ")
        let summary = language.localized("The step \(command) failed on \(failure.node).")
        guard let cause = cause(of: failure) else {
            let request = language.localized("Resolve the following error before you try again:")
            return NextStep(language.sentences([summary, request]) + "\n" + failure.reason)
        }
        let origin = language.localized("The probable cause is \(cause.rule.id) (\(cause.severity.rawValue)).")
        var step = manualStep(for: cause)
        step.text = language.sentences([summary, origin, step.text])
        return step
    }
}

extension RepairPlan {
    /// Replaces the repairs that would fail, because of a cause that only a person can remove, with advice.
    mutating func postponeDefeatedRepairs(in examination: Examination) {
        let diagnosis = examination.diagnosis
        let repaired = Set(steps.flatMap(\.findings))
        let causes = diagnosis.unmutedFindings.filter { $0.isStandingCause && !repaired.contains($0.id) }
        guard !causes.isEmpty else { return }
        for finding in diagnosis.unmutedFindings where repaired.contains(finding.id) {
            let own = steps.filter { $0.findings.contains(finding.id) }
            let root = diagnosis.rootCause(of: finding)
            let obstacle = causes.first { cause in
                own.contains { $0.isDefeated(by: cause, isItsRootCause: cause.id == root.id) }
            }
            guard let obstacle else { continue }
            steps.removeAll { $0.findings.contains(finding.id) }
            let message = examination.language.localized(
                "This repair can't succeed until the problem \(obstacle.rule.id) is resolved."
            )
            advise(finding, message: message)
        }
    }
}

extension RepairStep {
    /// Functions of rules/dependencies.yaml that must work on some nodes.
    fileprivate struct Need {
        let functions: [String]
        let nodes: [NodeName]
    }

    /// The guards as JSON, which can be compared with those of an earlier run whatever their descriptions say.
    fileprivate var encodedGuards: [String] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        return guards.compactMap { try? String(decoding: encoder.encode($0), as: UTF8.self) }
    }

    /// The node of the step, and the nodes that the step makes it connect to.
    private var parties: [NodeName] {
        [node] + [action.address.map { NodeName($0.endpoint) }, move?.target.node].compactMap(\.self)
    }

    /// The functions that connect the parties, without which the step can't have its effect.
    private var requiredLinks: [String] {
        switch action {
        case .failover(.coordinated): ["bus", "replication"]
        case .failover, .meet, .forget, .reset, .addSlots, .addSlotRange, .deleteSlots, .flushSlots: ["bus"]
        case .move: ["migration"]
        case .replicaOf, .replicate, .switchOver: ["replication_login", "full_sync"]
        case .sentinelFailover: ["sentinel_failover"]
        default: []
        }
    }

    /// The resources that the step uses; whether it needs more than is left shows only when the step runs.
    private var usedResources: [String] {
        switch action {
        case .onHost: ["startup", "disk"]
        case .rewriteConfig, .saveUsers, .saveNodesConf, .replicaOf, .replicate, .switchOver: ["disk"]
        case .move: ["memory", "disk"]
        default: []
        }
    }

    /// - Parameter isItsRootCause: whether the finding that the step repairs is a consequence of the cause.
    fileprivate func isDefeated(by cause: Finding, isItsRootCause: Bool) -> Bool {
        // A demotion stops a server from accepting writes, even if its sync fails.
        if case .replicaOf = action { return false }
        guard cause.rule.breaks.contains(where: requiredLinks.contains) else { return false }
        let concernsParty = cause.nodes.first.map(parties.contains) == true
        // A failover is the way to serve clients despite a fault of the master.
        if case .failover = action { return concernsParty }
        return concernsParty || isItsRootCause
    }

    fileprivate func needs(in examination: Examination) -> [Need] {
        let stopped = impact.backedUpNodes.filter { examination.deployment.running($0) == nil }
        return [
            Need(functions: ["disk"], nodes: stopped),
            Need(functions: requiredLinks + usedResources + ["process", "responses"], nodes: parties),
            Need(functions: ["connections"], nodes: parties + verification.checks.map(\.node)),
        ]
    }
}
