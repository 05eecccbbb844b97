package import ClusterModel

/// What would currently prevent each replica from being promoted.
package struct TakeoverFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the replica.
    package var replica: NodeName
    /// Address of its master.
    package var master: NodeName
    /// 1 if nothing prevents it.
    package var eligible: Bool
    /// The first obstacle: not-answering, failed-in-view, failover-disabled, syncing, no-data, too-old, no-majority,
    /// no-election (its master has been down for longer than an election takes), or out-of-reach (only rcdoctor can't
    /// reach the replica, so its state is unknown).
    package var obstacle: String?
    /// Seconds since it last heard from its master; 0 while the link is up.
    package var dataAgeSeconds: Int?
    /// Maximum data age at which it may still stand for election; NULL for no limit.
    package var allowedAgeSeconds: Int?
    /// How far its data is behind the master's, bytes.
    package var behindBytes: Int?
    /// Slot owners other than its master that could vote for it.
    package var votes: Int
    /// Votes that it needs.
    package var votesNeeded: Int
    /// 1 if no other replica of this shard is eligible.
    package var standsAlone: Bool
}
