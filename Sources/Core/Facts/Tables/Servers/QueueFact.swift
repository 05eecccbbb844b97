package import ClusterModel

/// A list or a stream's consumer group, as measured by `why`.
///
/// Covers the ten longest lists and streams sampled on each master.
package struct QueueFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// Number of the database.
    package var database: Int
    /// Name of the key; only with --include-user-data.
    package var keys: UserText?
    /// list or stream.
    package var kind: PublicText
    /// Entries at the end of the measurement.
    package var length: Int
    /// Increase during it; for a stream the entries added, even if others were trimmed (7.0+).
    package var growth: Int
    /// 1 if entries left the list, or the group read or acknowledged any; 0 if entries waited and none was taken; NULL
    /// if unknown.
    package var consumed: Bool?
    /// Length of the measurement, seconds.
    package var seconds: Int
    /// Calls on the node that may have taken entries from this list, such as "40 LPOP, 2 LREM".
    package var unaccounted: PublicText?
    /// Name of the group; only with --include-user-data.
    package var groupName: UserText?
    /// Entries that the group has read and not acknowledged.
    package var pending: Int?
    /// If the group read entries and acknowledged none: how long its ten oldest have been pending at least, seconds.
    package var unacknowledgedSeconds: Int?
    /// 1 if the counters show that the group has never acknowledged an entry.
    package var neverAcknowledged: Bool?
    /// Pending entries of the consumer with the oldest one, if it neither read nor acknowledged during the measurement.
    package var held: Int?
    /// How long that oldest entry has been pending, seconds.
    package var heldSeconds: Int?
    /// 1 if every connection to the node was opened after that consumer's last read.
    package var disconnected: Bool?
}
