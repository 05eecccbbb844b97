package import ClusterModel

/// A master that owns slots, or runs outside a cluster, with its replicas.
package struct ShardFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes, .info]

    /// Address of the master.
    package var master: NodeName
    /// ID of the master.
    package var masterID: String
    /// Its slots, as ranges.
    package var slots: String
    /// How many slots it owns.
    package var slotCount: Int
    /// Replicas that are members, failed ones included.
    package var replicas: Int
    /// Replicas that responded, or that no majority marks fail.
    package var liveReplicas: Int
    /// 1 if the master responded, or no majority marks it fail.
    package var masterAlive: Bool
}
