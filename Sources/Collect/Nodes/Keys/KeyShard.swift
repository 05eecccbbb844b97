import ClusterModel
import Facts
import Keyspace
import Samples

/// A master and its replicas, limited to those that responded.
struct KeyShard: Sendable {
    /// The master; a replica if the master did not respond.
    let node: NodeSample
    /// A replica that has the same data now.
    var replica: NodeSample?
    /// Why none of the master's replicas can be read; nil if one can, or if there are none.
    var replicaNote: KeyReport.Note?

    var isMaster: Bool { node.replication?.role == .master }

    /// Keys by database.
    var databases: [Int: Int] { node.info?.databases.filter { $0.value > 0 } ?? [:] }

    var keys: Int { databases.values.reduce(0) { $0.plus($1) } }

    /// Finds the shards, and the nodes whose keys can't be read, with the reason.
    static func all(in nodes: [NodeSample]) -> (shards: [KeyShard], missing: [(node: NodeName, reason: String)]) {
        let servers = nodes.filter { $0.state == .answered && !$0.isSentinel && $0.info?.integer("loading") != 1 }
            .sorted { $0.name < $1.name }
        let replicas = servers.filter { $0.replication?.role == .replica }
        var shards = servers.filter { $0.replication?.role == .master }.map { KeyShard(node: $0) }
        var replicasByShard = Dictionary(grouping: replicas) { $0.shardKey }
        for index in shards.indices {
            let master = shards[index].node
            let own = replicasByShard.removeValue(forKey: master.shardKey) ?? []
            let inSync = own.filter { $0.isInSync(with: master) }
            shards[index].replica = inSync.first(where: \.isSeed) ?? inSync.first
            if inSync.isEmpty, !own.isEmpty || !master.attachedReplicas.isEmpty {
                shards[index].replicaNote = replicaNote(for: master, among: nodes)
            }
        }
        // A replica that has not synced yet has another replication ID than its master.
        let read = Set(servers.flatMap(\.clientEndpoints))
        for group in replicasByShard.sorted(by: { $0.key < $1.key }).map(\.value) {
            let orphans = group.filter { $0.masterAddress.map(read.contains) != true }
            let newest = orphans.max {
                let leftOffset = $0.replication?.replicaOffset ?? 0
                let rightOffset = $1.replication?.replicaOffset ?? 0
                return leftOffset < rightOffset
            }
            if let newest { shards.append(KeyShard(node: newest)) }
        }
        return (shards, missing(nodes, servers: servers, shards: shards))
    }

    private static func replicaNote(for master: NodeSample, among nodes: [NodeSample]) -> KeyReport.Note {
        let attached = master.attachedReplicas
        guard let replica = nodes.first(where: { attached.contains($0.endpoint) && $0.state != .answered }) else {
            return .noReplicaInSync
        }
        return .replicaNotRead(replica: replica.name.text, reason: replica.failure)
    }

    private static func missing(
        _ nodes: [NodeSample],
        servers: [NodeSample],
        shards: [KeyShard]
    ) -> [(node: NodeName, reason: String)] {
        func reason(_ node: NodeSample?) -> String {
            node?.state == .answered ? "the node is loading its dataset" : node?.failure ?? "the node is unreachable"
        }
        let views = servers.compactMap(\.nodes)
        guard let view = views.max(by: { $0.nodes.count < $1.nodes.count }) else {
            let known = Set(servers.flatMap { [$0.endpoint] + $0.attachedReplicas })
            return nodes.filter { !$0.isSentinel && !known.contains($0.endpoint) }.map { ($0.name, reason($0)) }
        }
        let read = Set(shards.map(\.node.shardKey))
        var covered = SlotSet()
        for shard in shards { covered.formUnion(shard.node.nodes?.myself?.slots ?? SlotSet()) }
        return view.nodes.filter { !$0.slots.subtracting(covered).isEmpty && !read.contains("\($0.id)") }.map { line in
            (NodeName(line.endpoint?.description ?? line.id.text), reason(nodes.first { $0.endpoint == line.endpoint }))
        }
    }
}

extension NodeSample {
    fileprivate var replication: ReplicationInfo? { info.flatMap { ReplicationInfo($0) } }

    /// Identifies the shard: the master's node ID, or outside a cluster the replication ID.
    fileprivate var shardKey: String {
        guard let myself = nodes?.myself else { return info?["master_replid"] ?? name.text }
        return "\(myself.masterID ?? myself.id)"
    }

    fileprivate var masterAddress: Endpoint? {
        guard let link = replication, let host = link.masterHost, let port = link.masterPort else { return nil }
        return Endpoint(host: host, port: port).advertised(by: endpoint)
    }

    fileprivate var attachedReplicas: [Endpoint] {
        replication?.replicas.map { Endpoint(host: $0.ip, port: $0.port).advertised(by: endpoint) } ?? []
    }

    /// Nodes are queried milliseconds apart, so a second of writes and 1% of the keys may differ.
    fileprivate func isInSync(with master: NodeSample) -> Bool {
        guard let info, let theirs = master.info, let link = replication, link.linkStatus == .up,
            !link.syncInProgress, info["master_replid"] == theirs["master_replid"],
            let offset = link.replicaOffset, let end = master.replication?.masterReplOffset
        else { return false }
        let input = theirs["instantaneous_input_kbps"].flatMap(Double.init) ?? 0
        let own = info.databases
        let expected = theirs.databases
        return Double(end.minus(offset)) <= max(65_536, input * 1024)
            && Set(own.keys).union(expected.keys).allSatisfy { database in
                let keys = expected[database] ?? 0
                return (own[database] ?? 0).minus(keys).magnitude <= keys.magnitude / 100
            }
    }
}
