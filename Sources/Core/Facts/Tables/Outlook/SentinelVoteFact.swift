package import ClusterModel

/// The votes that a Sentinel would get if it began the failover of a master.
package struct SentinelVoteFact: Fact {
    static let filledBy: [CollectorName] = [.sentinel]
    static let indexes = [["node", "name"]]

    /// Address of the Sentinel.
    package var node: NodeName
    /// Name under which it monitors the master.
    package var name: String
    /// Sentinels that can vote for it, itself included; NULL if the number of Sentinels is unknown.
    package var votes: Int?
    /// The quorum, or a majority of the known Sentinels if that is more.
    package var votesNeeded: Int?
    /// 1 if it can lead a failover; NULL if that is unknown.
    package var canLead: Bool?
    /// The other Sentinels that are down, separated by commas.
    package var downPeers: String?
    /// Those that are running, but no longer monitor this master.
    package var formerPeers: String?
    /// Those that are running, but reject its credentials or its request for a vote.
    package var refusingPeers: String?
}
