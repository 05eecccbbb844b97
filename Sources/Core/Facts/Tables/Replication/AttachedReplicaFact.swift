package import ClusterModel

/// A replica as its master lists it in INFO replication.
package struct AttachedReplicaFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the master.
    package var node: NodeName
    /// Address that the master gives for it; the node's address as used elsewhere if the replica is identified.
    package var replica: NodeName
    /// Host as the master writes it.
    package var host: String
    /// Client port that the replica announced.
    package var port: Int
    /// wait_bgsave, send_bulk, online and so on.
    package var state: String?
    /// Offset that it has acknowledged, bytes.
    package var offset: Int?
    /// Seconds since its last acknowledgement.
    package var lagSeconds: Int?
    /// How far it is behind the master's offset, bytes; it acknowledges once a second.
    package var lagBytes: Int?
    /// 1 if it is a known node of the cluster, 0 if it is not; NULL if NAT hides which of several replicas it is.
    package var member: Bool?
}
