import ClusterModel
import Facts
import Platform
import Samples

/// The other nodes, as seen from one host.
struct PeerView {
    /// Maximum nodes probed from one host.
    private static let maxCount = 64

    /// The nodes on that host that share its network namespace.
    let origins: [(node: NodeName, endpoint: Endpoint)]
    let peers: [NodeSample]

    /// - Parameter processes: the server processes on that host.
    init(from processes: [HostProcessFact], in cluster: [NodeSample], files: FileTree) {
        // A containerized server has its own network, so probes from the host don't apply.
        let network = files.link("/proc/self/ns/net")
        let own = Set(processes.filter { files.link("/proc/\($0.pid)/ns/net") == network }.map(\.node))
        origins = cluster.filter { own.contains($0.name) }.map { ($0.name, $0.endpoint) }
        let others = cluster.filter { $0.state == .answered && !own.contains($0.name) && !$0.endpoint.isOnlyLocal }
        // After a failover, the nodes of a shard replicate from each other.
        func shard(of node: NodeSample) -> NodeID? { node.nodes?.myself.map { $0.masterID ?? $0.id } }
        let shards = Set(cluster.filter { own.contains($0.name) }.map(shard))
        let ordered =
            others.filter { shards.contains(shard(of: $0)) } + others.filter { !shards.contains(shard(of: $0)) }
        peers = origins.isEmpty ? [] : Array((others.count > Self.maxCount ? ordered : others).prefix(Self.maxCount))
    }

    /// The ports on which the nodes listen.
    var ports: Set<Int> {
        Set(origins.map(\.endpoint.port).flatMap { [$0, $0 + NodePorts.busOffset] } + peers.flatMap(\.allPorts))
    }
}
