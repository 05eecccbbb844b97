package import ClusterModel
import Facts
package import Samples

/// A master, a replica or another Sentinel, as a Sentinel lists it; times are in milliseconds.
package struct MonitoredInstance: Sendable {
    private let entry: SentinelEntry

    package init(_ entry: SentinelEntry) { self.entry = entry }

    package var name: String? { entry.text("name") }
    package var endpoint: Endpoint? { entry.endpoint }
    package var isDown: Bool { entry.hasFlag("s_down") }
    package var isDisconnected: Bool { entry.hasFlag("disconnected") }
    /// Whether the entry is a master without any other flag, such as `s_down` or `failover_in_progress`.
    package var isUnflaggedMaster: Bool { entry.isUnflaggedMaster }
    /// The time since its last valid reply to PING.
    package var silence: Int? { entry.integer("last-ok-ping-reply") }
    /// The role in its last INFO, and for how long it has had that role.
    package var reportedRole: Role? { Role(reported: entry.text("role-reported")) }
    package var timeInRole: Int? { entry.integer("role-reported-time") }

    package var priority: Int? { entry.integer("slave-priority") }
    /// Whether the last replies are well within Sentinel's limits for a promotion: 5 s for PING, and 30 s for INFO.
    package var isFresh: Bool { !isDisconnected && silence ?? 0 < 3000 && entry.integer("info-refresh") ?? 0 < 25_000 }

    package var quorum: Int? { entry.integer("quorum") }
    package var configEpoch: Int? { entry.integer("config-epoch") }
    var replicaCount: Int? { entry.integer("num-slaves") }
    package var hasScripts: Bool {
        ["notification-script", "client-reconfig-script"].contains { entry.text($0) != nil }
    }

    /// The options of SENTINEL SET that time the failover of a master.
    package var failoverOptions: [(name: String, value: String)] {
        ["down-after-milliseconds", "failover-timeout", "parallel-syncs"].compactMap { name in
            entry.text(name).map { (name, $0) }
        }
    }
}

/// The instances that a Sentinel lists for one group.
package struct MonitoredGroup: Sendable {
    package let master: MonitoredInstance
    package let replicas: [MonitoredInstance]
    let sentinels: [MonitoredInstance]
}

extension Server {
    /// The groups of a running Sentinel; empty for a server.
    package var monitoredGroups: [MonitoredGroup] {
        (replies.sample.sentinel?.masters ?? []).map {
            MonitoredGroup(
                master: MonitoredInstance($0.line),
                replicas: $0.replicas.map(MonitoredInstance.init),
                sentinels: $0.sentinels.map(MonitoredInstance.init)
            )
        }
    }

    /// Whether this Sentinel does not let rcdoctor list its masters, replicas or peers.
    package var deniesLists: Bool { replies.sample.sentinel?.refusal != nil }

    /// Whether the node has responded, and, as a Sentinel, has replied to the queries about all its groups.
    package var isFullyExamined: Bool { isExamined && replies.sample.sentinel?.isComplete != false }
}

extension Deployment {
    package func sentinels(monitoring master: NodeName) -> [Copies.Sentinel] {
        copies.sentinels.filter { $0.master == master }
    }

    package func sentinel(_ node: NodeName, of group: String) -> Copies.Sentinel? {
        copies.sentinels.first { $0.node == node && $0.group == group }
    }

    package func group(of sentinel: Copies.Sentinel) -> MonitoredGroup? {
        running(sentinel.node)?.monitoredGroups.first { $0.master.name == sentinel.group }
    }

    /// The server that an entry of a Sentinel refers to.
    package func node(of instance: MonitoredInstance, at sentinel: Copies.Sentinel) -> NodeName? {
        instance.endpoint.map { copies.node(at: $0.advertised(by: running(sentinel.node)?.endpoint ?? $0)) }
    }

    /// The replica's entry in SENTINEL REPLICAS; nil unless the Sentinel considers the replica to be up.
    package func entry(for replica: NodeName, at sentinel: Copies.Sentinel) -> MonitoredInstance? {
        running(sentinel.node)?.monitoredGroups.flatMap(\.replicas).first {
            node(of: $0, at: sentinel) == replica && !$0.isDown
        }
    }

    /// Whether a node, which may not respond, is a Sentinel according to its config file or to other Sentinels.
    package func isSentinel(_ node: NodeName) -> Bool {
        hosts.stopped[node]?.isSentinel == true
            || queried.flatMap(\.monitoredGroups).flatMap(\.sentinels).contains {
                $0.endpoint.map(NodeName.init) == node
            }
    }

    /// Whether anything suggests that Sentinels monitor these servers.
    package func showsSentinels(at servers: [Server]) -> Bool {
        scan.guesses.contains { $0.sought == .sentinel } || servers.contains(where: \.hasSentinelClients)
    }

    /// The servers that a Sentinel lists under two addresses, or will as soon as it has queried their master.
    ///
    /// With resolve-hostnames and announce-hostnames, a Sentinel keeps a former master under its host name, and adds
    /// the IP address that the new master reports. The next failover promotes one entry, and makes the other entry
    /// replicate from it, which leaves no master. Seen on Redis 7.2.11 and 8.8.0, and on Valkey 9.1.0.
    package func serversListedTwice(by sentinel: Copies.Sentinel) -> [NodeName] {
        guard let group = group(of: sentinel) else { return [] }
        let comparesHostNames = ([group.master] + group.replicas).contains { $0.endpoint?.hostIsAddress == false }
        var listed: Set = [sentinel.master]
        var duplicates: Set<NodeName> = []
        for entry in group.replicas where !entry.isDown && entry.priority != 0 {
            guard let address = entry.endpoint, let server = node(of: entry, at: sentinel) else { continue }
            let announced = running(server)?["replica-announce-ip"]
            let isListedAsAnnounced = announced.map { $0.isEmpty ? address.hostIsAddress : $0 == address.host }
            let willBeAdded = comparesHostNames && isListedAsAnnounced == false
            if !listed.insert(server).inserted || willBeAdded { duplicates.insert(server) }
        }
        return duplicates.sorted()
    }
}
