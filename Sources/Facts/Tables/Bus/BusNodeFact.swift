/// A member of the cluster, by its own messages on the bus; the last ones count.
package struct BusNodeFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]

    /// Its client address.
    package var node: String
    /// Its node id.
    package var id: String
    /// cluster-announce-ip, if it is set.
    package var announcedIP: String?
    /// cluster-announce-hostname, if it is set.
    package var hostname: String?
    /// Its bus port (4.0 on).
    package var busPort: Int?
    /// 0 for 3.0 and 3.2, 1 for all later ones.
    package var busVersion: Int
    /// master or replica.
    package var role: String?
    /// Node id of its master.
    package var masterID: String?
    /// Its current epoch.
    package var currentEpoch: Int
    /// Its config epoch; a replica says its master's.
    package var configEpoch: Int
    /// How far it is in the replication stream, bytes.
    package var replicationOffset: Int
    /// 1 if the cluster is down in its view.
    package var isClusterDown: Bool?  // cluster_down
    /// Slots that it claims; none for a replica.
    package var slots: String
    /// How many these are.
    package var slotCount: Int
    /// Its shard (7.2 on).
    package var shardID: String?
    /// 1 if its pings carry extensions.
    package var sendsExtensions: Bool  // extensions
    /// 1 if the others hold it for failed at the end.
    package var isFailed: Bool  // failed
    /// Messages that it sent.
    package var messages: Int
    /// Bytes of these.
    package var bytes: Int
    /// Time of the first, RFC 3339 in UTC.
    package var firstAt: String
    /// Time of the last.
    package var lastAt: String
    /// Frame of the last.
    package var lastFrame: Int
    /// Host that its messages come from.
    package var host: String
    /// Number of the cluster that it belongs to: members that speak to each other or of each other.
    package var cluster: Int
    /// Seconds from the start of the capture to the last change of its current epoch.
    package var epochSeconds: Double  // epoch_s
    /// Seconds from the start of the capture to its last message.
    package var lastSeconds: Double  // last_s
    /// 1 if it has cluster-replica-no-failover yes.
    package var noFailover: Bool?
}
