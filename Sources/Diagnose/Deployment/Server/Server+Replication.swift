package import ClusterModel
import Facts
import Samples

/// A server's part in replication.
extension Server {
    /// Whether it runs as a master, according to its own INFO.
    package var isMaster: Bool { info?.role == .master }
    package var isReplica: Bool { info?.role == .replica }

    /// Whether this replica receives the writes of its master.
    package var isLinkUp: Bool { info?["master_link_status"] == "up" }
    package var isLinkDown: Bool { info?["master_link_status"] == "down" }
    package var isSyncing: Bool { hasCounted("master_sync_in_progress") }
    /// Whether the replica has not been connected to its master since it started.
    package var hasNeverSynced: Bool { replication?.neverConnected == true }
    package var isWritableReplica: Bool { info?["slave_read_only"] == "0" }
    package var priority: Int? { figure("slave_priority") }
    /// Whether Sentinels omit the replica from SENTINEL REPLICAS; they still count it, and may promote it.
    package var isUnannounced: Bool { info?["replica_announced"] == "0" }
    /// Whether it has returned errors to commands from its master.
    package var hasRejectedReplicatedWrites: Bool { hasCounted("unexpected_error_replies") }

    /// The address that the node replicates from.
    package var masterAddress: Endpoint? {
        info?["master_host"].flatMap { host in info?.integer("master_port").map { Endpoint(host: host, port: $0) } }
    }

    /// The replicas in its INFO.
    package var listedReplicas: [AttachedReplica] { replication?.replicas ?? [] }
    package var connectedReplicaCount: Int? { figure("connected_slaves") }
    /// Whether a replica of this server has requested a full sync that has not ended.
    package var hasWaitingReplica: Bool { listedReplicas.contains { $0.state != "online" } }
    package var fullSyncCount: Int { figure("sync_full") ?? 0 }
    /// Whether a FAILOVER command has not finished.
    package var isFailingOver: Bool { ![nil, "no-failover"].contains(info?["master_failover_state"]) }

    var replication: ReplicationInfo? { info.flatMap { ReplicationInfo($0) } }

    // MARK: - History

    package var replicationID: String? { info?["master_replid"] }
    package var previousReplicationID: String? { info?["master_replid2"] }

    /// Whether the node has continued the replication stream of another master.
    package var wasPromoted: Bool { previousReplicationID?.contains { $0 != "0" } == true }

    /// Whether either node was a replica of the other before its promotion.
    package func sharesReplicationID(with other: Server) -> Bool {
        replies.sample.sharesReplicationID(with: other.replies.sample)
    }

    /// Whether this process has received a replication stream, or a command that changed its role.
    package var hasBeenReplica: Bool { hasCounted("total_net_repl_input_bytes") || hasRun(["replicaof", "slaveof"]) }

    /// Whether the server is a replica that has handed its role over with FAILOVER since its start.
    package var hasHandedOver: Bool { isReplica && hasRun(["failover"]) }

    /// A replica that FAILOVER promotes counts no command, but has received a replication stream.
    package var hasChangedRole: Bool {
        hasRun(["replicaof", "slaveof", "failover"]) || isMaster && mayHaveBeenPromoted
    }

    var mayHaveBeenPromoted: Bool { info?["second_repl_offset"] != "-1" }

    private func hasRun(_ commands: [String]) -> Bool { commandStats.contains { commands.contains($0.command) } }

    /// False if the replica is known to be unfit for an automatic failover.
    var mayBePromoted: Bool {
        guard service.reason?.isMasterMissing != true else { return false }
        guard connection == .answered else { return true }
        guard isClusterNode else { return priority != 0 }
        return isEligible ?? (!hasNeverSynced && self["cluster-replica-no-failover"] != "yes")
    }
}

extension ServerVersion {
    /// Whether this version may write commands to its replicas or its AOF that the other version rejects.
    package func mayHaveCommands(unknownTo other: ServerVersion) -> Bool {
        flavour == other.flavour ? other < self : flavour == .valkey
    }
}
