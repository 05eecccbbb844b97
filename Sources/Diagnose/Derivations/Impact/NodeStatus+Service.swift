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
        // INFO has this field only if at least one replica is required.
        if let reason = writeRefusal(goodReplicas: info.integer("min_slaves_good_slaves")) { return .readOnly(reason) }
        let isPaused = info["paused_reason"] == "client_pause" || info["shutdown_in_milliseconds"] != nil
        return isPaused || hasBlockedProbe ? .readOnly(.paused) : .full
    }

    /// Why the server would reject writes as a master; `settings` take precedence over INFO.
    ///
    /// - Parameter goodReplicas: nil if min-replicas-to-write is not in effect.
    func writeRefusal(goodReplicas: Int?) -> OutageReason? {
        guard let info else { return nil }
        if isOutOfMemory(info) { return .outOfMemory }
        let needsSave = settings["stop-writes-on-bgsave-error"] != "no" && settings["save"] != ""
        if needsSave && info["rdb_last_bgsave_status"] == "err" { return .saveFailed }
        if info["aof_enabled"] == "1", info["aof_last_write_status"] == "err" { return .saveFailed }
        let required = settings["min-replicas-to-write"].flatMap { Int($0) } ?? 1
        return goodReplicas.map { $0 < required } == true ? .tooFewReplicas : nil
    }

    /// The memory limit in bytes; `Int.max` if there is none.
    var memoryLimit: Int {
        (settings["maxmemory"].flatMap { Int($0) } ?? maxMemory).flatMap { $0 > 0 ? $0 : nil } ?? .max
    }

    var isAtMemoryLimit: Bool {
        memory.map { $0.minus(info?.integer("mem_not_counted_for_evict") ?? 0) >= memoryLimit } ?? false
    }

    var evictionPolicy: String? { settings["maxmemory-policy"] ?? info?["maxmemory_policy"] }

    private func isOutOfMemory(_ info: InfoText) -> Bool {
        guard isAtMemoryLimit, let policy = evictionPolicy else { return false }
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
