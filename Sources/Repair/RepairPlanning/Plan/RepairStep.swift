import ClusterModel
import Diagnosis
import Nodes
package import RuleFormat

/// One command on one node, or one slot migration, with its guards, checks and undo.
package struct RepairStep: Sendable, Hashable, Codable {
    package var rule: String
    /// Ids of the findings that it repairs.
    package var findings: [String]
    package var title: String
    package var node: String
    package var action: Action
    package var risk: Risk
    /// Actions that run right before it, in one transaction with it.
    package var first: [Action]?
    package var guards: [Condition] = []
    package var checks: [Condition] = []
    /// Timeout for the checks, milliseconds.
    package var checkWithin = 10_000
    /// How long to wait before the checks, milliseconds: for faults that return only after a while.
    package var settle: Int?
    /// How long the checks must keep passing, milliseconds: for changes that others may revert.
    package var lastsFor: Int?
    /// The finding must be gone within this many milliseconds.
    package var goneWithin: Int?
    /// Nil if undo is impossible or unnecessary.
    package var undo: Action?
    /// The nodes to run the undo on, if not the node itself.
    package var undoNodes: [String]?
    /// CONFIG REWRITE is undone by running it once more, after all other steps were undone.
    package var undoLast = false
    package var undoGuards: [Condition] = []
    /// Done only if the step before it was refused.
    package var isAlternative: Bool?
    /// What is lost, if anything is.
    package var loses: String?
    /// The gate's account of the copies that it endangers.
    package var copies: String?

    private enum CodingKeys: String, CodingKey {
        case action = "run"
        case rule, findings, title, node, risk, first, guards, checks, checkWithin, settle, lastsFor, goneWithin
        case undo, undoNodes, undoLast, undoGuards, isAlternative, loses, copies
    }

    /// The command; for anything but a single command, its description.
    package var run: [CommandWord] { action.words }
    package var move: SlotMove? { if case .move(let move) = action { move } else { nil } }
    package var machine: MachineWork? { if case .machine(let work) = action { work } else { nil } }

    package init(rule: String, findings: [String], title: String, node: String, action: Action, risk: Risk) {
        self.rule = rule
        self.findings = findings
        self.title = title
        self.node = node
        self.action = action
        self.risk = risk
    }

    /// A move of slots or keys.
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
        findings.first == next.findings.first || (rule == next.rule && risk == .safe && next.risk == .safe)
    }

    /// A MEET that produces no link is undone: the address would keep spreading.
    package var introduces: Bool { if case .meet = action { true } else { false } }

    /// A password change that doesn't work is also undone.
    package var isUndoneUnlessProved: Bool { introduces || setting == "masterauth" }

    /// The name of the setting that it changes.
    var setting: String? { if case .set(let name, _) = action { name } else { nil } }

    var replicates: Bool { if case .replicate = action { true } else { false } }

    /// Whether it decides who owns slots, who is master, or who belongs to the cluster.
    var decidesTopology: Bool {
        if case .erase = action { true } else { action.effects.contains(.roles) }
    }

    /// Whether it removes a memory or buffer limit entirely.
    var liftsLimit: Bool {
        guard case .set(let name, .text(let value)) = action else { return false }
        let old: String? = if case .set(_, .text(let text))? = undo { text } else { nil }
        switch name {
        case "maxmemory", "maxmemory-clients":
            return value == "0" && old != "0"
        case "client-output-buffer-limit":
            return !Self.unlimited(value).subtracting(old.map(Self.unlimited) ?? []).isEmpty
        default: return false
        }
    }

    /// Classes of clients without a hard limit: `normal 0 0 0 slave 268435456 67108864 60`.
    private static func unlimited(_ limits: String) -> Set<Substring> {
        let words = limits.split(separator: " ")
        return Set(stride(from: 0, to: words.count - 1, by: 4).filter { words[$0 + 1] == "0" }.map { words[$0] })
    }

    /// Closes an open slot, under guards.
    package var closesSlot: Bool {
        if case .closeSlot = action { !guards.isEmpty } else { false }
    }

    /// The same work on the same node, whatever the reasons for it.
    package func isSameWork(as other: RepairStep) -> Bool {
        node == other.node && action == other.action
    }

    /// Whether it changes a setting again that was set for another reason.
    package func undoes(_ earlier: RepairStep) -> Bool {
        rule != earlier.rule && node == earlier.node && action != earlier.action && setting != nil
            && setting == earlier.setting
    }
}

