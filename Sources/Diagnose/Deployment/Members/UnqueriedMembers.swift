package import ClusterModel
import Facts
import Samples

/// The servers and Sentinels outside a cluster that may be running, and that rcdoctor could not query.
///
/// Such a Sentinel would revert a change of role, and such a server may have newer data or be a master itself.
package struct UnqueriedMembers: Sendable {
    /// The addresses of the members, without those that are seen to be stopped or are declared lost.
    package private(set) var nodes: [NodeName] = []
    /// By server: the hosts of Sentinels that are connected to the server, and whose ports are unknown.
    private var sentinelHosts: [NodeName: Set<String>] = [:]
    /// See `Deployment.awaitedReplicas`.
    package private(set) var awaitedReplicas: [NodeName: NodeName] = [:]
    /// The datasets at the time of the scan.
    private var copies = Copies()

    package init() {}

    package init(_ deployment: Deployment) {
        guard deployment.scan.isLive, deployment.isOutsideCluster else { return }
        copies = deployment.copies
        let excluded = Set(deployment.scan.absentMembers.filter { $0.reason == .neverReached }.map(\.node))
        let peers = deployment.peersByHeardAddress()
        let unseen = deployment.queried.filter {
            Self.mayBeRunningUnseen($0, isHeard: peers[$0.endpoint] != nil, in: deployment)
        }
        let names = (unseen.map(\.name).filter { !excluded.contains($0) } + deployment.awaitedReplicas.keys.sorted())
        nodes = names.withoutDuplicates.filter { deployment.scan.lost?.contains($0) != true }
        awaitedReplicas = deployment.awaitedReplicas
        // A Sentinel that has responded lists its peers.
        guard !deployment.queried.contains(where: \.isSentinel) else { return }
        let guessed = deployment.scan.guesses.filter { $0.sought == .sentinel }.map(\.address.host)
        for server in deployment.servers {
            sentinelHosts[server.name] = server.hostsOfActiveSentinels.union(guessed)
        }
    }

    private static func mayBeRunningUnseen(_ node: Server, isHeard: Bool, in deployment: Deployment) -> Bool {
        if deployment.hosts.stopped[node.name] != nil { return false }
        return switch node.connection {
        case .answered: !node.isFullyExamined
        // A firewall or a bind address makes a running server refuse connections, too.
        case .refused: isHeard
        case .notRedis, .unsupported: false
        default: true
        }
    }

    /// The hosts of the Sentinels that are connected to the replication group of a server, and whose ports are unknown.
    package func sentinelHosts(beside server: NodeName) -> [String] {
        sentinelHosts.isEmpty ? [] : Set(copies.shard(of: server).flatMap { sentinelHosts[$0.node] ?? [] }).sorted()
    }

    /// The addresses of those that may belong to the replication group of a server.
    package func names(beside server: NodeName) -> [NodeName] {
        nodes.filter { node in
            if let master = awaitedReplicas[node] { return master == server }
            let group = copies.shard(of: node).map(\.node)
            return group.count == 1 || group.contains(server)
        }
    }

}

extension Deployment {
    /// Whether a stopped server was a master whose replicas neither a cluster nor a Sentinel lists.
    package func mayHaveUnlistedReplicas(_ node: NodeName) -> Bool {
        guard isOutsideCluster, hosts.startableNodes.contains(node),
            !isSentinel(node), !copies.sentinels.contains(where: { $0.members.contains(node) }),
            let endpoint = node.endpoint, endpoint.port != 0
        else { return false }
        return copies[node].master == nil || copies[node].wasReplaced
    }

    /// The replicas for which the start of a master waits, each with that master.
    ///
    /// The master's log names them, they may have writes that its files lack, and their data could not be examined. One
    /// that responds is left out, because it connects to the stand-in before the start.
    package var awaitedReplicas: [NodeName: NodeName] {
        guard scan.isLive, isOutsideCluster, !scan.absentMembers.isEmpty else { return [:] }
        let responding = Set(scan.guesses.map { NodeName($0.address) })
        var awaited: [NodeName: NodeName] = [:]
        for master in copies.all where !master.replicasAhead.isEmpty && !master.wasReplaced {
            guard mayHaveUnlistedReplicas(master.node) else { continue }
            for replica in master.replicasAhead where copies[replica].place == .unknown {
                if !responding.contains(replica), running(replica) == nil { awaited[replica] = master.node }
            }
        }
        return awaited
    }
}
