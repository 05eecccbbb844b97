package import ClusterModel
import Diagnosis
import Nodes
package import RuleFormat

/// One command on one node, or one slot migration, with its guards, checks and undo.
package struct RepairStep: Sendable, Hashable, Codable {
    /// The servers whose roles a SENTINEL FAILOVER exchanges while writes are paused.
    package struct Handover: Sendable, Hashable, Codable {
        package let master: NodeName
        /// The replicas that the Sentinel may promote, each with the address that the Sentinel has for it.
        package let successors: [NodeName: PeerAddress]
        /// The time allowed for catching up; a pause of down-after-milliseconds would make the master appear down.
        package let catchUpMilliseconds: Int
        /// The paths of the config files whose pending edits are put back after the failover, by server.
        package var editedFiles: [NodeName: String]?
    }

    package var rule: String
    /// IDs of the findings that the step repairs.
    package var findings: [String]
    package var title: String
    package var node: NodeName
    package var action: Action
    package var risk: Risk
    /// Actions that run right before `action`, in the same transaction.
    ///
    /// The gate evaluates only `action`, which must therefore supersede their effects on the data.
    package var first: [Action]?
    package var guards: [Condition] = []
    package var checks: [Condition] = []
    /// Timeout for the checks, milliseconds.
    package var checkWithin = 10_000
    /// How long to wait before the checks, milliseconds: for faults that return only after a while.
    package var settle: Int?
    /// How long the checks must keep passing, milliseconds: for changes that others may revert.
    package var lastsFor: Int?
    /// The finding must be resolved within this many milliseconds.
    package var resolvedWithin: Int?
    /// Nil if undo is impossible or unnecessary.
    package var undo: Action?
    /// The nodes to run the undo on, if not the node itself.
    package var undoNodes: [NodeName]?
    /// CONFIG REWRITE is undone by running it once more, after all other steps were undone.
    package var undoLast = false
    /// The stage of a password change; an undo reverts and saves one stage at a time, the highest first.
    package var stage: Int?
    package var undoGuards: [Condition] = []
    /// Whether the step runs only if the previous step was rejected.
    package var isAlternative: Bool?
    /// A description of what the step loses or disrupts, shown with the plan.
    package var loses: String?
    /// The gate's description of the datasets that the step endangers, except those that an earlier step describes.
    package var copies: String?
    /// The nodes whose data is saved before this step, except those that an earlier step saves.
    package var saves: [NodeName]?
    /// The master whose writes are paused during this step.
    package var pause: Gate.Pause?
    /// For CONFIG REWRITE and ACL SAVE: what the step may change in the file.
    package var rewrite: FileRewrite?
    /// For CLUSTER FORGET of a slot owner: the node that now claims those slots, and that a later step adds with MEET.
    package var successor: NodeName?
    /// Whether ``Recovery`` planned the step; such steps depend on their order, and run without a rescan in between.
    package var restoresNodes: Bool?
    /// For a backup of a running node: whether its data files are saved instead of its keys.
    package var savesFiles: Bool?
    /// Set if a SENTINEL FAILOVER replaces a working master.
    package var handover: Handover?

    private enum CodingKeys: String, CodingKey {
        case action = "run"
        case rule, findings, title, node, risk, first, guards, checks, checkWithin, settle, lastsFor
        case resolvedWithin = "goneWithin"
        case undo, undoNodes, undoLast, undoGuards, isAlternative, loses, copies, saves, pause, rewrite, successor
        case restoresNodes, savesFiles, handover, stage
    }

    /// The command; for anything but a single command, its description.
    package var run: [CommandWord] { action.argv }
    /// `first`, then `action`.
    package var actions: [Action] { (first ?? []) + [action] }
    package var move: SlotMove? { if case .move(let move) = action { move } else { nil } }
    package var hostOperation: HostOperation? { if case .onHost(let work) = action { work } else { nil } }

    package init(rule: String, findings: [String], title: String, node: NodeName, action: Action, risk: Risk) {
        self.rule = rule
        self.findings = findings
        self.title = title
        self.node = node
        self.action = action
        self.risk = risk
    }

    /// Creates a step that migrates slots or keys.
    ///
    /// Slots can be moved back; keys moved to their slot's owner stay there.
    package init(rule: String, findings: [String], title: String, move: SlotMove) {
        self.init(
            rule: rule,
            findings: findings,
            title: title,
            node: move.source.node,
            action: .move(move),
            risk: .disruptive
        )
        if move.kind == .slots { undo = .move(move.reversed) }
    }

    /// Whether no rescan is needed between the two steps.
    func belongsTogether(with next: RepairStep) -> Bool {
        action == .saveCopy || findings.first == next.findings.first
            || (rule == next.rule && risk == .safe && next.risk == .safe)
            || (restoresNodes == true && next.restoresNodes == true)
    }

    /// Conditions that show that the step's goal is reached, by whatever means; empty if it can't be observed.
    package var postconditions: [Condition] {
        switch action {
        case .set(let name, let value): [Condition(node, kind: .config(name: name, oneOf: [value]))]
        case .failover: [Condition(node, kind: .isClusterMaster)]
        case .promote: [Condition(node, kind: .isMaster)]
        case .sentinelFailover, .switchOver: checks
        case .addSlots, .addSlotRange, .assignSlot, .closeSlots, .setEpoch, .replicate:
            checks.filter { $0.node == node }
        default: []
        }
    }

    /// Whether the step sends CLUSTER MEET.
    package var isMeet: Bool { if case .meet = action { true } else { false } }

    /// Whether the step is undone if its checks fail.
    ///
    /// An unreachable address from MEET would keep spreading by gossip, and a wrong masterauth breaks replication.
    package var isUndoneIfCheckFails: Bool { isMeet || setting == "masterauth" }

    /// The name of the setting that the step changes.
    var setting: String? { if case .set(let name, _) = action { name } else { nil } }

    /// Whether the step is part of the plan of `--gone`.
    package var isRecovery: Bool { rule == Recovery.label }

    /// Whether an option such as `--gone` or `--drain` has requested the step, so that it has no finding.
    package var isRequested: Bool { rule.hasPrefix("--") }

    var isReplicate: Bool { if case .replicate = action { true } else { false } }

    /// Whether the step changes who owns slots, who is master, or who belongs to the cluster.
    var changesTopology: Bool {
        if case .erase = action { true } else { action.effects.contains(.roles) }
    }

    /// Whether the step removes a memory or buffer limit entirely.
    var liftsLimit: Bool {
        guard case .set(let name, .text(let value)) = action else { return false }
        let old: String? = if case .set(_, .text(let text))? = undo { text } else { nil }
        switch name {
        case "maxmemory", "maxmemory-clients", "cluster-link-sendbuf-limit":
            return Self.isZero(value) && old.map(Self.isZero) != true
        case "client-output-buffer-limit":
            return !Self.unlimited(value).subtracting(old.map(Self.unlimited) ?? []).isEmpty
        default: return false
        }
    }

    /// Whether a size is zero in any unit, such as `0mb` or `0%`.
    private static func isZero(_ size: some StringProtocol) -> Bool { Int(size.prefix(while: \.isNumber)) == 0 }

    /// Classes of clients without a hard limit: `normal 0 0 0 slave 268435456 67108864 60`.
    private static func unlimited(_ limits: String) -> Set<OutputBufferLimit.ClientClass> {
        Set(OutputBufferLimit.list(in: limits).filter { $0.hardBytes == 0 }.map(\.clientClass))
    }

    package var isForget: Bool { if case .forget = action { true } else { false } }

    /// Whether both steps run the same action on the same node, regardless of their findings.
    package func isSameWork(as other: RepairStep) -> Bool {
        node == other.node && action == other.action
    }

    /// Whether the step overwrites a setting that an earlier step changed for another reason.
    package func undoes(_ earlier: RepairStep) -> Bool {
        rule != earlier.rule && node == earlier.node && action != earlier.action && setting != nil
            && setting == earlier.setting
    }
}

