package import ClusterModel

/// A file of a node's persistence.
package struct DataFileFact: Fact {
    static let filledBy: [CollectorName] = [.dataFiles]

    /// Address of the node.
    package var node: NodeName
    /// rdb, aof, aof-manifest, aof-base, aof-incr, temp, other-rdb (one that the node does not use, in its directory
    /// or where its config file points), or backup (a file of a backup, whose directory is the node).
    package var kind: PublicText
    /// Path of the file.
    package var path: PathText
    /// Path without symbolic links: equal for the same file.
    package var realPath: PathText?
    /// Size.
    package var bytes: Int?
    /// Seconds since it was written.
    package var ageSeconds: Int?
    /// Version in the header of an RDB.
    package var rdbVersion: Int?
    /// Version of the server that wrote it, if the file says so.
    package var serverVersion: PublicText?
    /// ok, missing, empty, truncated (an AOF whose last command is cut off), corrupt, unreadable, or incomplete (a
    /// backup that records gaps).
    package var state: PublicText
    /// What is wrong with it.
    package var problem: MessageText?
    /// Seconds since an RDB was created, by its header; copying the file does not change that.
    package var createdSeconds: Int?
    /// Replication ID in the header of an RDB.
    package var replid: AddressText?
    /// Replication offset in the header of an RDB, bytes.
    package var offset: Int?
    /// 1 if an RDB holds a key.
    package var hasKeys: Bool?
    /// Keys in the first database of an RDB.
    package var keys: Int?
}
