package import ClusterModel

/// The network partition of each node; no rows while all nodes can reach each other.
package struct PartitionFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the node.
    package var node: NodeName
    /// Number of its partition, 1 for the one with the most slot owners.
    package var part: Int
    /// Nodes in this partition.
    package var nodes: Int
    /// Slot owners in this partition.
    package var owners: Int
    /// 1 if this partition has a majority of the slot owners.
    package var hasMajority: Bool
}
