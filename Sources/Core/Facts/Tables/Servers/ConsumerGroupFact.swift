package import ClusterModel

/// A consumer group of a stream in database 0, on a master whose clients use groups (6.0+).
///
/// Large keyspaces are sampled. Names and entries are not kept.
package struct ConsumerGroupFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// Hash slot of the stream.
    package var slot: Int
    /// Entries in the stream.
    package var length: Int
    /// Entries in the stream that the group has not read yet.
    package var lag: Int?
    /// Entries that were trimmed before the group read them, at least (7.0+).
    package var missed: Int?
    /// 1 if the last entry that it has read and all earlier entries were removed from the stream.
    package var beforeStart: Bool?
    /// 1 if it has not read the newest entry; known if the lag is unknown or large.
    package var hasUnread: Bool?
    /// 1 if entries have been removed from the stream (7.0+); known if the lag is unknown or large.
    package var trimmed: Bool?
    /// Entries that were delivered and not acknowledged.
    package var pending: Int
    /// Consumers that the group has registered.
    package var consumers: Int
    /// Idle time of its most active consumer; NULL without consumers, or with more than 1000.
    package var idleSeconds: Int?
    /// Longest time since the last delivery, among the ten oldest pending entries.
    package var pendingSeconds: Int?
    /// Highest number of deliveries among them.
    package var deliveries: Int?
    /// The last ID that it has delivered, as Unix time; the server makes IDs from its clock, unless the writer chooses
    /// them.
    package var positionSeconds: Int?
}
