import ClusterModel
import Gate

/// Merges the steps with which several findings run the same command on the same node.
///
/// The first of these steps is kept, and gets the findings and checks of the others. CONFIG REWRITE is an exception,
/// because it must follow the settings that it persists.
struct StepMerger {
    private struct CommandOnNode: Hashable {
        let node: NodeName
        let command: [CommandWord]

        init(_ step: RepairStep) {
            node = step.node
            command = step.command
        }
    }

    /// The steps so far; nil where a step has moved to a later position.
    private var steps: [RepairStep?] = []
    // Searching all steps would be too slow, because a plan can have a step for each of a thousand nodes.
    private var indicesByNode: [NodeName: [Int]] = [:]
    private var indicesByCommand: [CommandOnNode: [Int]] = [:]

    static func merge(_ steps: [RepairStep]) -> [RepairStep] {
        var merger = StepMerger()
        for step in steps { merger.add(step) }
        return merger.steps.compactMap(\.self)
    }

    private mutating func add(_ step: RepairStep) {
        guard let index = lastIndex(ofSameWorkAs: step), let earlier = steps[index] else {
            append(step)
            return
        }
        // A step that persists settings is recognized by its undo, which runs last.
        let persistsSettings = step.undo?.runsLast ?? false
        let mustFollowLaterSteps = persistsSettings && hasStep(on: step.node, after: index)
        guard mustFollowLaterSteps else {
            steps[index] = earlier.merging(step)
            return
        }
        let isForSameFinding = earlier.findings.first == step.findings.first
        if isForSameFinding {
            steps[index] = nil
            append(earlier.merging(step))
        } else {
            // Each finding keeps its own rewrite, because the steps of the other finding may be dropped.
            append(step)
        }
    }

    private mutating func append(_ step: RepairStep) {
        indicesByNode[step.node, default: []].append(steps.count)
        indicesByCommand[CommandOnNode(step), default: []].append(steps.count)
        steps.append(step)
    }

    private func lastIndex(ofSameWorkAs step: RepairStep) -> Int? {
        indicesByCommand[CommandOnNode(step), default: []].last { index in
            guard let earlier = steps[index] else { return false }
            return earlier.isSameWork(as: step)
        }
    }

    private func hasStep(on node: NodeName, after position: Int) -> Bool {
        indicesByNode[node, default: []].contains { index in index > position && steps[index] != nil }
    }
}

extension RepairStep {
    /// The same step, with the findings and the checks of another one added.
    fileprivate func merging(_ other: RepairStep) -> RepairStep {
        var merged = self
        merged.findings += other.findings.filter { !findings.contains($0) }
        merged.verification.checks += other.verification.checks.filter { !verification.checks.contains($0) }
        return merged
    }
}
