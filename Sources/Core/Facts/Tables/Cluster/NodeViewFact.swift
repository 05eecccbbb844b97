package import ClusterModel

/// How nodes see a node: one row per distinct view, with the number of nodes that hold it.
package struct NodeViewFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Number of the node view.
    package var nodeView: Int
    /// Node ID that it refers to.
    package var subjectID: AddressText
    /// Address of that node.
    package var subject: AddressText
    /// master or replica.
    package var role: Role
    /// ok, pfail (fail?), fail, handshake or noaddr.
    package var health: PublicText
    /// 1 if the bus link is up.
    package var connected: Bool
    /// ID of its master, for a replica.
    package var masterID: AddressText?
    /// Config epoch.
    package var configEpoch: Int64
    /// Slots it owns, as ranges; empty for none.
    package var slots: PublicText
    /// How many nodes hold this node view.
    package var observers: Int
    /// 1 for the node view that most other nodes share.
    package var isConsensus: Bool
    /// 1 if it is the node's own view of itself.
    package var own: Bool
    /// The server_group of the observers, as in the table node.
    package var serverGroup: Int?
    /// For a handshake, the cluster bus port to which the observers connect.
    package var handshakePort: Int?
}
