import ClusterModel
import Gate
import RepairPlanning

/// Consecutive steps shown as one plan entry: the same command on several nodes, or the parts of one migration.
struct StepGroup {
    /// Number of the first step, from 1.
    let number: Int
    /// The step that represents the group.
    var first: RepairStep
    var nodes: [NodeName]
    var count = 1
    /// The addresses of the group's CLUSTER MEET steps, in order.
    var addresses: [String]
    var pauses: [Gate.Pause] = []
    /// The distinct warnings of its steps.
    var notes: [String] = []

    static func group(_ steps: [RepairStep]) -> [StepGroup] {
        var groups: [StepGroup] = []
        for (index, step) in steps.enumerated() {
            if groups.last?.canInclude(step) == true {
                groups[groups.count - 1].append(step)
            } else {
                groups.append(
                    StepGroup(number: index + 1, first: step, nodes: [step.node], addresses: step.meetAddresses)
                )
            }
            if let note = step.impact.warning, groups.last?.notes.contains(note) == false {
                groups[groups.count - 1].notes.append(note)
            }
            if let pause = step.impact.writePause { groups[groups.count - 1].pauses.append(pause) }
        }
        return groups
    }

    private mutating func append(_ step: RepairStep) {
        count += 1
        if !nodes.contains(step.node) { nodes.append(step.node) }
        addresses += step.meetAddresses.filter { !addresses.contains($0) }
        first.risk = max(first.risk, step.risk)
        if let copies = step.impact.dataAtRisk {
            first.impact.dataAtRisk = first.impact.dataAtRisk.map { "\($0) \(copies)" } ?? copies
        }
        if step.impact.mayChangeFileMode { first.impact.mayChangeFileMode = true }
        first.impact.backedUpNodes += step.impact.backedUpNodes
        guard let more = step.move?.slots, var move = first.move else { return }
        move.slots.formUnion(more)
        first.action = .move(move)
        if first.undo != nil { first.undo = Undo(.move(move.reversed)) }
    }

    private func canInclude(_ step: RepairStep) -> Bool {
        if first.origin == step.origin, [first, step].allSatisfy({ $0.isMeet && $0.undo == nil }) { return true }
        guard first.title == step.title, first.risk == step.risk, first.origin == step.origin
        else { return false }
        if let move = first.move, let other = step.move {
            return (move.kind, move.source, move.target) == (other.kind, other.source, other.target)
        }
        return StepText.command(first) == StepText.command(step)
            && first.command.shown == step.command.shown
            && first.undo?.action.argv.shown == step.undo?.action.argv.shown
    }
}

extension RepairStep {
    fileprivate var meetAddresses: [String] { if case .meet(let address, _) = action { ["\(address)"] } else { [] } }
}
