import ClusterModel
package import Samples

/// A value that changes when a node stops, restarts, sees a failover, or is reconfigured by anyone.
///
/// Sentinels and servers before 7.0 do not count subcommands, so most of their reconfigurations are not detected.
package struct NodeRevision: Sendable, Equatable, Codable {
    private static let reconfiguringCommands: Set = [
        "config|set", "config|rewrite", "config|resetstat", "acl|setuser", "acl|deluser", "acl|load", "replicaof",
        "slaveof", "failover", "client|pause", "client|unpause", "client|kill", "migrate", "function|load",
        "function|restore", "function|delete", "cluster|meet", "cluster|forget", "cluster|replicate", "cluster|reset",
        "cluster|failover", "cluster|setslot", "cluster|addslots", "cluster|addslotsrange", "cluster|delslots",
        "cluster|delslotsrange", "cluster|flushslots", "cluster|migrateslots",
    ]

    private let runID: String?
    private let currentEpoch: Int64?
    private let reconfigurations: Int?

    package init(of node: NodeSample) {
        runID = node.info?["run_id"]
        currentEpoch = node.clusterInfo?.currentEpoch.map { Int64(clamping: $0) }
        reconfigurations = node.details?.calls(of: Self.reconfiguringCommands)
    }
}
