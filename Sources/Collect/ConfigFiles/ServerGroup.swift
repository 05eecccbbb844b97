import ClusterModel

/// The servers of a deployment that a live scan would find together: a cluster, or a master with its replicas and
/// Sentinels.
///
/// This only decides which servers are compared. What is known about them is in ``ServerRelations``.
struct ServerGroup {
    let members: [ConfigSample]
    /// All servers of the deployment, including the members.
    let deployment: [ConfigSample]
    let directory: ServerDirectory
    /// The master of each replica in the deployment, outside a cluster.
    let masters: [NodeName: NodeName]

    /// Assigns each server that has an address to one group, in the order of the deployments and then by size.
    static func all(_ configs: [ConfigSample]) -> [ServerGroup] {
        var seen: Set<NodeName> = []
        // A second server at the same address is a finding about files.
        let distinct = configs.filter { $0.isReadable && seen.insert($0.node).inserted }
        return distinct.grouped(by: \.deployment).flatMap(groups)
    }

    private static func groups(in deployment: [ConfigSample]) -> [ServerGroup] {
        let servers = deployment.filter { $0.node.endpoint != nil }
        var masters: [NodeName: NodeName] = [:]
        // A replica whose master is not known may replicate from any of the servers.
        let hasUnknownMaster = servers.contains { $0.lines.unresolvedSettings.contains("replicaof") }
        var sets = DisjointSets<Link>()
        let directory = ServerDirectory(deployment)
        for server in servers where server.clusterEnabled != true {
            let targets = server.masterAddresses.map { server.name(ofServerAt: $0, in: directory) }
            if !server.isSentinel { masters[server.node] = targets.first }
            var links = ([server.node] + targets).map(Link.node)
            links += (server.sentinel?.monitors ?? []).map { .masterName($0.name.rendered) }
            if let workload = server.container?.workload { links.append(.workload(workload)) }
            if hasUnknownMaster { links.append(.unknownMaster) }
            sets.join(links)
        }
        let groups = servers.grouped { $0.clusterEnabled == true ? nil : sets.set(containing: .node($0.node)) }
        return groups.sorted { $0.count > $1.count }.map {
            ServerGroup(members: $0, deployment: deployment, directory: directory, masters: masters)
        }
    }

    /// Something that the servers of a group have in common.
    private enum Link: Hashable {
        case node(NodeName)
        case masterName(String)
        case workload(String)
        case unknownMaster
    }

    /// The master at the end of a server's replication chain.
    func root(of server: NodeName) -> NodeName {
        // Replication may form a cycle.
        Array(sequence(first: server) { masters[$0] }.prefix(16)).last ?? server
    }
}
