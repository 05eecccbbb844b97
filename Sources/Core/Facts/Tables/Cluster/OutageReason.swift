/// Why a shard or a replication group does not serve requests; the raw values appear in facts and JSON.
package enum OutageReason: String, Sendable, Codable, FactConvertible {
    /// No master owns the slots.
    case unassigned
    /// The master refuses connections, or neither rcdoctor nor its peers can reach it.
    case down
    /// The master accepts connections, but does not reply.
    case unresponsive
    case loading
    case busy
    case clusterDown = "cluster_down"
    /// The Sentinels send clients to a replica, or all servers are replicas.
    case notMaster = "not_master"
    /// Writes block, because of CLIENT PAUSE or a pending shutdown.
    case paused
    case saveFailed = "save_failed"
    case tooFewReplicas = "too_few_replicas"
    case outOfMemory = "out_of_memory"

    /// The code of the error reply, if the master sends one.
    package var errorCode: String? {
        switch self {
        case .loading: "LOADING"
        case .busy: "BUSY"
        case .clusterDown: "CLUSTERDOWN"
        case .notMaster: "READONLY"
        case .saveFailed: "MISCONF"
        case .tooFewReplicas: "NOREPLICAS"
        case .outOfMemory: "OOM"
        case .unassigned, .down, .unresponsive, .paused: nil
        }
    }

    /// Whether there is no master that executes commands, as opposed to one that rejects some of them.
    package var isMasterMissing: Bool { [.unassigned, .down, .unresponsive, .loading, .busy].contains(self) }
}
