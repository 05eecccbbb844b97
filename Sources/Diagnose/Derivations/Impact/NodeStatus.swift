package import ClusterModel
package import Samples

/// The state of one node, for `ClientImpact` and the node table; a figure is nil if the node did not report it.
package struct NodeStatus: Sendable {

    /// The most serious condition of a node; the raw values appear in JSON.
    package enum State: String {
        case up, down, failed, suspected, loading, syncing, lagging, tilt
        case linkDown = "link_down"
        case clusterDown = "cluster_down"
        /// A master that rejects or blocks writes, for the reason in `service`.
        case readOnly = "read_only"
        case openSlot = "open_slot"
        case notChecked = "not_checked"
        /// The node could not be queried, for the reason in `connection`.
        case unknown
    }

    /// How many other nodes know this node, mark it as FAIL, and mark it as PFAIL.
    struct Votes {
        var observers = 0
        var failed = 0
        var suspected = 0
    }

    /// Whether the other servers reach a node; this matters only if rcdoctor can't.
    enum PeerContact {
        case connected, lost, unknown
    }

    /// One Sentinel's statement that a node is the master of a group.
    struct SentinelReport {
        let group: String
        let flags: String
        /// Nil if peers reject PING: SENTINEL CKQUORUM does not count them, although they may vote.
        ///
        /// Seen with Redis 6.2.6 and 8.6.2, and Valkey 9.1.0.
        let hasQuorum: Bool?
    }

    package let address: String
    package var id: String?
    package var role: Role?
    /// The address of a replica's master, or of the successor of a replaced master.
    package var master: String?
    /// Nil for a server that is not a member of a cluster.
    package var slots: SlotSet?
    package var host: String?
    /// The result of querying the node; nil if it was not queried.
    package var connection: NodeState?
    var votes = Votes()
    /// Whether the node reports `cluster_state:fail`.
    var isClusterDown = false
    /// The node's `cluster_slots_assigned`.
    var assignedSlotCount: Int?
    /// Whether the node is importing or migrating a slot.
    var hasOpenSlot = false
    /// Whether a probe has found writes paused; only recent servers report that in INFO.
    var hasBlockedProbe = false
    /// The contact of cluster nodes and replicas; see `peerContact`.
    var memberContact = PeerContact.unknown
    var sentinelReports: [SentinelReport] = []
    /// The result of the simulated election in the table `takeover`; nil without a full examination.
    var isEligible: Bool?
    /// The values of `settingNames`, as far as they could be read.
    var settings: [String: String] = [:]
    package var info: InfoText?
    /// Commands per second as rcdoctor has measured them, without those of monitoring tools.
    package var measuredRate: Int?
    /// How many connections rcdoctor had to the node; 0 if the replies were pasted.
    package var ownConnections = 0
    /// How many bytes a replica is behind its master.
    package private(set) var lag: Int?
    package private(set) var isLagging = false

    /// Selects the rows of the table `info` that this type reads.
    static let infoCondition = """
        section IN ('replication', 'keyspace') OR field IN ('used_memory', 'maxmemory', 'connected_clients',
            'maxclients', 'instantaneous_ops_per_sec', 'instantaneous_input_kbps', 'uptime_in_seconds', 'loading',
            'redis_version', 'valkey_version', 'sentinel_tilt', 'maxmemory_policy', 'mem_not_counted_for_evict',
            'rdb_last_bgsave_status', 'aof_enabled', 'aof_last_write_status', 'paused_reason',
            'shutdown_in_milliseconds')
        """

    package var name: NodeName { NodeName(address) }
    package var slotCount: Int { slots?.count ?? 0 }
    package var ownsSlots: Bool { role == .master && slots?.isEmpty == false }
    /// Whether this is a failed master without slots; CLUSTER NODES does not show which slots it used to own.
    package var wasReplaced: Bool { role == .master && hasFailed && slots?.isEmpty == true }
    package var keys: Int? { memory == nil ? nil : info?.databases.values.reduce(0) { $0.plus(max(0, $1)) } }
    /// Used memory in bytes.
    package var memory: Int? { figure("used_memory") }
    /// The memory limit in bytes; nil if there is no limit.
    package var maxMemory: Int? { figure("maxmemory").flatMap { $0 > 0 ? $0 : nil } }
    /// The server's own figure includes the commands of rcdoctor, so it applies only to pasted replies.
    package var commandsPerSecond: Int? { ownConnections > 0 ? measuredRate : figure("instantaneous_ops_per_sec") }
    package var maxClients: Int? { figure("maxclients") }
    package var uptimeSeconds: Int? { figure("uptime_in_seconds") }
    package var version: ServerVersion? { info.flatMap { ServerVersion(info: $0) } }
    /// Whether the node has continued the replication stream of another master.
    package var wasPromoted: Bool { info?["master_replid2"]?.contains { $0 != "0" } == true }
    package var hasFailed: Bool { connection == .refused || votes.failed > votes.observers / 2 }

    /// The names under which Sentinels monitor this node as a master, sorted.
    package var sentinelGroups: [String] { Set(sentinelReports.map(\.group)).sorted() }

    /// The number of clients, without rcdoctor and a replica's link to its master, which `connected_clients` includes.
    package var clients: Int? {
        let masterLinks = info?["master_link_status"] == "up" ? 1 : 0
        return info?.clientCount(ownConnections: ownConnections).map { max(0, $0 - masterLinks) }
    }

    /// The opinion of the majority of the node's Sentinels, or else that of the other members.
    var peerContact: PeerContact {
        guard !sentinelReports.isEmpty, memberContact != .connected || connection != .refused else {
            return memberContact
        }
        func isFlaggedByMajority(_ flag: String) -> Bool {
            sentinelReports.count { $0.flags.contains(flag) } > sentinelReports.count / 2
        }
        if isFlaggedByMajority("s_down") { return .lost }
        return isFlaggedByMajority("disconnected") ? .unknown : .connected
    }

    package var state: State {
        if connection == .refused { return .down }
        if connection == .loading || info?["loading"] == "1" { return .loading }
        if hasFailed { return .failed }
        if let connection, connection != .answered { return .unknown }
        if let info, info["master_link_status"] == "down" {
            return ReplicationInfo(info)?.isReceivingSync == true ? .syncing : .linkDown
        }
        if votes.failed > 0 || votes.suspected > 0 { return .suspected }
        if isClusterDown { return .clusterDown }
        if role == .master, case .readOnly = service { return .readOnly }
        if hasOpenSlot { return .openSlot }
        if isLagging { return .lagging }
        if info?["sentinel_tilt"] == "1" { return .tilt }
        return connection == nil ? .notChecked : .up
    }

    /// Sets the lag of a replica; it is unknown unless the link is up and the master has responded.
    package mutating func measureLag(behind master: NodeStatus?) {
        lag = nil
        isLagging = false
        guard info?["master_link_status"] == "up", let offset = figure("slave_repl_offset"),
            let masterInfo = master?.info, let end = master?.figure("master_repl_offset")
        else { return }
        lag = max(0, end - offset)
        // The two offsets are read at different times, so two seconds of the master's input are tolerated.
        let inputRate = (masterInfo["instantaneous_input_kbps"].flatMap { Double($0) } ?? 0) * 1024
        let entry = ReplicationInfo(masterInfo)?.replicas.first { "\(Endpoint(host: $0.ip, port: $0.port))" == address }
        let lagSeconds = entry?.lag ?? 0
        isLagging = Double(end - offset) > max(1_048_576, 2 * inputRate) || lagSeconds >= 5
    }

    private func figure(_ field: String) -> Int? { info?.integer(field).flatMap { $0 < 0 ? nil : $0 } }
}
