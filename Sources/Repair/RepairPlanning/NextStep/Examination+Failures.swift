import ClusterModel
import Derivations
package import Diagnosis
package import Examination
import Facts
import Foundation
import Localization
import RuleFormat
import Rules

/// Keeps a failed step from being recommended again while its cause remains.
///
/// The step stays in the plan, so that the operator can repeat it: a cause is inferred, and may be wrong or unknown.
extension Examination {
    /// The record of a step that has just failed, with the finding of this examination that explains the failure.
    package func failure(of step: RepairStep, reason: String) -> FailedStep {
        let needs = step.needs(in: self)
        let isNodeDown = step.hostOperation == nil && member(step.node) == nil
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

    fileprivate func needs(in examination: Examination) -> [Need] {
        let peers = [action.address.map { NodeName($0.endpoint) }, move?.target.node].compactMap(\.self)
        let parties = [node] + peers
        let stopped = impact.backedUpNodes.filter { examination.member($0) == nil }
        let functions: [String] =
            switch action {
            case .onHost: ["startup", "disk"]
            case .rewriteConfig, .saveUsers, .saveNodesConf: ["disk"]
            case .failover(.coordinated): ["bus", "replication"]
            case .failover, .meet, .forget: ["bus"]
            case .move: ["migration", "memory", "disk"]
            case .replicaOf, .replicate, .switchOver: ["replication_login", "full_sync", "disk"]
            case .sentinelFailover: ["sentinel_failover"]
            default: []
            }
        return [
            Need(functions: ["disk"], nodes: stopped),
            Need(functions: functions + ["process", "responses"], nodes: parties),
            Need(functions: ["connections"], nodes: parties + verification.checks.map(\.node)),
        ]
    }
}
