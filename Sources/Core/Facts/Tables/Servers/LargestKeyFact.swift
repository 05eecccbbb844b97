package import ClusterModel

/// The largest key of a master that is nearly full, or has a lot of data in few keys.
///
/// Other masters are not searched. Large keyspaces are sampled; the name of the key is not kept.
package struct LargestKeyFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// Number of the database.
    package var database: Int
    /// string, list, set, zset, hash or stream.
    package var kind: PublicText
    /// Its size according to MEMORY USAGE.
    package var bytes: Int
    /// How many keys were sampled.
    package var searched: Int
}
