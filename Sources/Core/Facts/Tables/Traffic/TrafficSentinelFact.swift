/// What a Sentinel reports about a master that it monitors, in its messages to the other Sentinels.
package struct TrafficSentinelFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let columnNames: ColumnNames = [\.firstSeconds: "first_s"]

    /// Address of the Sentinel.
    package var sentinel: AddressText
    /// Its own ID, which no other Sentinel may have; NULL in old snapshots.
    package var runID: AddressText?
    /// Another address from which the same ID had sent a message to the same server just before.
    package var twin: AddressText?
    /// Name under which it monitors the master.
    package var name: String
    /// Address that it reports for the master.
    package var master: AddressText
    /// Epoch of its elections; it rises with each attempt to fail over.
    package var epoch: Int
    /// That epoch when it first named this master.
    package var firstEpoch: Int
    /// Epoch of the last failover that succeeded.
    package var configEpoch: Int
    /// How often Sentinels asked each other whether the master is down, which they do while they mark it down.
    package var downQueries: Int
    /// How many of these requested a vote.
    package var voteRequests: Int
    /// Number of such messages.
    package var count: Int
    /// Time first seen, RFC 3339 in UTC.
    package var firstAt: PublicText
    /// Time last seen.
    package var lastAt: PublicText
    /// Seconds from the start of the capture to the first.
    package var firstSeconds: Double
    /// Frame number of the first, as in Wireshark.
    package var firstFrame: Int
    /// Frame number of the last.
    package var lastFrame: Int
    /// Connection of the first.
    package var stream: Int
}
