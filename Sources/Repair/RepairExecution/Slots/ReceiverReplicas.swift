import ClusterModel
import Gate
import Platform

/// Waits until the replicas of a master have the keys that it has imported.
///
/// The source's replicas delete each key that is migrated. If the target failed before its own replicas had the key,
/// the failover would lose it. Replicas acknowledge only once a second, so each one is asked for its offset, and the
/// master's list counts for those that rcdoctor can't reach.
struct ReceiverReplicas: Sendable {
    /// A point in the master's replication stream.
    struct Mark: Sendable {
        fileprivate let replicationID: String?
        fileprivate let offset: Int
    }

    /// How far the replicas are.
    private struct Progress {
        var behind: [NodeName] = []
        /// Grows while any of them receives something.
        var received = 0
        var isSyncing = false
    }

    /// How long a planned migration waits while no replica makes progress.
    private static let stallTimeout: Duration = .seconds(30)
    /// The limit for replicas that make progress, because a full sync may fail and begin again forever.
    private static let syncTimeout: Duration = .seconds(1800)
    private static let repairTimeout: Duration = .seconds(3)
    private static let queryTimeout: Duration = .seconds(2)
    /// A connected replica acknowledges every second.
    private static let maxLagSeconds = 2

    private let master: NodeName
    private let connections: RepairConnections
    /// A repair waits only briefly, and only for replicas that are connected.
    private let isPlanned: Bool
    /// The replicas that respond to rcdoctor.
    private let replicas: [NodeName]
    /// How many replicas the master has to list; those that join later get the keys with their full sync.
    private let listedCount: Int

    init(of move: SlotMove, isPlanned: Bool, connections: RepairConnections) async throws(RepairError) {
        master = move.target.node
        self.connections = connections
        self.isPlanned = isPlanned
        let members = try await connections.view(of: master).attachedReplicas(of: move.target.id)
        let known = members.filter { !$0.flags.contains(.fail) }.compactMap { connections.names[$0.id] }
        replicas = await known.concurrentMap { replica -> NodeName? in
            guard let info = try? await Self.replication(of: replica, connections: connections) else { return nil }
            return isPlanned || info["master_link_status"] == "up" ? replica : nil
        }.compactMap(\.self)
        let listed = Self.listedReplicas(in: try await connections.info("replication", of: master, lane: .replicas))
        listedCount = listed.count { isPlanned || $0.state == "online" && $0.lag ?? 0 <= Self.maxLagSeconds }
    }

    /// The end of what the master has imported so far; nil if it has no replica to wait for.
    func mark() async throws(RepairError) -> Mark? {
        guard !replicas.isEmpty || listedCount > 0 else { return nil }
        let info = try await connections.info("replication", of: master, lane: .replicas)
        return info.integer("master_repl_offset").map { Mark(replicationID: info["master_replid"], offset: $0) }
    }

    /// Waits until the replicas have reached a mark, and returns those that have not.
    func replicas(behind mark: Mark?, report: (String) -> Void) async throws(RepairError) -> [NodeName] {
        guard let mark else { return [] }
        let clock = connections.clock
        let start = clock.now
        var lastChange = (time: start, received: 0)
        while true {
            let progress = try await progress(towards: mark)
            if progress.received != lastChange.received || progress.isSyncing {
                lastChange = (clock.now, progress.received)
            }
            let waited = clock.now - start
            let hasTimeLeft =
                isPlanned
                ? clock.now - lastChange.time < Self.stallTimeout && waited < Self.syncTimeout
                : waited < Self.repairTimeout
            guard !progress.behind.isEmpty, hasTimeLeft, !Task.isCancelled else { return progress.behind }
            let isSlow = waited > .seconds(1)
            if isSlow { report("waiting for the replica \(progress.behind.joined(separator: ", "))") }
            await clock.wait(for: .milliseconds(isSlow ? 200 : 5))
        }
    }

    private func progress(towards mark: Mark) async throws(RepairError) -> Progress {
        var progress = Progress()
        for replica in replicas {
            let info = try? await Self.replication(of: replica, connections: connections)
            let offset = info?["master_replid"] == mark.replicationID ? info?.integer("slave_repl_offset") : nil
            if offset ?? -1 < mark.offset || info?["master_link_status"] != "up" { progress.behind.append(replica) }
            progress.received = progress.received.plus(offset ?? 0)
            if info?["master_sync_in_progress"] == "1" { progress.isSyncing = true }
        }
        if progress.behind.isEmpty, replicas.count >= listedCount { return progress }

        let listed = Self.listedReplicas(in: try await connections.info("replication", of: master, lane: .replicas))
        let lagging = listed.filter { $0.state != "online" || $0.offset ?? -1 < mark.offset }
        if listed.count - lagging.count >= max(replicas.count, listedCount) { return Progress() }
        if progress.behind.isEmpty { progress.behind = lagging.map { NodeName(Endpoint(host: $0.ip, port: $0.port)) } }
        progress.received = listed.reduce(progress.received) { $0.plus(Int($1.offset ?? 0)) }
        if listed.contains(where: { $0.state != "online" }) { progress.isSyncing = true }
        return progress
    }

    private static func replication(of node: NodeName, connections: RepairConnections) async throws(RepairError)
        -> InfoText
    {
        try await connections.info("replication", of: node, lane: .replicas, within: queryTimeout)
    }

    /// Tools that only read the replication stream announce no port.
    private static func listedReplicas(in info: InfoText) -> [AttachedReplica] {
        ReplicationInfo(info)?.replicas.filter { $0.port > 0 } ?? []
    }
}
