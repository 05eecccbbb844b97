package import ClusterModel
package import Deployment

/// The replica that a Sentinel must promote, although SENTINEL FAILOVER takes no replica.
///
/// Sentinel promotes the responsive replica with the lowest replica-priority above 0. Replication offsets break a tie,
/// so its result can't be predicted.
package struct SentinelChoice: Sendable, Hashable, Codable {
    package let replica: NodeName
    /// The running replicas of the group, including those that `replica-announced no` hides from SENTINEL REPLICAS.
    package let candidates: [NodeName]
    /// The candidates by their names in SENTINEL REPLICAS.
    let listedNames: [String: NodeName]

    /// The other replicas that the Sentinel could promote, sorted.
    ///
    /// A Sentinel refreshes priorities every ten seconds and when a failover starts, so it may use either value.
    ///
    /// - Parameters:
    ///   - entries: the Sentinel's reply to SENTINEL REPLICAS.
    ///   - priorities: the values that the candidates report themselves.
    package func rivals(among entries: [MonitoredInstance], priorities: [NodeName: Int]) -> [NodeName] {
        var values = priorities.mapValues { [$0] }
        var isResponsive = false
        for entry in entries where !entry.isDown && entry.endpoint?.port != 0 {
            guard let name = entry.name, let priority = entry.priority else { continue }
            let node = listedNames[name] ?? NodeName(name)
            values[node, default: []].append(priority)
            if node == replica, entry.isFresh { isResponsive = true }
        }
        let own = values.removeValue(forKey: replica) ?? []
        let limit = isResponsive && !own.contains(0) ? own.max() ?? .max : .max
        return values.filter { $0.value.contains { $0 > 0 && $0 <= limit } }.keys.sorted()
    }
}
