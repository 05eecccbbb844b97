package import ClusterModel

/// The failovers and restarts of a node that were requested, and so are no sign of a fault.
///
/// The evidence comes from the servers, so it covers requests by any tool. A node without such events has no row.
package struct MaintenanceFact: Fact {
    static let filledBy: [CollectorName] = [.info, .serverLog]

    /// Address of the server or Sentinel.
    package var node: NodeName
    /// Requested failovers since the start of the process: CLUSTER FAILOVER, FAILOVER or SENTINEL FAILOVER.
    package var failovers: Int
    /// Requested failovers in the last ten minutes of its log, which also covers earlier processes.
    package var recentFailovers: Int
    /// Its share of a rolling restart in those ten minutes: clean shutdowns as a replica or Sentinel, at most one for
    /// each recent requested failover of any node.
    package var recentRestarts: Int
}
