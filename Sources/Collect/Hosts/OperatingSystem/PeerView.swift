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
        peers = origins.isEmpty ? [] : Array(others.prefix(Self.maxCount))
    }

    /// The ports on which the nodes listen.
    var ports: Set<Int> {
        Set(origins.map(\.endpoint.port).flatMap { [$0, $0 + NodePorts.busOffset] } + peers.flatMap(\.allPorts))
    }
}
