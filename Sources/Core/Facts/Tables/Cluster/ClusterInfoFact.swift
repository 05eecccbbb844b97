package import ClusterModel

/// CLUSTER INFO: each node's own view of the cluster.
package struct ClusterInfoFact: Fact {
    static let filledBy: [CollectorName] = [.clusterInfo]

    /// Address of the node.
    package var node: NodeName
    /// ok or fail.
    package var state: PublicText
    /// Slots that have an owner in its view.
    package var slotsAssigned: Int
    /// Slots whose owner is healthy in its view.
    package var slotsOk: Int
    /// Slots whose owner is marked PFAIL (fail?).
    package var slotsPfail: Int
    /// Slots whose owner is marked fail.
    package var slotsFail: Int
    /// Nodes that it knows, itself included.
    package var knownNodes: Int
    /// Masters with at least one slot.
    package var size: Int
    /// Highest config epoch that it has heard of.
    package var currentEpoch: Int
    /// Its own config epoch (a replica: its master's).
    package var myEpoch: Int
    /// Messages that it has sent on the cluster bus.
    package var messagesSent: Int?
    /// How many of them carry PUBLISH (4.0+).
    package var publishSent: Int?
    /// Bus links that it dropped because their buffer exceeded cluster-link-sendbuf-limit (7.0+).
    package var linksOverLimit: Int?
    /// Failover vote requests that it sent as a replica.
    package var votesAsked: Int?
    /// Votes that it gave to replicas of other masters since its start.
    package var votesGiven: Int?
    /// Bus messages received since startup.
    package var messagesReceived: Int?
    /// How often it asked its master to pause for a CLUSTER FAILOVER without options (mfstart).
    package var manualFailovers: Int?
    /// 1 if it has sent or received a FAIL message since startup.
    package var sawFailure: Bool?
}
