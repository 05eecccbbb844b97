package import ClusterModel
import Platform
import Samples

/// Where to look for nodes whose address the cluster has lost, and for Sentinels that every server rejects.
///
/// A node that is reset, or starts without its nodes.conf, gets a new ID; its peers drop the old ID's address.
package struct LostNodeLocator: Sendable {
    /// Clusters on one host use neighbouring ports: more distant ones are unrelated.
    private static let maxPortDistance = 10
    /// With more hosts than this, a node is not searched for on the others.
    private static let maxVisitedHosts = 3
    /// With more unused combinations of hosts and ports than this, the addresses follow no pattern.
    private static let maxUnusedAddresses = 32
    /// Hosts on which Sentinels are looked for.
    private static let maxHosts = 8

    private let remembered: @Sendable (Set<NodeID>) -> [Endpoint]
    private let listeningPorts: @Sendable () -> Set<Int>
    /// Returns the addresses in the last scan that included one of the given targets.
    package var lastScan: @Sendable ([Endpoint]) -> [Endpoint] = { _ in [] }
    /// Replication peers that a member has logged or listed before; they may be sent credentials.
    package var extraCandidates: Set<Endpoint> = []
    /// Members outside a cluster that no running node may list; unlike candidates, they count even if they are down.
    package var knownMembers: Set<Endpoint> = []

    /// - Parameters:
    ///   - listeningPorts: returns the listening ports of this host.
    ///   - remembered: returns the last known addresses of the nodes with the given IDs.
    package init(
        listeningPorts: @escaping @Sendable () -> Set<Int> = { [] },
        remembered: @escaping @Sendable (Set<NodeID>) -> [Endpoint] = { _ in [] }
    ) {
        self.listeningPorts = listeningPorts
        self.remembered = remembered
    }

    /// The ports on which anything listens on this host.
    package static let ownPorts: @Sendable () -> Set<Int> = { Set(ListeningSocket.all(FileTree()).map(\.port)) }

    /// Guesses for members that are not at their announced address: the port that fits their bus port, or another
    /// member's host.
    static func candidates(of lost: [ClusterNode], advertisedBy nodes: [NodeSample]) -> [Endpoint] {
        guard !lost.isEmpty else { return [] }
        var places = lost.compactMap { node in
            node.busPort.flatMap {
                $0 > NodePorts.busOffset ? Endpoint(host: node.host, port: $0 - NodePorts.busOffset) : nil
            }
        }
        let hosts = Set(nodes.filter { $0.id != nil }.map(\.endpoint.host))
        if hosts.count <= maxVisitedHosts {
            places += lost.compactMap(\.endpoint).flatMap { advertised in
                hosts.map { Endpoint(host: $0, port: advertised.port) }
            }
        }
        return places
    }

    /// The addresses at which the master or the replicas of missing members list them.
    static func replicationAddresses(of lost: [ClusterNode], listedBy nodes: [NodeSample]) -> [Endpoint] {
        guard !lost.isEmpty else { return [] }
        var places: [Endpoint] = []
        let masters = Set(lost.map(\.id)), replicated = Set(lost.compactMap(\.masterID))
        for node in nodes {
            guard let view = node.nodes, let link = node.info.flatMap({ ReplicationInfo($0) }) else { continue }
            if let master = view.myself?.masterID, masters.contains(master), let host = link.masterHost,
                let port = link.masterPort
            {
                places.append(Endpoint(host: host, port: port))
            }
            if let id = node.id, replicated.contains(id) {
                places += link.replicas.map { Endpoint(host: $0.ip, port: $0.port) }
            }
        }
        return places
    }

    func formerAddresses(of ids: Set<NodeID>) -> Set<Endpoint> {
        ids.isEmpty ? [] : extraCandidates.union(remembered(ids))
    }

    /// Candidate addresses of Sentinels that a server rejects: the default port, and on loopback also ports near the
    /// server's.
    func candidates(ofSentinelsRefusedBy node: NodeSample) -> [Endpoint] {
        let hosts = (node.details?.refusedSentinels ?? []).sorted().prefix(Self.maxHosts)
        let ports = hosts.isEmpty ? [] : listeningPorts().sorted()
        let near = ports.filter { abs($0 - node.endpoint.port) <= Self.maxPortDistance }
        return hosts.flatMap { host in
            let usual = Endpoint(host: host, port: 26_379)
            return [usual] + (usual.isOnlyLocal ? near.map { Endpoint(host: host, port: $0) } : [])
        }
    }

    /// Candidate addresses of a member that has lost its address: each of the cluster's ports on each of its hosts.
    ///
    /// For a loopback cluster, they are the nearby ports that have a listening bus port.
    func candidates(near nodes: [NodeSample]) -> [Endpoint] {
        let local = nodes.filter { $0.nodes != nil && $0.endpoint.isOnlyLocal }.map(\.endpoint).sorted()
        guard let host = local.first?.host else {
            let members = nodes.filter { $0.nodes != nil }.map(\.endpoint)
            let hosts = Set(members.map(\.host))
            let ports = Set(members.map(\.port))
            guard hosts.count * ports.count - members.count <= Self.maxUnusedAddresses else { return [] }
            return hosts.flatMap { host in ports.map { Endpoint(host: host, port: $0) } }.sorted()
        }
        let ports = listeningPorts()
        let gaps = Set(
            nodes.compactMap { node in node.busEndpoint.map { $0.port - node.endpoint.port } } + [NodePorts.busOffset]
        )
        return ports.sorted().filter { port in
            gaps.contains { ports.contains(port + $0) }
                && local.contains { abs($0.port - port) <= Self.maxPortDistance }
        }.map { Endpoint(host: host, port: $0) }
    }
}