extension RepairStep {
    /// A step for one finding, on one node.
    init(_ finding: Finding, on node: NodeName, title: String, action: Action, risk: Risk = .safe) {
        self.init(rule: finding.rule.id, findings: [finding.id], title: title, node: node, action: action, risk: risk)
    }

    /// A step that changes a setting, guarded by the value that it had in the scan.
    init(_ finding: Finding, on node: NodeSample, title: String, set name: String, to value: String) {
        self.init(finding, on: node.name, title: title, action: .set(name, .text(value)))
        guard let old = node.config?[name]?.text else { return }
        undo = .set(name, .text(old))
        guards = [Condition(node.name, kind: .config(name: name, oneOf: [.text(old)]))]
    }

    /// Persists a node's changed settings; undone last, once they are restored.
    static func persist(for finding: Finding, on node: NodeSample, by action: Action = .rewriteConfig) -> RepairStep {
        var step = RepairStep(finding, on: node.name, title: "persist the change", action: action)
        step.undo = action
        step.undoLast = true
        return step
    }
}

extension [RepairStep] {
    /// The same steps with further checks on the last one, whose timeout becomes one minute.
    func checked(by conditions: [Condition]) -> [RepairStep] {
        guard var last else { return [] }
        last.checks += conditions
        last.checkWithin = 60_000
        return dropLast() + [last]
    }

    /// The same steps as one batch: all run first, and their checks wait for gossip together.
    ///
    /// Each step keeps the checks on its own node, so that a resumed repair can detect whether the step has run.
    func checkedTogether() -> [RepairStep] {
        guard var last else { return [] }
        last.checks += dropLast().flatMap { step in step.checks.filter { $0.node != step.node } }
        last.checkWithin = map(\.checkWithin).max() ?? last.checkWithin
        return dropLast().map { step in
            var step = step
            step.checks.removeAll { [node = step.node] in $0.node != node }
            return step
        } + [last]
    }
}
