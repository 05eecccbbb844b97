/// Cluster events seen on the wire, in chronological order.
package struct TrafficEventFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus, .captureReplication]

    /// Time, RFC 3339 in UTC.
    package var at: PublicText
    /// Frame number, as in Wireshark.
    package var frame: Int
    /// The connection.
    package var stream: Int
    /// The capture.
    package var file: PathText
    /// pfail, pfail_withdrawn, fail, last_heard, back, election, manual_failover, vote, election_lost, promoted,
    /// demoted, update, slots_gained, slots_lost, config_epoch, cluster_down, cluster_up, meet, forgotten,
    /// clusters_joined, server_down, server_up, resync_full, resync_partial, resync_refused, resync_sync,
    /// resync_second_channel, slot_migration or sentinel_promoted.
    package var kind: PublicText
    /// The node that reports or acts.
    package var node: AddressText
    /// The node that the event concerns.
    package var subject: AddressText?
    /// Epoch that it refers to.
    package var epoch: Int?
    /// Slots that it refers to.
    package var slots: PublicText?
    /// Seconds from the start of the capture.
    package var seconds: Double
}
