package import ClusterModel
import Deployment
import Diagnosis
package import Gate
package import RuleFormat

/// One command on one node, or one slot migration, with its guards, checks and undo.
package struct RepairStep: Sendable, Hashable {
    package var origin: StepOrigin
    /// The IDs of the findings that the step repairs; the steps of a request share its label instead.
    package var findings: [String]
    package var title: String
    package var node: NodeName
    package var action: Action
    package var risk: Risk
    /// Actions that run right before `action`, in the same transaction.
    ///
    /// The gate evaluates only `action`, which must therefore supersede their effects on the data.
    package var precedingActions: [Action] = []
    package var parameters = Parameters()
    /// The conditions that must hold right before the step.
    package var guards: [Condition] = []
    package var verification = Verification()
    /// Nil if undo is impossible or unnecessary.
    package var undo: Undo?
    package var ordering = Ordering()
    package var impact = Impact()
    /// The file of the custom rule that the step comes from.
    package var customRuleFile: String?

    /// The command; for anything but a single command, its description.
    package var command: [CommandWord] { action.argv }
    /// All actions, in the order in which they run.
    package var actions: [Action] { precedingActions + [action] }
    var precedingSettings: [Action] { precedingActions.filter { if case .set = $0 { true } else { false } } }
    package var move: SlotMove? { if case .move(let move) = action { move } else { nil } }
    package var hostOperation: HostOperation? { if case .onHost(let work) = action { work } else { nil } }

    package init(origin: StepOrigin, findings: [String], title: String, node: NodeName, action: Action, risk: Risk) {
        self.origin = origin
        self.findings = findings
        self.title = title
        self.node = node
        self.action = action
        self.risk = risk
    }

    /// Creates a step that migrates slots or keys.
    ///
    /// Slots can be moved back; keys moved to their slot's owner stay there.
    package init(origin: StepOrigin, findings: [String], title: String, move: SlotMove) {
        self.init(
            origin: origin,
            findings: findings,
            title: title,
            node: move.source.node,
            action: .move(move),
            risk: .disruptive
        )
        if move.kind == .slots { undo = Undo(.move(move.reversed)) }
    }

    /// Whether no rescan is needed between the two steps.
    func belongsTogether(with next: RepairStep) -> Bool {
        action == .saveCopy || findings.first == next.findings.first
            || (origin == next.origin && risk == .safe && next.risk == .safe)
            || (ordering.isPartOfRecovery && next.ordering.isPartOfRecovery)
    }

    /// Whether the step must not run if the gate refuses another one, or this step itself.
    func isDropped(with refused: RepairStep) -> Bool {
        if refused.ordering.isDispensable { return ordering.isDispensable && node == refused.node }
        return self == refused || findings.contains(where: refused.findings.contains)
    }

    /// Conditions that show that the step's goal is reached, by whatever means; empty if it can't be observed.
    package var postconditions: [Condition] {
        switch action {
        case .set(let name, let value): [Condition(node, kind: .config(name: name, oneOf: [value]))]
        case .failover: [Condition(node, kind: .isClusterMaster)]
        case .promote: [Condition(node, kind: .isMaster)]
        case .sentinelFailover, .switchOver: verification.checks
        case .addSlots, .addSlotRange, .assignSlot, .closeSlots, .setEpoch, .replicate:
            verification.checks.filter { $0.node == node }
        default: []
        }
    }

    /// Whether the step replaces a working master with one of its replicas.
    package var isHandover: Bool {
        if case .switchOver = action { return true }
        return action == .failover(.coordinated) || parameters.handover != nil
    }

    /// Whether a restart would lose writes or lock members out, if the step ran and the files kept their old contents.
    ///
    /// A promotion in an outage has that risk too, but the outage is worse.
    package var isUnsafeUnlessSaved: Bool {
        if parameters.handover != nil || ordering.passwordStage != nil || origin == .request(.persist) { return true }
        if case .switchOver = action { return origin.isRequest }
        // The next start would load a file that the server no longer updates.
        return [.set("appendonly", .text("no")), .set("save", .text(""))].contains(action)
    }

    /// Whether the step sends CLUSTER MEET.
    package var isMeet: Bool { if case .meet = action { true } else { false } }

    /// Whether the step is undone if its checks fail.
    ///
    /// An unreachable address from MEET would keep spreading by gossip, and a wrong masterauth breaks replication. A
    /// value that a server has altered is not what the operator has asked for, and would differ from the other servers.
    package var isUndoneIfCheckFails: Bool {
        isMeet || setting == "masterauth" || origin == .request(.set) && setting != nil && setting != "appendonly"
    }

    /// The name of the setting that the step changes.
    package var setting: String? { if case .set(let name, _) = action { name } else { nil } }

    var isSentinelSetting: Bool { if case .sentinelSet = action { true } else { false } }

    var isReplicate: Bool { if case .replicate = action { true } else { false } }

    package var isForget: Bool { if case .forget = action { true } else { false } }

    /// Whether both steps run the same action on the same node, regardless of their findings.
    package func isSameWork(as other: RepairStep) -> Bool {
        node == other.node && action == other.action
    }

    /// Whether the step overwrites a setting that an earlier step changed for another reason.
    package func undoes(_ earlier: RepairStep) -> Bool {
        origin != earlier.origin && node == earlier.node && action != earlier.action && setting != nil
            && setting == earlier.setting
    }
}