extension RepairStep {
    /// A step for one finding, on one node.
    init(_ finding: Finding, on node: String, _ title: String, _ action: Action, risk: Risk = .safe) {
        self.init(rule: finding.rule.id, findings: [finding.id], title: title, node: node, action: action, risk: risk)
    }

    /// Changes a setting from the value that it had in the scan, and from no other.
    init(_ finding: Finding, on node: NodeSample, _ title: String, set name: String, to value: String) {
        self.init(finding, on: node.name, title, .set(name, .text(value)))
        guard let old = node.config?[name]?.text else { return }
        undo = .set(name, .text(old))
        guards = [Condition(node.name, .config(name: name, oneOf: [.text(old)]))]
    }

    /// Persists a node's changed settings; undone last, once they are restored.
    static func keep(_ finding: Finding, on node: NodeSample, by action: Action = .rewriteConfig) -> RepairStep {
        var step = RepairStep(finding, on: node.name, "persist the change", action)
        step.undo = action
        step.undoLast = true
        return step
    }
}

extension [RepairStep] {
    /// Merges moves between the same two nodes into one step, even if they are for different findings and not adjacent.
    ///
    /// An interrupted reshard leaves scattered slots, each a finding, and the cluster is rescanned after every finding.
    func joiningMoves() -> [RepairStep] {
        var result: [RepairStep] = []
        for step in self {
            let first = result.lastIndex { $0.move == nil }.map { $0 + 1 } ?? 0
            let joined = result.indices[first...].lazy.compactMap { place in
                result[place].joined(with: step).map { (place, $0) }
            }.first
            if let (place, joined) = joined {
                result[place] = joined
            } else {
                result.append(step)
            }
        }
        return result
    }
}

extension [RepairStep] {
    /// Merges a node's slot claims into one command, though each range is a separate finding: the cluster serves nobody
    /// until the last of them has an owner.
    func joiningClaims() -> [RepairStep] {
        var result: [RepairStep] = []
        for step in self {
            if case .addSlots = step.action, let place = result.firstIndex(where: { $0.isLike(step) }) {
                result[place].claim(step)
            } else {
                result.append(step)
            }
        }
        return result
    }
}

extension RepairStep {
    fileprivate func isLike(_ other: RepairStep) -> Bool {
        guard case .addSlots = action else { return false }
        return node == other.node && rule == other.rule && risk == other.risk && undoNodes == other.undoNodes
    }

    fileprivate mutating func claim(_ other: RepairStep) {
        guard case .addSlots(let own) = action, case .addSlots(let more) = other.action else { return }
        findings += other.findings.filter { !findings.contains($0) }
        action = .addSlots(own.union(more))
        undo = .deleteSlots(own.union(more))
        for guardian in other.guards { Self.add(guardian, to: &guards) }
        for check in other.checks { Self.add(check, to: &checks) }
    }
}

extension RepairStep {
    /// nil if the two can't be merged.
    fileprivate func joined(with other: RepairStep) -> RepairStep? {
        guard var move, let more = other.move, rule == other.rule, title == other.title, risk == other.risk,
            findings.first != other.findings.first, guards.isEmpty, other.guards.isEmpty,
            (move.kind, move.source, move.target) == (more.kind, more.source, more.target), move.others == more.others,
            move.slots.count + more.slots.count <= ShareSlots.stepSize
        else { return nil }
        move.slots.formUnion(more.slots)
        var step = RepairStep(rule: rule, findings: findings + other.findings, title: title, move: move)
        step.checks = checks
        for check in other.checks { Self.add(check, to: &step.checks) }
        step.checkWithin = Swift.max(checkWithin, other.checkWithin)
        step.goneWithin = [goneWithin, other.goneWithin].compactMap { $0 }.max()
        return step
    }

    /// Adds a condition; slots that a view must assign to the same owner are checked together.
    private static func add(_ condition: Condition, to list: inout [Condition]) {
        if case .slotsBelong(let more, let owner) = condition.kind {
            for (index, own) in list.enumerated() where own.node == condition.node {
                guard case .slotsBelong(var slots, owner) = own.kind else { continue }
                slots.formUnion(more)
                list[index].kind = .slotsBelong(slots, to: owner)
                return
            }
        }
        if !list.contains(condition) { list.append(condition) }
    }
}
