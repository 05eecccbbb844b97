package import ClusterModel

/// The keys with a common name prefix that take the most memory on a master that is nearly full.
///
/// Large keyspaces are sampled; the prefix is not kept.
package struct KeyGroupFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// The application or library that is known to use this prefix.
    package var writer: PublicText?
    /// Sampled keys of the group.
    package var keys: Int
    /// Those of them that have a TTL.
    package var expiring: Int
    /// Their share of the memory of all sampled keys.
    package var percent: Int
}
