package import ClusterModel
package import Examination
import Gate
package import RuleFormat

/// A change that the operator has to confirm.
package struct ConfirmationRequest: Sendable, Hashable {
    package let risk: Risk
    /// The value that `--confirm` must have, which differs for each risk.
    package let word: String

    /// - Parameters:
    ///   - target: the first address of the cluster; nil for config files.
    ///   - endangeredNodes: the nodes that may lose data.
    package init(risk: Risk, target: String?, endangeredNodes: Set<NodeName>) {
        self.risk = risk
        word =
            switch risk {
            case .safe, .manual: ConfirmationPolicy.plainWord
            case .disruptive: target ?? ConfirmationPolicy.plainWord
            case .destructive: endangeredNodes.sorted().joined(separator: ",")
            }
    }

    package init(for steps: [RepairStep], target: String?) {
        let destructive = steps.filter { $0.risk == .destructive }
        self.init(risk: steps.map(\.risk).max() ?? .safe, target: target, endangeredNodes: Set(destructive.map(\.node)))
    }
}

/// Decides which changes the operator's options confirm, and which need a prompt.
///
/// At a prompt, safe and disruptive steps are confirmed with `yes`. Destructive steps need `--allow destructive`, and
/// are confirmed with the addresses of their nodes. `--yes` never covers destructive steps.
package struct ConfirmationPolicy: Sendable {
    package enum Decision: Sendable, Hashable {
        case confirmed
        /// The operator has to type `yes`.
        case needsYes
        /// The operator has to type the addresses of the nodes that may lose data.
        case needsAddresses(String)
        case destructiveNotAllowed(word: String)
        /// The plan is not the one that the script expected.
        case wrongWord(given: String, required: String)
    }

    /// The answer that confirms a change that loses no data.
    package static let plainWord = "yes"
    /// The answer that permits the rewrite of unread files, which `--yes` and `--confirm` do not.
    package static let rewriteWord = "rewrite"

    /// `--yes`.
    package let assumesYes: Bool
    /// `--allow destructive`.
    package let allowsDestructive: Bool
    /// `--confirm`.
    private let givenWord: String?

    package init(assumesYes: Bool, allowsDestructive: Bool = false, givenWord: String? = nil) {
        self.assumesYes = assumesYes
        self.allowsDestructive = allowsDestructive
        self.givenWord = givenWord
    }

    /// Whether an option answers the prompt, so that nobody may read the plan before it runs.
    package var skipsPrompt: Bool { assumesYes || givenWord != nil }

    /// The decision on an undo, or on an edit of files that endangers no data.
    package var routineDecision: Decision { assumesYes || givenWord == Self.plainWord ? .confirmed : .needsYes }

    /// The decision on a change of running servers.
    package func decision(on request: ConfirmationRequest) -> Decision {
        if forbids(request.risk) { return .destructiveNotAllowed(word: request.word) }
        if let givenWord {
            return givenWord == request.word ? .confirmed : .wrongWord(given: givenWord, required: request.word)
        }
        return request.risk == .destructive ? .needsAddresses(request.word) : routineDecision
    }

    /// The decision on a plan for the config files of stopped servers.
    package func decision(onEditsOf plan: RepairPlan) -> Decision {
        plan.risk == .destructive ? decision(on: ConfirmationRequest(for: plan.steps, target: nil)) : routineDecision
    }

    /// Whether no answer can confirm a change of this risk.
    package func forbids(_ risk: Risk) -> Bool { risk == .destructive && !allowsDestructive }

    /// The steps that can run although others are forbidden; nil if the plan runs or is refused as a unit.
    package func permittedPart(of plan: RepairPlan, scope: RepairScope, in examination: Examination) -> RepairPlan? {
        // `--confirm` refers to the complete plan.
        guard forbids(plan.risk), givenWord == nil, scope != .exactPlan else { return nil }
        let rest = plan.withoutDestructive(examination)
        return rest.steps.isEmpty ? nil : rest
    }

    /// The first steps of a plan, if they are backups that run before the prompt.
    ///
    /// A backup changes nothing, and a pending sync would not wait for the operator.
    package func urgentBackups(of plan: RepairPlan, scope: RepairScope, in examination: Examination) -> RepairPlan? {
        guard !assumesYes, scope != .exactPlan, examination.needsUrgentBackup else { return nil }
        var backups = plan
        backups.steps = Array(plan.steps.prefix { $0.action == .saveCopy })
        return backups.steps.isEmpty ? nil : backups
    }

    /// The part of a scope that may run without another prompt.
    package func unattendedPart(of scope: RepairScope) -> RepairScope { assumesYes ? scope : .exactPlan }
}