extension RepairStep {
    /// A step for one finding, on one node.
    init(_ finding: Finding, on node: NodeName, title: String, action: Action, risk: Risk = .safe) {
        self.init(
            origin: .rule(id: finding.rule.id),
            findings: [finding.id],
            title: title,
            node: node,
            action: action,
            risk: risk
        )
    }

    /// A step of a request, which has no finding.
    init(request origin: StepOrigin, on node: NodeName, title: String, action: Action) {
        self.init(origin: origin, findings: [origin.label], title: title, node: node, action: action, risk: .safe)
    }

    /// A step that changes a setting, guarded by the value that it had in the scan.
    init(_ finding: Finding, on node: Server, title: String, set name: String, to value: String) {
        self.init(finding, on: node.name, title: title, action: .set(name, .text(value)))
        guard let old = node[name] else { return }
        undo = Undo(.set(name, .text(old)))
        guards = [Condition(node.name, kind: .config(name: name, oneOf: [.text(old)]))]
    }

    /// Persists a node's changed settings; undone last, once they are restored.
    static func persist(for finding: Finding, on node: Server, by action: Action = .rewriteConfig) -> RepairStep {
        var step = RepairStep(finding, on: node.name, title: "persist the change", action: action)
        step.undo = Undo(action, runsLast: true)
        return step
    }
}

extension [RepairStep] {
    /// The same steps, marked so that their refusal does not prevent the end of an outage.
    var dispensable: [RepairStep] {
        map { step in
            var step = step
            step.ordering.isDispensable = true
            return step
        }
    }

    /// The same steps with further checks on the last one, whose timeout becomes one minute.
    func checked(by conditions: [Condition]) -> [RepairStep] {
        guard var last else { return [] }
        last.verification.checks += conditions
        last.verification.timeout = .seconds(60)
        return dropLast() + [last]
    }

    /// The same steps as one batch: all run first, and their checks wait for gossip together.
    ///
    /// Each step keeps the checks on its own node, so that a failure is reported at the step that caused it.
    func checkedTogether() -> [RepairStep] {
        guard var last else { return [] }
        last.verification.checks += dropLast().flatMap { step in
            step.verification.checks.filter { $0.node != step.node }
        }
        last.verification.timeout = map(\.verification.timeout).max() ?? last.verification.timeout
        return dropLast().map { step in
            var step = step
            step.verification.checks.removeAll { [node = step.node] in $0.node != node }
            return step
        } + [last]
    }
}
