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
    /// The command; for a move, its description.
    package var run: [CommandWord]
    package var risk: Risk
    /// Commands that run right before it, in one transaction with it.
    package var first: [[CommandWord]]?
    /// Slots or keys to be moved, in place of a command.
    package var move: SlotMove?
    /// What is done on the node's machine, in place of a command.
    package var machine: MachineWork?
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
    /// Empty if undo is impossible or unnecessary.
    package var undo: [CommandWord] = []
    package var undoMove: SlotMove?
    /// The nodes to run the undo on, if not the node itself.
    package var undoNodes: [String]?
    /// CONFIG REWRITE is undone by running it once more, after all other steps were undone.
    package var undoLast = false
    package var undoGuards: [Condition] = []
    /// Done only if the step before it was refused.
    package var isAlternative: Bool?
    /// Nothing is broken without it, so it is run only if its finding was selected.
    package var isOptional: Bool?
    /// What is lost, if anything is.
    package var loses: String?
    /// The gate's account of the copies that it endangers.
    package var copies: String?

    /// What it does; `run`, `move` and `machine` are how plans and journals write that down.
    package var action: Action {
        get { move.map(Action.move) ?? machine.map(Action.machine) ?? Action(run) }
        set {
            run = newValue.words
            move = if case .move(let move) = newValue { move } else { nil }
            machine = if case .machine(let work) = newValue { work } else { nil }
        }
    }

    package init(
        rule: String,
        findings: [String],
        title: String,
        node: String,
        run: [CommandWord],
        risk: Risk
    ) {
        self.rule = rule
        self.findings = findings
        self.title = title
        self.node = node
        self.run = run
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
            run: move.words,
            risk: .disruptive
        )
        self.move = move
        guard move.kind == .slots else { return }
        undoMove = move.reversed
        undo = move.reversed.words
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
    var decidesTopology: Bool { move != nil || [.text("CLUSTER"), .text("FLUSHALL")].contains(run.first) }

    /// Whether it removes a memory or buffer limit entirely.
    var liftsLimit: Bool {
        guard case .set(let name, .text(let value)) = action else { return false }
        let old: String? = if case .text(let text)? = undo.last { text } else { nil }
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
        node == other.node && run == other.run && move == other.move
    }

    /// Whether it changes a setting again that was set for another reason.
    package func undoes(_ earlier: RepairStep) -> Bool {
        rule != earlier.rule && node == earlier.node && run != earlier.run && setting != nil
            && setting == earlier.setting
    }
}

extension RepairStep {
    /// A step for one finding, on one node.
    init(
        _ finding: Finding,
        on node: NodeSample,
        _ title: String,
        _ run: [CommandWord] = [],
        risk: Risk = .safe
    ) {
        self.init(rule: finding.rule.id, findings: [finding.id], title: title, node: node.name, run: run, risk: risk)
    }

    init(_ finding: Finding, on node: String, _ title: String, _ action: Action) {
        self.init(rule: finding.rule.id, findings: [finding.id], title: title, node: node, run: [], risk: .safe)
        self.action = action
    }

    /// Persists a node's changed settings; undone last, once they are restored.
    static func keep(_ finding: Finding, on node: NodeSample) -> RepairStep {
        var step = RepairStep(finding, on: node.name, "persist the change", .rewriteConfig)
        step.undo = step.run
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
        node == other.node && rule == other.rule && risk == other.risk && undoNodes == other.undoNodes
            && run.prefix(2) == other.run.prefix(2)
    }

    fileprivate mutating func claim(_ other: RepairStep) {
        findings += other.findings.filter { !findings.contains($0) }
        run += other.run.dropFirst(2)
        undo += other.undo.dropFirst(2)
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
