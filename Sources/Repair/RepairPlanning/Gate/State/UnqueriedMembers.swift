import ClusterModel
import Derivations
import Examination
import Facts
import Hosts
import Samples

/// The servers and Sentinels outside a cluster that may be running, and that rcdoctor could not query.
///
/// Such a Sentinel would revert a change of role, and such a server may have newer data or be a master itself.
struct UnqueriedMembers: Sendable {
    /// The addresses of the members, without those that are seen to be stopped or are declared lost.
    private(set) var nodes: [NodeName] = []
    /// By server: the hosts of Sentinels that are connected to the server, and whose ports are unknown.
    private var sentinelHosts: [NodeName: Set<String>] = [:]
    /// See `Examination.awaitedReplicas`.
    private(set) var awaitedReplicas: [NodeName: NodeName] = [:]
    /// The datasets at the time of the scan.
    private var copies = Copies()

    init() {}

    init(_ examination: Examination) {
        guard examination.kind == .live, examination.isOutsideCluster else { return }
        copies = examination.copies
        let excluded = Set(examination.absentMembers.filter { $0.reason == .neverReached }.map(\.node))
        let peers = examination.peersByHeardAddress()
        let unseen = examination.sample.nodes.filter {
            Self.mayBeRunningUnseen($0, isHeard: peers[$0.endpoint] != nil, in: examination)
        }
        let names = (unseen.map(\.name).filter { !excluded.contains($0) } + examination.awaitedReplicas.keys.sorted())
        nodes = names.withoutDuplicates.filter { examination.lost?.contains($0) != true }
        awaitedReplicas = examination.awaitedReplicas
        // A Sentinel that has responded lists its peers.
        guard !examination.sample.nodes.contains(where: \.isSentinel) else { return }
        let guessed = examination.sample.guessedServers.filter { $0.sought == .sentinel }.map(\.address.host)
        for server in examination.servers { sentinelHosts[server.name] = server.hostsOfActiveSentinels.union(guessed) }
    }

    private static func mayBeRunningUnseen(_ node: NodeSample, isHeard: Bool, in examination: Examination) -> Bool {
        if examination.hosts.stoppedServer(named: node.name) != nil { return false }
        return switch node.state {
        case .answered: node.sentinel?.isComplete == false
        // A firewall or a bind address makes a running server refuse connections, too.
        case .refused: isHeard
        case .notRedis, .unsupported: false
        default: true
        }
    }

    /// The addresses of those that may belong to the replication group of a server.
    func names(beside server: NodeName) -> [NodeName] {
        nodes.filter { node in
            if let master = awaitedReplicas[node] { return master == server }
            let group = copies.shard(of: node).map(\.node)
            return group.count == 1 || group.contains(server)
        }
    }

    /// Why no role may change in the replication group of a server; nil if all of its members are accounted for.
    func objection(toChangingRolesAt server: NodeName) -> PartialView? {
        let names = names(beside: server)
        if !names.isEmpty {
            return .unqueriedMembers(names)
        }
        guard !sentinelHosts.isEmpty else { return nil }
        let hosts = Set(copies.shard(of: server).flatMap { sentinelHosts[$0.node] ?? [] }).sorted()
        guard !hosts.isEmpty else { return nil }
        return .unqueriedSentinels(hosts: hosts)
    }
}

extension Examination {
    /// Why planned work must wait if there is any sign of a Sentinel, given that no Sentinel of the servers was queried.
    func obstacles(fromUnqueriedSentinelsOf servers: [NodeSample]) -> [ServiceObstacle] {
        let isGuessed = sample.guessedServers.contains { $0.sought == .sentinel }
        guard isGuessed || servers.contains(where: \.hasSentinelClients) else { return [] }
        return [.unqueriedSentinels]
    }
}
