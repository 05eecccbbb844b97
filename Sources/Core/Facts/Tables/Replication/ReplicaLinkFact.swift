package import ClusterModel

/// A replica's link to its master, as the replica reports it.
package struct ReplicaLinkFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the replica.
    package var node: NodeName
    /// Address of the master it replicates from; the node's address as used elsewhere when that master is a known
    /// member.
    package var master: NodeName
    /// up or down (master_link_status); NULL for a server that is known only from its files.
    package var status: String?
    /// Seconds since the link broke; NULL if unknown or never up since this process started.
    package var downSeconds: Int?
    /// 1 if the link was never up since this process started.
    package var neverConnected: Bool
    /// Seconds since the last I/O with the master; NULL while not connected.
    package var lastIOSeconds: Int?
    /// 1 while a full sync is transferring data.
    package var syncing: Bool
    /// Replication offset of the replica, bytes.
    package var offset: Int?
    /// 1 if the master lists this replica in its INFO, 0 if not, NULL if the master could not be queried or NAT
    /// hides which replicas it lists.
    package var attached: Bool?
    /// The state the master gives for it: wait_bgsave, send_bulk, online.
    package var attachedState: String?
}
