/// Section `replication` of `INFO`, with version differences normalized; nil means unknown.
package struct ReplicationInfo: Sendable, Hashable {

    package enum LinkStatus: String, Sendable, Hashable {
        case up
        case down
    }

    package var role: Role
    package var masterHost: String?
    package var masterPort: Int?
    /// The replica's link to its master.
    package var linkStatus: LinkStatus?
    /// For how many seconds the link has been down; nil when it is up, or was never up since the process started.
    package var downSeconds: Int?
    /// The link has not been up since this process started.
    package var neverConnected = false
    /// Seconds since the master last sent anything; nil while not connected.
    package var lastIOSeconds: Int?
    /// As the replica reports it; this alone does not mean that data is arriving.
    package var syncInProgress = false
    /// Whether the data of a full sync is arriving.
    ///
    /// False while the master prepares the data. Also false for a Valkey 9.1 replica that its master keeps rejecting,
    /// which constantly reports `master_sync_in_progress:1` with `master_sync_left_bytes:-1`.
    package var isReceivingSync = false
    /// Whether FAILOVER has made this node a replica, and the target has not yet confirmed its promotion.
    package var isInFailoverHandshake = false
    /// The replica's offset in its master's stream, in bytes.
    package var replicaOffset: Int64?
    /// The end of this node's own stream in bytes.
    package var masterReplOffset: Int64?
    /// The ID of the replication stream that this node produces or follows.
    package var replicationID: String?
    /// The ID before the last promotion; all zeros if there was none.
    package var previousReplicationID: String?
    /// The replicas attached to this node.
    package var replicas: [AttachedReplica] = []

    /// The listed replicas that may be the server at this address: the one with the address, or else, because the master
    /// may see another host behind NAT, all with the port.
    package func replicas(possiblyAt address: Endpoint) -> [AttachedReplica] {
        let withPort = replicas.filter { $0.port == address.port }
        let exact = withPort.filter { $0.ip == address.host }
        return exact.isEmpty ? withPort : exact
    }

    /// Whether the link is up, and the master has sent something as recently as a running master would.
    ///
    /// The link to a host that has lost power stays up for `repl-timeout`. A master pings every ten seconds, and passes
    /// on the hello message of each Sentinel every two seconds.
    package func hearsMaster(underSentinel: Bool) -> Bool {
        linkStatus == .up && (lastIOSeconds ?? 0) < (underSentinel ? 5 : 15)
    }
}

// MARK: - Parsing

extension ReplicationInfo {
    /// Reads the section; nil when `INFO` did not hold it or names an unknown role.
    ///
    /// Source: `genRedisInfoString` in `server.c`.
    package init?(_ info: InfoText) {
        guard let role = info.role, role != .sentinel else { return nil }
        self.init(role: role)
        masterReplOffset = info.integer("master_repl_offset").map(Int64.init)
        replicationID = info["master_replid"]
        previousReplicationID = info["master_replid2"]
        replicas = info.entries(withPrefix: "slave").filter { Self.isReplicaLine($0.field) }.map {
            AttachedReplica($0.value)
        }
        if role == .replica { readLink(info) }
    }

    private mutating func readLink(_ info: InfoText) {
        masterHost = info["master_host"]
        masterPort = info.integer("master_port")
        linkStatus = info["master_link_status"].flatMap(LinkStatus.init)
        readDownTime(info.integer("master_link_down_since_seconds"))
        lastIOSeconds = info.integer("master_last_io_seconds_ago").flatMap { $0 < 0 ? nil : $0 }
        replicaOffset = info.integer("slave_repl_offset").map(Int64.init)
        syncInProgress = info.integer("master_sync_in_progress") == 1
        isInFailoverHandshake = info["master_failover_state"] == "failover-in-progress"
        let left = info.integer("master_sync_left_bytes") ?? -1
        let read = info.integer("master_sync_read_bytes") ?? 0
        isReceivingSync = syncInProgress && (left != -1 || read > 0)
    }

    // A replica that never connected reports -1 since 6.2, and the seconds since 1970 in older versions.
    private mutating func readDownTime(_ seconds: Int?) {
        guard let seconds, linkStatus != .up else { return }
        neverConnected = seconds < 0 || seconds >= 1_000_000_000
        downSeconds = neverConnected ? nil : seconds
    }

    private static func isReplicaLine(_ field: String) -> Bool {
        let digits = field.utf8.dropFirst(5)
        return field.hasPrefix("slave") && !digits.isEmpty
            && digits.allSatisfy((UInt8(ascii: "0")...UInt8(ascii: "9")).contains)
    }
}
