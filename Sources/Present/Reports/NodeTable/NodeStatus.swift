import ClusterModel
import Nodes

/// One row of the node table; a figure is nil if the node did not report it.
struct NodeStatus: Sendable {

    /// The most serious condition of a node; the raw values appear in JSON.
    enum State: String {
        case up, down, failed, suspected, loading, syncing, lagging, tilt
        case linkDown = "link_down"
        case clusterDown = "cluster_down"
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

    let address: String
    var id: String?
    var role: Role?
    /// The address of a replica's master, or of the successor of a replaced master.
    var master: String?
    /// Nil for a server that is not a member of a cluster.
    var slots: SlotSet?
    var host: String?
    /// The result of querying the node; nil if it was not queried.
    var connection: NodeState?
    var votes = Votes()
    /// Whether the node reports `cluster_state:fail`.
    var isClusterDown = false
    var info: InfoText?
    /// Commands per second as rcdoctor has measured them, without those of monitoring tools.
    var measuredRate: Int?
    /// How many connections rcdoctor had to the node; 0 if the replies were pasted.
    var ownConnections = 0
    /// How many bytes a replica is behind its master.
    private(set) var lag: Int?
    private(set) var isLagging = false

    /// Selects the rows of the table `info` that this type reads.
    static let infoCondition = """
        section IN ('replication', 'keyspace') OR field IN ('used_memory', 'maxmemory', 'connected_clients',
            'maxclients', 'instantaneous_ops_per_sec', 'instantaneous_input_kbps', 'uptime_in_seconds', 'loading',
            'redis_version', 'valkey_version', 'sentinel_tilt')
        """

    var slotCount: Int { slots?.count ?? 0 }
    var ownsSlots: Bool { role == .master && slots?.isEmpty == false }
    /// Whether this is a failed master without slots; CLUSTER NODES does not show which slots it used to own.
    var wasReplaced: Bool { role == .master && hasFailed && slots?.isEmpty == true }
    var keys: Int? { memory == nil ? nil : info?.databases.values.reduce(0) { $0.plus(max(0, $1)) } }
    /// Used memory in bytes.
    var memory: Int? { figure("used_memory") }
    /// The memory limit in bytes; nil if there is no limit.
    var maxMemory: Int? { figure("maxmemory").flatMap { $0 > 0 ? $0 : nil } }
    /// The server's own figure includes the commands of rcdoctor, so it applies only to pasted replies.
    var commandsPerSecond: Int? { ownConnections > 0 ? measuredRate : figure("instantaneous_ops_per_sec") }
    var clients: Int? { info?.clientCount(ownConnections: ownConnections) }
    var maxClients: Int? { figure("maxclients") }
    var uptimeSeconds: Int? { figure("uptime_in_seconds") }
    var version: ServerVersion? { info.flatMap { ServerVersion(info: $0) } }
    /// Whether the node has continued the replication stream of another master.
    var wasPromoted: Bool { info?["master_replid2"]?.contains { $0 != "0" } == true }
    var hasFailed: Bool { connection == .refused || votes.failed > votes.observers / 2 }

    var state: State {
        if connection == .refused { return .down }
        if connection == .loading || info?["loading"] == "1" { return .loading }
        if hasFailed { return .failed }
        if let connection, connection != .answered { return .unknown }
        if let info, info["master_link_status"] == "down" {
            return ReplicationInfo(info)?.isReceivingSync == true ? .syncing : .linkDown
        }
        if votes.failed > 0 || votes.suspected > 0 { return .suspected }
        if isClusterDown { return .clusterDown }
        if isLagging { return .lagging }
        if info?["sentinel_tilt"] == "1" { return .tilt }
        return connection == nil ? .notChecked : .up
    }

    /// Sets the lag of a replica; it is unknown unless the link is up and the master has responded.
    mutating func measureLag(behind master: NodeStatus?) {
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
