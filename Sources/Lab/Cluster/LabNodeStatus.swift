package import ClusterModel

/// One line of `lab status`.
package struct LabNodeStatus: Sendable, Equatable {
    package enum Condition: String, Sendable {
        case answers
        case silent = "no answer"
        case frozen
        case stopped
    }

    package var port: Int
    package var pid: Int32?
    package var condition: Condition
    package var role: Role?
    /// For a replica, the link to its master.
    package var linkIsUp: Bool?
    package var clusterState: String?
    package var knownNodes: Int?
}

extension [LabNodeStatus] {
    /// The nodes know each other already.
    package var isFormed: Bool { contains { ($0.knownNodes ?? 0) > 1 } }

    /// All nodes respond, the cluster (if any) is serving, and every replica replicates from its master.
    package var isHealthy: Bool {
        allSatisfy {
            let clusterState = $0.clusterState ?? "ok"
            return $0.condition == .answers && clusterState == "ok" && $0.linkIsUp != false
        }
    }
}
