import ClusterModel
import Facts
import Samples

extension NodeStatus {
    /// The settings that `service` and `mayBePromoted` read.
    static let settingNames = [
        "save", "stop-writes-on-bgsave-error", "min-replicas-to-write", "cluster-allow-reads-when-down",
        "cluster-replica-no-failover",
    ]

    /// What clients get if they send their requests to this node; an unknown setting is assumed to have its default.
    package var service: ClientImpact.Service {
        switch connection {
        case .answered: serviceOfRunningServer
        case .loading: .unavailable(.loading)
        case .busy: .unavailable(.busy)
        case .unresponsive: .unavailable(peerContact == .lost ? .down : .unresponsive)
        // If its peers are connected, the node runs at an address that rcdoctor does not have.
        case .refused: peerContact == .connected ? .unknown : .unavailable(.down)
        case .noPassword, .wrongPassword, .noPermission, .protected, .maxClients: .unknown
        default: peerContact == .lost ? .unavailable(.down) : .unknown
        }
    }

    /// Follows the checks of `processCommand` in `server.c`.
    private var serviceOfRunningServer: ClientImpact.Service {
        if info?["loading"] == "1" { return .unavailable(.loading) }
        if isClusterDown {
            let allowsReads = settings["cluster-allow-reads-when-down"] == "yes"
            return allowsReads ? .readOnly(.clusterDown) : .unavailable(.clusterDown)
        }
        guard let info else { return .full }
        if info.role == .replica { return .readOnly(.notMaster) }
        if isOutOfMemory(info) { return .readOnly(.outOfMemory) }
        let needsSave = settings["stop-writes-on-bgsave-error"] != "no" && settings["save"] != ""
        if needsSave && info["rdb_last_bgsave_status"] == "err" { return .readOnly(.saveFailed) }
        if info["aof_enabled"] == "1", info["aof_last_write_status"] == "err" { return .readOnly(.saveFailed) }
        // INFO has this field only if at least one replica is required.
        if let replicas = info.integer("min_slaves_good_slaves") {
            let required = settings["min-replicas-to-write"].flatMap { Int($0) } ?? 1
            if replicas < required { return .readOnly(.tooFewReplicas) }
        }
        let isPaused = info["paused_reason"] == "client_pause" || info["shutdown_in_milliseconds"] != nil
        return isPaused || hasBlockedProbe ? .readOnly(.paused) : .full
    }

    private func isOutOfMemory(_ info: InfoText) -> Bool {
        guard let memory, let maxMemory, memory.minus(info.integer("mem_not_counted_for_evict") ?? 0) >= maxMemory,
            let policy = info["maxmemory_policy"]
        else { return false }
        if policy.hasPrefix("allkeys") { return keys == 0 }
        return policy == "noeviction"
            || info.entries(in: "keyspace").allSatisfy { InfoPairs($0.value).integer("expires") == 0 }
    }

    /// Whether the replica has not been connected to its master since it started.
    var hasNeverSynced: Bool { info.flatMap { ReplicationInfo($0) }?.neverConnected == true }

    /// False if the replica is known to be unfit for an automatic failover.
    var mayBePromoted: Bool {
        guard service.reason?.isMasterMissing != true else { return false }
        guard connection == .answered else { return true }
        guard slots != nil else { return info?["slave_priority"] != "0" }
        return isEligible ?? (!hasNeverSynced && settings["cluster-replica-no-failover"] != "yes")
    }
}
