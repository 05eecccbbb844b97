package import ClusterModel

/// The dataset of a node, in memory or in the files of a stopped node, compared with its master's.
package struct CopyFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// Address of the master whose data replaces this dataset at the next full sync; NULL for that master itself.
    package var master: NodeName?
    /// memory, rdb, aof, none (a stopped node without data), or unknown (it can't be examined).
    package var place: String
    /// Keys in memory; NULL for files.
    package var keys: Int?
    /// Size of the data in memory, or of the files.
    package var bytes: Int?
    /// Replication ID; NULL for an AOF, which has none.
    package var replid: String?
    /// Replication offset, bytes.
    package var offset: Int?
    /// What a running server loaded when it started: nothing, rdb, aof or unknown.
    package var loaded: String?
    /// Seconds since the data last changed, at the least; NULL if unknown, or if it may change at any time.
    package var ageSeconds: Int?
    /// Whether its master, or the master of another shard, has all of this data: contained (proved), superseded
    /// (the master has taken over from this dataset, and may have changed it since), unknown or lacking.
    package var inMaster: String?
    /// Whether it has all of its master's data; same values as in_master.
    package var holdsMaster: String?
    /// 1 if its master has run FLUSHALL or FLUSHDB, and lacks most of its long-lived keys in some database.
    package var masterFlushed: Bool?
}
