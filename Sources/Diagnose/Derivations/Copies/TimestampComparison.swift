import ClusterModel

/// Estimates whether the dataset `own` contains all the data of `other`, if they have no replication ID in common.
///
/// This happens because an AOF stores no replication ID, and because a master may change its ID. `other` is not empty.
/// Timestamps prove nothing, so the best result is `presumed`.
struct TimestampComparison {
    /// When `own` was last written, compared with `other`.
    private enum Recency {
        case atLeastAsRecent, older, unknown
    }

    let own: DataCopy
    let other: DataCopy

    /// The result of the first test that applies: restarts, then the files of a master, then the last writes.
    var containment: Containment {
        let isMasterOfOther = other.master == own.node
        let isReplicaOfOther = own.master == other.node
        if isMasterOfOther, isSourceOfOthersData { return .presumed }
        if hasStartedWithoutOthersData { return .lacking }
        if own.isEmpty { return own.mayHaveLoadedKeysFromAOF ? .unknown : .lacking }
        if isMasterOfOther, let containment = containmentInRDBOfMaster { return containment }
        if isReplicaOfOther, mayHaveMissedWritesInRDBOfMaster { return .unknown }
        let isFromAOF = own.place == .aof || own.process?.loaded == .aof
        if isMasterOfOther, isFromAOF { return containmentInAOFOfMaster }
        return recency == .atLeastAsRecent ? .presumed : .unknown
    }

    // MARK: - Restarts

    /// Whether the master `own` probably sent `other` its data, and has run without a break since `other` last changed.
    private var isSourceOfOthersData: Bool {
        guard let master = own.process, master.isMaster, let lastChange = lastChangeOfOther else { return false }
        let hasStartedBeforeChange = master.startedAt.plus(DataCopy.timeTolerance) < lastChange
        guard hasStartedBeforeChange else { return false }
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

    /// When `other` last changed; if that is unknown, a server without writes counts as unchanged since its start.
    private var lastChangeOfOther: Int? {
        if let changedAt = other.changedAt { return changedAt }
        guard let process = other.process, process.hasNoWrites else { return nil }
        return process.startedAt
    }

    /// Whether `own` started empty, and the data of `other` is older or has come from elsewhere.
    private var hasStartedWithoutOthersData: Bool {
        guard let startedEmptyAt = own.startedEmptyAt else { return false }
        if let otherChangedAt = other.changedAt, otherChangedAt < startedEmptyAt { return true }
        guard let process = own.process, process.loaded == .nothing else { return false }
        // A sync from `own` would have left a common replication ID, so replicated data is from another master.
        if other.hasReplicated { return true }
        return !process.hasServedSync
    }

    // MARK: - The files of a master

    /// Compares the RDB file of the master `own` with its replica `other`; nil if timestamps may decide.
    ///
    /// The master may have restarted from an old file and saved that data again, so a new file proves nothing.
    private var containmentInRDBOfMaster: Containment? {
        guard own.isFromRDB, other.hasReplicated, let received = other.position else { return nil }
        guard let saved = own.positionInRDB else { return .unknown }
        if saved.offset < received.offset {
            // Since 7.0, the offset continues from the loaded file, so a lower offset means a rollback.
            return own.files.rdbKeepsOffset ? .lacking : .unknown
        }
        // A running replica would have reconnected after an ordinary restart, and adopted the new ID.
        guard other.place == .memory, let replica = other.process else { return nil }
        return replica.hasNeverSynced ? nil : .unknown
    }

    /// Whether the master `other` may have restarted, accepted writes and saved them, all without its replica `own`.
    private var mayHaveMissedWritesInRDBOfMaster: Bool {
        guard other.isFromRDB, own.hasReplicated, let received = own.position else { return false }
        if other.files.rdbKeepsOffset, let saved = other.positionInRDB, saved.offset > received.offset { return true }
        // The offsets show nothing, so only a replica that changed after the save can't have missed writes.
        return !own.hasChanged(after: other)
    }

    /// Compares the master `own`, which has or has loaded an AOF, with its replica `other`.
    private var containmentInAOFOfMaster: Containment {
        // A replica whose AOF continues after that of its master was promoted, or the master's AOF was switched off.
        if own.place == .aof, isOtherOnlyFromAOF, other.hasChanged(after: own) { return .unknown }
        // An AOF older than the last contact is complete if there were no later writes; then the key counts match.
        if recency == .older, let master = own.process, let replica = other.process {
            return master.keysWithoutTTL == replica.keysWithoutTTL ? .presumed : .unknown
        }
        return .presumed
    }

    // MARK: - The last writes

    private var recency: Recency {
        // For a running master, what matters is how recent the data was that it started with.
        let ownTime = own.isRunningMaster ? own.loadedFileWrittenAt : own.changedAt
        guard let ownTime, let otherTime = other.changedAt else { return .unknown }
        let hasMasterLoadedRDB = own.isRunningMaster && own.process?.loaded == .rdb
        // An AOF may have grown after an RDB file of the same second, so the RDB file needs a lead. In other cases,
        // `own` may be behind by the rounding error.
        let comparesRDBWithAOF = isOtherOnlyFromAOF && (own.place == .rdb || hasMasterLoadedRDB)
        let requiredLead = comparesRDBWithAOF ? DataCopy.roundingTolerance : -DataCopy.roundingTolerance
        return ownTime.minus(requiredLead) >= otherTime ? .atLeastAsRecent : .older
    }

    /// Whether `other` is an AOF, or was loaded from one and has not taken part in replication since.
    private var isOtherOnlyFromAOF: Bool {
        if other.place == .aof { return true }
        return other.process?.loaded == .aof && !other.hasReplicated
    }
}

extension DataCopy {
    /// Whether the dataset is an RDB file, or that of a master which still has the RDB file that it loaded.
    fileprivate var isFromRDB: Bool { place == .rdb || runsFromUnchangedRDB }

    /// The position in the RDB file, if `isFromRDB`; a master that has loaded the file has a new replication ID.
    fileprivate var positionInRDB: Position? { runsFromUnchangedRDB ? previousPosition : position }
}
