import ClusterModel

/// Whether one dataset contains all the data of another, ordered from worst to best.
package enum Containment: String, Sendable, Comparable {
    /// Some of the other dataset's data is missing.
    case lacking
    case unknown
    /// Timestamps and circumstances suggest containment, but no replication ID proves it.
    case presumed
    case contained

    private var rank: Int {
        switch self {
        case .lacking: 0
        case .unknown: 1
        case .presumed: 2
        case .contained: 3
        }
    }

    package static func < (left: Self, right: Self) -> Bool { left.rank < right.rank }
}

/// Decides whether the dataset `own` contains all the data of `other`.
struct DatasetComparison {
    let own: DataCopy
    let other: DataCopy

    /// The result by replication IDs and offsets, or by timestamps if the datasets have no ID in common.
    var containmentByReplicationID: Containment {
        if other.place == .unknown { return .unknown }
        if other.isEmpty { return containmentOfEmptyDataset }
        if own.place == .unknown { return .unknown }
        // A replica may have been queried later than its master, and then has a higher offset.
        if own.covers(other) || isStreamingToOther { return .contained }
        let isBehindOrDiverged = own.sharesReplicationID(with: other)
        if isBehindOrDiverged || own.hasMissedLastWrites(of: other) { return .lacking }
        // An AOF has no replication ID, but a replica that was connected until the stop has probably received it all.
        if other.place == .aof, !own.isEmpty, own.wasConnected(untilStopOf: other) { return .presumed }

        let containmentByTime = TimestampComparison(own: own, other: other).containment
        // Timestamps can't show that `own` has the writes that `other` accepted as a master.
        return hasOtherWrittenAsMaster ? min(containmentByTime, .unknown) : containmentByTime
    }

    /// The result if `other` is empty: it is contained, unless it may have deleted keys that `own` still has.
    ///
    /// Such deletions count as data, because a sync from `own` would bring the keys back.
    private var containmentOfEmptyDataset: Containment {
        if own.isEmpty || own.place == .unknown { return .contained }
        let isOtherAhead = other.covers(own) && !own.covers(other)
        if isOtherAhead { return .lacking }
        return other.mayHaveLoadedKeysFromAOF ? .unknown : .contained
    }

    /// Whether `own` is running, and `other` is a connected replica of it.
    private var isStreamingToOther: Bool {
        guard own.place == .memory, other.master == own.node, let replica = other.process else { return false }
        return replica.linkIsUp
    }

    /// Whether `other` may have accepted writes as a master: after its promotion, or before its demotion.
    private var hasOtherWrittenAsMaster: Bool {
        guard let process = other.process else { return false }
        if process.hasNoWrites { return false }
        // A replica that has never synced can have received its writes only before it was demoted.
        return other.wasPromoted || process.hasNeverSynced
    }

    /// An upper bound on containment, from the key and library counts of two running servers.
    ///
    /// The result `contained` means only that the counts show nothing missing, or that there are no counts.
    var containmentByContents: Containment {
        guard let ownProcess = own.process, let otherProcess = other.process, !other.isEmpty else { return .contained }
        if other.hasOwnKeys(beside: own) { return .lacking }
        // Only the user can decide whether keys written to a replica are worth keeping.
        if own.master == other.node, own.hasOwnKeys(beside: other) { return .unknown }
        // A connected replica receives every deletion and flush, so counts that differ don't show a loss.
        if otherProcess.linkIsUp { return .contained }
        if otherProcess.libraries > ownProcess.libraries || own.wasFlushed(unlike: other) { return .lacking }
        // Counts can't tell a drained queue from a database refilled after a flush; `presumed` leads to a backup.
        let mayHaveLostKeys = own.lacksMostKeys(of: other) || own.hasMoreFlushes(than: other)
        if mayHaveLostKeys || otherProcess.isWritableReplica { return .presumed }
        return .contained
    }
}
