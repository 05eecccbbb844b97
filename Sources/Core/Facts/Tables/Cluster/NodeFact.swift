package import ClusterModel

/// Every known node: its address, whether it responded, and what it reports about itself.
package struct NodeFact: Fact {
    static let filledBy: [CollectorName] = [.connect]
    static let columnNames: ColumnNames = [
        \.connectMilliseconds: "connect_ms",
        \.replyMilliseconds: "reply_ms",
        \.versionNumber: "version_num",
        \.nodeTimeoutMilliseconds: "node_timeout_ms",
    ]

    /// Address that rcdoctor used, host:port: the name of the node in every table.
    package var node: NodeName
    /// Host part of the address.
    package var host: AddressText
    /// Client port.
    package var port: Int
    /// Node ID as reported by the node, or else by its peers; outside a cluster, the run ID.
    package var id: AddressText?
    /// answered; or why not: refused, timed_out (no TCP), unresponsive (TCP accepts, nothing responds), no_password,
    /// wrong_password, no_permission, protected, max_clients, busy, loading, not_cluster, tls, closed, not_redis,
    /// unsupported (a proxy, or Kvrocks), unresolvable, unreachable.
    package var state: PublicText
    /// The verbatim server or system error.
    package var detail: MessageText?
    /// 1 if it was given as a target, 0 if it was found through another node.
    package var seed: Bool
    /// Time to connect, milliseconds.
    package var connectMilliseconds: Double?
    /// Time from sending the commands to the last reply, milliseconds.
    package var replyMilliseconds: Double?
    /// redis or valkey.
    package var flavour: PublicText?
    /// Version, for example 7.0.15.
    package var version: PublicText?
    /// Version as a sortable number: 7.0.15 is 70015.
    package var versionNumber: Int?
    /// Version of the RDB files that it writes, which is the newest that it reads.
    ///
    /// For a release that is newer than this rcdoctor, the real version may be higher.
    package var rdbVersion: Int?
    /// 1 if the server runs in cluster mode.
    package var clusterEnabled: Bool?
    /// master, replica or sentinel, as self-reported.
    package var role: Role?
    /// 1 if the default user needs a password here, 0 if not.
    package var authRequired: Bool?
    /// How many nodes it knows, itself included.
    package var knownNodes: Int?
    /// How many slots it claims itself.
    package var slotsOwned: Int?
    /// Keys in all its databases.
    package var keys: Int?
    /// Seconds since the process started.
    package var uptimeSeconds: Int?
    /// Path of its config file, empty if it runs without one.
    package var configFile: PathText?
    /// Announced cluster bus port.
    package var busPort: Int?
    /// Port on which its cluster bus listens; NULL if its settings could not be read.
    package var listeningBusPort: Int?
    /// Port on which it accepts plain-text clients; NULL if disabled or unknown.
    package var plainPort: Int?
    /// Port on which it accepts TLS clients; NULL if disabled or unknown.
    package var tlsPort: Int?
    /// cluster-node-timeout, milliseconds.
    package var nodeTimeoutMilliseconds: Int?
    /// ACL user of this scan (6.0+).
    package var user: UserNameText?
    /// ID of its shard (7.2+).
    package var shardID: AddressText?
    /// Commands that it knows.
    package var commandCount: Int?
    /// The cloud service that manages it, if any: settings are changed there.
    package var service: PublicText?
    /// Why, if state is tls: tls_expired, tls_untrusted, tls_wrong_name, tls_distrusts (it rejects the client
    /// certificate), tls_only (the scan used no TLS), tls_off (the port does not use TLS), or tls for any other reason.
    package var tlsFailure: ConnectionResult?
    /// 1 if rcdoctor reaches it through a tunnel, a proxy or NAT, so its peers may reach addresses that rcdoctor can't.
    package var forwarded: Bool?
    /// observed, predicted (from its files) or pasted: where the facts about it come from.
    package var origin: Origin?
    /// For a predicted node, the number of its cluster or replication group, from 1; groups are checked separately.
    package var serverGroup: Int?
    /// Why it was not queried, if state does not tell: no_client_certificate, sharding_proxy or proxy_header.
    package var obstacle: ScanObstacle?
}
