package import ClusterModel
package import RepairPlanning

/// The undo of a drain, a spread or a failover: a new handover to the former masters.
package struct Failback: Sendable {
    package let cluster: ClusterIdentity
    /// The masters that the journal's steps have demoted, or may have demoted; empty if nothing is left to undo.
    package let masters: [NodeName]
    private let journal: Journal

    /// Returns nil unless the journal records such a change, or a failback.
    package init?(_ journal: Journal) {
        guard let state = try? JournalState(journal) else { return nil }
        self.journal = journal
        cluster = state.cluster
        if case .failback(let nodes) = state.plan.maintenance {
            // Repeating an undo completes it, and never reverses it.
            masters = state.isFinished || state.isUndone ? [] : nodes
        } else if state.plan.isUndoneByFailback {
            let begun = state.plan.steps.enumerated().filter { state.steps[$0.offset + 1] != nil }
            masters = state.isUndone ? [] : begun.compactMap(\.element.demotedMaster)
        } else {
            return nil
        }
    }

    /// Marks the journal as undone, so that it is neither resumed nor undone again.
    package func recordCompletion() throws {
        try journal.append(journal.entry(.undone))
    }
}

extension RepairStep {
    fileprivate var demotedMaster: NodeName? {
        switch action {
        case .failover: undo?.nodes?.first
        case .switchOver: node
        default: parameters.handover?.master
        }
    }
}
