/// A master that owns slots, or runs outside a cluster, with its replicas.
package struct ShardFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes, .info]

    /// Address of the master.
    package var master: String
    /// Id of the master.
    package var masterID: String
    /// Its slots, as ranges.
    package var slots: String
    /// How many slots it owns.
    package var slotCount: Int
    /// Replicas that are members, dead ones included.
    package var replicas: Int
    /// Replicas that answered, or that no majority marks fail.
    package var liveReplicas: Int
    /// 1 if the master answered, or no majority marks it fail.
    package var masterAlive: Bool
    /// Number of its slot ranges.
    package var ranges: Int?
}
