import ClusterModel
import Deployment

/// Whether the servers outside a cluster would keep their roles after a restart.
struct SavedRoles {
    private let deployment: Deployment
    private var files: ConfigEdits { deployment.files }

    init(_ deployment: Deployment) { self.deployment = deployment }

    /// The running servers that replicate with any of these nodes, each master before its replicas.
    func groups(of nodes: [NodeName]) -> [Server] {
        guard deployment.isOutsideCluster else { return [] }
        let copies = deployment.copies
        let masters = nodes.map { copies.chain(from: $0).last ?? $0 }.withoutDuplicates
        let names = masters.flatMap { [$0] + copies.descendants(of: $0).map(\.node) }
        return names.withoutDuplicates.compactMap(deployment.running).filter { !$0.isSentinel }
    }

    /// Whether the server is a replica whose config file names no master.
    func lacksMaster(_ node: NodeName) -> Bool { files.replicasWithoutSavedMaster.contains(node) }

    /// Whether the server starts from a config file that rcdoctor could not read.
    func hasUnreadFile(_ node: NodeName) -> Bool {
        deployment.startsFromFile(node) && !files.hasReadFile(of: node, for: .config)
    }

    /// Whether the config file is known to have the role that the server has now.
    func isSaved(_ node: NodeName) -> Bool {
        files.hasReadFile(of: node, for: .config) && !lacksMaster(node)
            && !files.differingEntries(of: node, for: .config).contains(.role)
    }

    /// Whether the role has changed since the server's start, and its config file is known to have another one.
    func isUnsaved(_ server: Server) -> Bool {
        let node = server.name
        return deployment.startsFromFile(node) && !hasUnreadFile(node) && server.hasChangedRole && !isSaved(node)
    }
}
