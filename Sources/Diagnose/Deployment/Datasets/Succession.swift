import ClusterModel
import Facts

/// How the server of the dataset `own` came to stand in for `other`, if the two have no replication ID in common.
///
/// None of this proves that `own` contains `other`. It only tells a successor, whose changes are the newer ones, from a
/// server that has restarted and may have lost writes.
struct Succession {
    let own: DataCopy
    let other: DataCopy

    /// Whether `own` has continued from where `other` left off.
    var hasTakenOver: Bool {
        if hasSyncedAfterSnapshot { return true }
        guard other.master == own.node, !hasOtherWrittenAsMaster, !hasMissedLastWrites else { return false }
        // The successor may have restarted since its promotion, and only an AOF keeps all of its data.
        let hasKeptItsAOF = own.place == .aof || own.mayHaveLoadedKeysFromAOF
        return hasRunWithoutBreak || other.wasReplaced && hasKeptItsAOF && !hasStartedWithoutOthersData
    }

    /// Whether the master `own` has had its data in memory since before `other` last changed.
    var hasRunWithoutBreak: Bool {
        guard let master = own.process, master.isMaster else { return false }
        let wasPromotedFromReplica = own.wasPromoted && master.hasSynced
        if wasPromotedFromReplica, other.place == .aof { return true }
        guard let lastChange = lastChangeOfOther, master.startedAt.plus(DataCopy.timeTolerance) < lastChange else {
            return false
        }
        if !other.hasReplicated {
            // An RDB without a replication ID was written by a server that had neither master nor replicas.
            if other.place == .rdb { return false }
            // `other` has no position to compare, so it is enough that `own` has taken part in replication.
            return master.hasServedSync || own.wasPromoted
        }
        // Two failovers, or a long time without replicas, leave no ID in common, but the offset keeps growing.
        let secondsWithoutReplica = -lastChange  // Times are relative to the scan.
        let canBacklogExpire = own.backlogTTL > 0
        let hasBacklogExpired = canBacklogExpire && secondsWithoutReplica >= own.backlogTTL
        guard own.wasPromoted || hasBacklogExpired else { return false }
        let ownOffset = own.position?.offset ?? 0
        let otherOffset = other.position?.offset ?? 0
        return ownOffset >= otherOffset
    }

    /// Whether `own` started empty, and the data of `other` is older or has come from elsewhere.
    var hasStartedWithoutOthersData: Bool {
        guard let startedEmptyAt = own.startedEmptyAt else { return false }
        if let otherChangedAt = other.changedAt, otherChangedAt < startedEmptyAt { return true }
        guard let process = own.process, process.loaded == .nothing else { return false }
        // A sync from `own` would have left a common replication ID, so replicated data is from another master.
        return other.hasReplicated || !process.hasServedSync
    }

    /// Whether the RDB file of the master `own` has a lower offset than its replica `other`.
    ///
    /// Since 7.0, the offset continues from the loaded file, even though the replication ID changes.
    var isRolledBack: Bool {
        guard other.master == own.node, own.files.rdbKeepsOffset, other.hasReplicated else { return false }
        let saved = own.runsFromUnchangedRDB ? own.previousPosition : own.place == .rdb ? own.position : nil
        guard let saved, let received = other.position else { return false }
        return saved.offset < received.offset
    }

    /// Whether `other` is the RDB file of a stopped master, from which the running replica `own` has had a later full sync.
    ///
    /// A replica that was connected during the save shares the file's replication ID. One that has another ID, and heard
    /// from the master after the time in the file's header, has connected since.
    private var hasSyncedAfterSnapshot: Bool {
        guard other.place == .rdb, own.master == other.node, let replica = own.process, !replica.isMaster,
            replica.hasSynced, !own.isEmpty, other.files.rdb?.createdSeconds != nil, let savedAt = other.changedAt,
            let contactAt = own.changedAt ?? own.lastContactAt
        else { return false }
        let isSnapshotAhead = other.files.rdbKeepsOffset && other.position?.offset ?? 0 > own.position?.offset ?? 0
        return contactAt > savedAt.plus(DataCopy.timeTolerance) && !isSnapshotAhead
    }

    /// When `other` last changed; if that is unknown, a server without writes counts as unchanged since its start.
    private var lastChangeOfOther: Int? {
        if let changedAt = other.changedAt { return changedAt }
        guard let process = other.process, process.hasNoWrites else { return nil }
        return process.startedAt
    }

    /// Whether the running server `other` may have accepted writes as a master: after a promotion, or before a demotion.
    private var hasOtherWrittenAsMaster: Bool {
        guard let process = other.process, !process.hasNoWrites else { return false }
        // A replica that has never synced can have received its writes only before it was demoted.
        return other.wasPromoted || process.hasNeverSynced
    }

    /// Whether the stopped master `other` wrote to its AOF after it had logged the loss of its replica `own`.
    private var hasMissedLastWrites: Bool {
        guard other.place == .aof, let lastWriteAt = other.changedAt,
            let disconnectedAt = other.disconnections[own.node]
        else { return false }
        return lastWriteAt > disconnectedAt.plus(DataCopy.roundingTolerance)
    }
}
