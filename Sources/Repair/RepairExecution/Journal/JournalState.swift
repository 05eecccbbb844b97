package import RepairPlanning

/// How far a repair got, read from its journal.
package struct JournalState: Sendable {
    package enum Step: Sendable, Hashable {
        /// Started, outcome unknown: it may have happened.
        case begun
        /// Executed, but its checks have failed or were interrupted.
        case unverified
        case verified
        case failed
        case harmful
        case dropped

        /// Whether a resumed repair skips the step.
        package var isComplete: Bool { self == .verified || self == .dropped }
    }

    package let cluster: ClusterIdentity
    package let plan: RepairPlan
    /// The state of each step by its number, from 1; steps that were never reached are absent.
    package let steps: [Int: Step]
    package let isFinished: Bool
    package let isUndone: Bool

    /// Whether anything is left to resume.
    package var isResumable: Bool { !isFinished && !isUndone && !steps.isEmpty && harmfulStep == nil }

    /// The number of the step that made the cluster worse, if any.
    package var harmfulStep: Int? { steps.first { $0.value == .harmful }?.key }

    /// The steps that a resumed repair runs or checks again.
    package var remainingSteps: [RepairStep] {
        plan.steps.enumerated().filter { steps[$0.offset + 1]?.isComplete != true }.map(\.element)
    }

    package var targets: [String] { cluster.targets }

    /// - Throws: `JournalError` if the file can't be read, is not a journal, or holds no plan.
    package init(_ journal: Journal) throws {
        let entries = try journal.entries()
        guard let first = entries.first, first.event == .started, let targets = first.targets else {
            throw JournalError(
                "\(journal.path) is not an rcdoctor journal. Specify the path that rcdoctor fix printed."
            )
        }
        // Steps of later rounds continue the numbering.
        guard let last = entries.lastIndex(where: { $0.event == .planned }), var plan = entries[last].plan else {
            throw JournalError(
                "\(journal.path) has no plan, so there is nothing to resume. Run rcdoctor fix to create a new plan."
            )
        }
        plan.steps = entries.compactMap(\.plan).flatMap(\.steps)
        cluster = ClusterIdentity(targets: targets, members: first.members ?? [])
        self.plan = plan
        var steps: [Int: Step] = [:]
        for entry in entries {
            guard let number = entry.step else { continue }
            switch entry.event {
            case .begin: steps[number] = .begun
            case .done: steps[number] = .unverified
            case .verified: steps[number] = .verified
            case .harmful: steps[number] = .harmful
            case .failed: steps[number] = .failed
            case .dropped: steps[number] = .dropped
            case .started, .planned, .undone, .saved, .finished: break
            }
        }
        self.steps = steps
        isFinished = entries[last...].contains { $0.event == .finished }
        isUndone = entries.contains { $0.event == .undone }
    }
}
