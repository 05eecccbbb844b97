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

    var containment: Containment {
        let isMasterOfOther = other.master == own.node
        let isReplicaOfOther = own.master == other.node
        if isMasterOfOther, hasRunSinceOtherChanged { return .presumed }
        if hasStartedWithoutOthersData { return .lacking }
        if own.isEmpty { return own.mayHaveLoadedKeysFromAOF ? .unknown : .lacking }
        if isMasterOfOther, let containment = containmentInRDBOfMaster { return containment }
        if isReplicaOfOther, mayHaveMissedWritesInRDBOfMaster { return .unknown }
        let isFromAOF = own.place == .aof || own.process?.loaded == .aof
        if isMasterOfOther, isFromAOF { return containmentInAOFOfMaster }
        return recency == .atLeastAsRecent ? .presumed : .unknown
    }

    // MARK: - Restarts

    /// Whether `own` is a master that has run without a break since its replica `other` last changed.
    private var hasRunSinceOtherChanged: Bool {
        guard let master = own.process, master.isMaster, let lastChange = lastChangeOfOther else { return false }
        guard master.startedAt.plus(DataCopy.timeTolerance) < lastChange else { return false }
        guard other.hasReplicated else {
            // An RDB without a replication ID was written by a server that had neither master nor replicas.
            if other.place == .rdb { return false }
            return master.hasServedSync || own.wasPromoted
        }
        // Two failovers, or a long time without replicas, leave no ID in common, but the offset keeps growing.
        let secondsWithoutReplica = -lastChange
        let hasBacklogExpired = own.backlogTTL > 0 && secondsWithoutReplica >= own.backlogTTL
        guard own.wasPromoted || hasBacklogExpired else { return false }
        let ownOffset = own.position?.offset ?? 0
        let otherOffset = other.position?.offset ?? 0
        return ownOffset >= otherOffset
    }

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
        // A sync from this process would have given `other` the same replication ID.
        return other.hasReplicated || !process.hasServedSync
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
        if other.place == .memory, let replica = other.process, !replica.hasNeverSynced { return .unknown }
        return nil
    }

    /// Whether the master `other` may have restarted, accepted writes and saved them, all without its replica `own`.
    private var mayHaveMissedWritesInRDBOfMaster: Bool {
        guard other.isFromRDB, own.hasReplicated, let received = own.position else { return false }
        if other.files.rdbKeepsOffset, let saved = other.positionInRDB, saved.offset > received.offset { return true }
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
        let ownTime = own.isRunningMaster ? own.loadedFileWrittenAt : own.changedAt
        guard let ownTime, let otherTime = other.changedAt else { return .unknown }
        let hasMasterLoadedRDB = own.isRunningMaster && own.process?.loaded == .rdb
        // An AOF is more recent than an RDB file that was written in the same second.
        let comparesRDBWithAOF = isOtherOnlyFromAOF && (own.place == .rdb || hasMasterLoadedRDB)
        let margin = comparesRDBWithAOF ? -DataCopy.roundingTolerance : DataCopy.roundingTolerance
        return ownTime.plus(margin) >= otherTime ? .atLeastAsRecent : .older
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

    /// The position that the RDB file of such a dataset records; a master gets a new replication ID when it starts.
    fileprivate var positionInRDB: Position? { runsFromUnchangedRDB ? previousPosition : position }
}
