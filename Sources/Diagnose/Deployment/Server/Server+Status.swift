import ClusterModel
import Facts

/// How the other nodes see a server, and its line in the node table.
extension Server {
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
    struct FailureFlags {
        var observers = 0
        var failed = 0
        var suspected = 0
    }

    /// Whether the other servers reach a node; this matters only if rcdoctor can't.
    enum PeerContact {
        case connected, lost, unknown
    }

    package var slotCount: Int { listedSlots?.count ?? 0 }

    package var ownsSlots: Bool { role == .master && listedSlots?.isEmpty == false }

    /// Whether this is a failed master without slots; CLUSTER NODES does not show which slots it used to own.
    package var wasReplaced: Bool { role == .master && hasFailed && listedSlots?.isEmpty == true }

    /// The server's own figure includes the commands of rcdoctor, so it applies only to pasted replies.
    package var commandsPerSecond: Int? { ownConnections > 0 ? measuredRate : figure("instantaneous_ops_per_sec") }

    package var hasFailed: Bool { connection == .refused || flags.failed > flags.observers / 2 }

    /// The names under which Sentinels monitor this node as a master, sorted.
    package var sentinelGroups: [String] { Set(sentinelReports.map(\.group)).sorted() }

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
        if isLinkDown { return replication?.isReceivingSync == true ? .syncing : .linkDown }
        if flags.failed > 0 || flags.suspected > 0 { return .suspected }
        if isClusterDown { return .clusterDown }
        if role == .master, case .readOnly = service { return .readOnly }
        if hasOpenSlot { return .openSlot }
        if isLagging { return .lagging }
        if info?["sentinel_tilt"] == "1" { return .tilt }
        return connection == nil ? .notChecked : .up
    }

    /// Sets the lag of a replica; it is unknown unless the link is up and the master has responded.
    package mutating func measureLag(behind master: Server?) {
        lag = nil
        isLagging = false
        guard isLinkUp, let offset = figure("slave_repl_offset"),
            let masterInfo = master?.info, let end = master?.figure("master_repl_offset")
        else { return }
        lag = max(0, end - offset)
        // The two offsets are read at different times, so two seconds of the master's input are tolerated.
        let inputRate = (masterInfo["instantaneous_input_kbps"].flatMap { Double($0) } ?? 0) * 1024
        let entry = ReplicationInfo(masterInfo)?.replicas.first { "\(Endpoint(host: $0.ip, port: $0.port))" == address }
        let lagSeconds = entry?.lag ?? 0
        isLagging = Double(end - offset) > max(1_048_576, 2 * inputRate) || lagSeconds >= 5
    }
}
