package import ClusterModel

/// Cluster members as the responding nodes see them; outside a cluster, masters and replicas as listed by INFO
/// replication and Sentinels.
package struct MemberFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes, .info]

    /// Node ID; outside a cluster the run ID, or the address if the server did not respond.
    package var id: String
    /// Its address.
    package var node: NodeName
    /// master or replica, as self-reported or by consensus.
    package var role: Role
    /// ID of its master, for a replica.
    package var masterID: String?
    /// Address of its master, for a replica.
    package var master: NodeName?
    /// Slots it owns by consensus; a master outside a cluster serves all 16384.
    package var slotCount: Int
    /// Slots it owns by consensus, as ranges; empty outside a cluster.
    package var slots: String
    /// Config epoch by consensus.
    package var configEpoch: Int64
    /// How many other nodes that responded know it.
    package var observers: Int
    /// How many of them mark it fail, or have lost its address.
    package var failVotes: Int
    /// How many of them mark it PFAIL (fail?).
    package var pfailVotes: Int
    /// How many of them have no bus link to it.
    package var disconnectedVotes: Int
    /// 1 if its process responded, even with an error; another ID at its address does not count.
    package var answered: Bool
    /// 1 if other nodes hear from it, although rcdoctor finds no server or a different one at its address.
    package var elsewhere: Bool?
}
