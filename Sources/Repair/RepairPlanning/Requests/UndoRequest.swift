import ClusterModel
import Gate

/// The inverse of a repair, of `rcdoctor set` or of `rcdoctor password`: the servers get their original values.
package struct UndoRequest: Sendable, Hashable, Codable {
    /// Set if a password change is undone.
    package var password: PasswordRequest?
    /// The steps of the original request, which hold the original values.
    var changes: [RecordedStep] = []
    /// The steps of earlier runs of this undo.
    var reversals: [RecordedStep] = []

    /// The journal has the steps already.
    private enum CodingKeys: String, CodingKey {
        case password
    }

    /// Whether the undo is refused unless all servers can be restored, because they must not end up unequal.
    package var isIndivisible: Bool { password != nil || changes.contains { $0.step.origin == .request(.set) } }

    /// The steps that have certainly run, and whose undo has not begun.
    package var stepsInEffect: [RepairStep] {
        changes.filter(\.hasRun).map(\.step).filter { step in
            !reversals.contains { $0.mayHaveRun && $0.step.node == step.node && $0.step.action == step.undo?.action }
        }
    }

    /// Whether the request has begun a recovery, which has no undo.
    package var includesRecovery: Bool { changes.contains { $0.mayHaveRun && $0.step.isIrreversible } }

    /// The steps that may have run, and that have an undo.
    var reversibleChanges: [RecordedStep] {
        changes.filter { change in
            // Another run, without this journal, may have finished the change of a setting.
            let mayBeInEffect = change.mayHaveRun || change.step.origin == .request(.set)
            return mayBeInEffect && change.step.undo != nil && !change.step.isIrreversible
        }
    }

    /// Whether the request has changed anything that an undo can restore.
    package var hasReversibleChanges: Bool { !reversibleChanges.isEmpty }
}

extension RepairRequest {
    /// The request that undoes this one.
    ///
    /// - Parameters:
    ///   - changes: the steps of this request.
    ///   - reversals: the steps of earlier runs of the undo.
    package func inverse(after changes: [RecordedStep], reversals: [RecordedStep]) -> RepairRequest {
        var inverse = RepairRequest()
        inverse.goal = RepairGoal(after: changes + reversals)
        switch maintenance {
        case .drain, .spread, .failover:
            let formerMasters = changes.filter(\.mayHaveRun).compactMap(\.step.demotedMaster)
            inverse.maintenance = .failback(formerMasters.withoutDuplicates)
            inverse.goal.drainedNodes = maintenance?.drainedNodes?.nodes ?? []
        // Repeating an undo completes it, and never reverses it.
        case .failback: inverse.maintenance = maintenance
        case .drainForUpgrade, .release, .password, .set, .persist, .rebalance, .undo, nil:
            let password = maintenance?.passwordRequest
            inverse.maintenance = .undo(UndoRequest(password: password, changes: changes, reversals: reversals))
        }
        return inverse
    }
}

extension RepairStep {
    /// Whether the step starts a server or changes roles without a handover, or prepares for that.
    ///
    /// Clients depend on the result at once, so stopping or demoting the server would cause another outage.
    fileprivate var isIrreversible: Bool {
        switch action {
        case .saveCopy: false
        case .onHost(.start), .replicaOf, .promote, .failover(.force), .failover(.takeover): true
        case .sentinelFailover: parameters.handover == nil
        case .failover(.coordinated): undo == nil
        default: ordering.isPartOfRecovery
        }
    }

    fileprivate var demotedMaster: NodeName? {
        switch action {
        case .failover: undo?.nodes?.first
        case .switchOver: node
        default: parameters.handover?.master
        }
    }
}
