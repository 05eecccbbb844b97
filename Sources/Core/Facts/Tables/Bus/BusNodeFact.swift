package import ClusterModel

/// A cluster member, as described by its latest bus messages.
package struct BusNodeFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]
    static let indexes = [["node"]]
    static let columnNames: ColumnNames = [
        \.isClusterDown: "cluster_down",
        \.sendsExtensions: "extensions",
        \.isFailed: "failed",
        \.epochSeconds: "epoch_s",
        \.lastSeconds: "last_s",
    ]

    /// Its client address.
    package var node: AddressText
    /// Its node ID.
    package var id: AddressText
    /// cluster-announce-ip, if it is set.
    package var announcedIP: AddressText?
    /// cluster-announce-hostname, if it is set.
    package var hostname: AddressText?
    /// Its bus port (4.0+).
    package var busPort: Int?
    /// 0 for 3.0 and 3.2, 1 for all later ones.
    package var busVersion: Int
    /// master or replica.
    package var role: Role?
    /// Node ID of its master.
    package var masterID: AddressText?
    /// Its current epoch.
    package var currentEpoch: Int
    /// Its config epoch; a replica reports its master's.
    package var configEpoch: Int
    /// Its replication offset, bytes.
    package var replicationOffset: Int
    /// 1 if the cluster is down in its view.
    package var isClusterDown: Bool?
    /// Slots that it claims; none for a replica.
    package var slots: PublicText
    /// Slot count.
    package var slotCount: Int
    /// Its shard (7.2+).
    package var shardID: AddressText?
    /// 1 if its pings carry extensions.
    package var sendsExtensions: Bool
    /// 1 if the others consider it failed at the end.
    package var isFailed: Bool
    /// Messages that it sent.
    package var messages: Int
    /// Their size, bytes.
    package var bytes: Int
    /// Time first seen, RFC 3339 in UTC.
    package var firstAt: PublicText
    /// Time last seen.
    package var lastAt: PublicText
    /// Frame last seen.
    package var lastFrame: Int
    /// Host that its messages come from.
    package var host: AddressText
    /// Number of its cluster: members that talk to or gossip about each other.
    package var cluster: Int
    /// Seconds from the start of the capture to the last change of its current epoch.
    package var epochSeconds: Double
    /// Seconds from the start of the capture to its last message.
    package var lastSeconds: Double
    /// 1 if it has cluster-replica-no-failover yes.
    package var noFailover: Bool?
}
