import Facts

/// Whether one dataset contains all the data of another, ordered from worst to best.
package enum Containment: String, Sendable, Comparable {
    /// Some of the other dataset's data is missing.
    case lacking
    case unknown
    /// The dataset has taken over from the other one, and nothing shows a missing write; see ``Succession``.
    ///
    /// What it has changed or deleted since is not a loss. But that is not proof, so the other dataset is backed up.
    case superseded
    /// Proved by replication IDs and offsets, by the commands of two AOFs, or by equal keys.
    case contained

    private var rank: Int {
        switch self {
        case .lacking: 0
        case .unknown: 1
        case .superseded: 2
        case .contained: 3
        }
    }

    package static func < (left: Self, right: Self) -> Bool { left.rank < right.rank }
}

/// Decides whether the dataset `own` contains all the data of `other`.
struct DatasetComparison {
    let own: DataCopy
    let other: DataCopy

    /// The result by replication IDs and offsets, or else by a comparison of the contents, if one was made.
    var containmentByHistory: Containment {
        if let containmentByReplicationID { return containmentByReplicationID }
        if let compared = own.comparison(with: other) { return Containment(rawValue: compared.containment) ?? .unknown }
        return Succession(own: own, other: other).hasTakenOver ? .superseded : .unknown
    }

    /// Nil if only the contents can tell, because an AOF stores no replication ID, or a master has changed its ID.
    var containmentByReplicationID: Containment? {
        if other.place == .unknown { return .unknown }
        if other.isEmpty { return containmentOfEmptyDataset }
        if own.place == .unknown { return .unknown }
        // A replica may have been queried later than its master, and then has a higher offset.
        if own.covers(other) || isStreamingToOther { return .contained }
        let isBehindOrDiverged = own.sharesReplicationID(with: other)
        if isBehindOrDiverged { return .lacking }
        let succession = Succession(own: own, other: other)
        if succession.hasTakenOver { return nil }
        if succession.hasStartedWithoutOthersData || succession.isRolledBack { return .lacking }
        if own.isEmpty, !own.mayHaveBeenEmptied(beside: other) { return .lacking }
        return nil
    }

    /// The result if `other` is empty: it is contained, unless it may have deleted keys that `own` still has.
    ///
    /// Such deletions count as data, because a sync from `own` would bring the keys back.
    private var containmentOfEmptyDataset: Containment? {
        if own.isEmpty || own.place == .unknown { return .contained }
        let isOtherAhead = other.covers(own) && !own.covers(other)
        if isOtherAhead { return .lacking }
        if own.covers(other) || isStreamingToOther { return .contained }
        return other.mayHaveBeenEmptied(beside: own) ? nil : .contained
    }

    /// Whether `own` is running, and `other` is a connected replica of it.
    private var isStreamingToOther: Bool {
        guard own.place == .memory, other.master == own.node, let replica = other.process else { return false }
        return replica.linkIsUp
    }

    /// An upper bound on containment, from the key and library counts of two running servers.
    ///
    /// The result `contained` means only that the counts show nothing missing, or that there are no counts.
    var containmentByCounts: Containment {
        guard let ownProcess = own.process, let otherProcess = other.process, !other.isEmpty else { return .contained }
        if other.hasOwnKeys(beside: own) { return .lacking }
        // Only the user can decide whether keys written to a replica are worth keeping.
        if own.master == other.node, own.hasOwnKeys(beside: other) { return .unknown }
        // A connected replica receives every deletion and flush, so counts that differ don't show a loss.
        if otherProcess.linkIsUp { return .contained }
        if otherProcess.libraries > ownProcess.libraries || own.wasFlushed(unlike: other) { return .lacking }
        // Counts can't tell a drained queue from a database refilled after a flush; `superseded` leads to a backup.
        let mayHaveLostKeys = own.lacksMostKeys(of: other) || own.hasMoreFlushes(than: other)
        if mayHaveLostKeys || otherProcess.isWritableReplica { return .superseded }
        return .contained
    }
}
