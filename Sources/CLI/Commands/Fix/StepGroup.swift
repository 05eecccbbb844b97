import ClusterModel
import RepairPlanning
import RuleFormat

/// Consecutive steps shown as one plan entry: the same command on several nodes, or the parts of one move.
struct StepGroup {
    /// Number of the first step, from 1.
    let number: Int
    /// The step that represents the group.
    var first: RepairStep
    var nodes: [String]
    var count = 1

    static func group(_ steps: [RepairStep]) -> [StepGroup] {
        var groups: [StepGroup] = []
        for (index, step) in steps.enumerated() {
            if groups.last?.isAlike(step) == true {
                groups[groups.count - 1].consume(step)
            } else {
                groups.append(StepGroup(number: index + 1, first: step, nodes: [step.node]))
            }
        }
        return groups
    }

    private mutating func consume(_ step: RepairStep) {
        count += 1
        if !nodes.contains(step.node) { nodes.append(step.node) }
        guard let more = step.move?.slots, var move = first.move else { return }
        move.slots.formUnion(more)
        first.action = .move(move)
        if first.undo != nil { first.undo = .move(move.reversed) }
    }

    private func isAlike(_ step: RepairStep) -> Bool {
        guard first.title == step.title, first.risk == step.risk, first.rule == step.rule, first.copies == step.copies
        else { return false }
        if let move = first.move, let other = step.move {
            return (move.kind, move.source, move.target) == (other.kind, other.source, other.target)
        }
        return first.run.shown == step.run.shown && first.undo?.words.shown == step.undo?.words.shown
    }
}
