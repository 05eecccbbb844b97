import ClusterModel
import Derivations
import Examination
import Facts
import GRDB
import Platform
import Samples

/// Whether the servers outside a cluster would keep their roles after a restart.
struct SavedRoles {
    private let examination: Examination
    private let files: ConfigEdits
    private let withoutRole: [NodeName]

    init(_ examination: Examination) {
        self.examination = examination
        files = ConfigEdits(examination.store, language: examination.language)
        withoutRole =
            withWarningOnFailure("the saved roles can't be read") {
                try examination.store.read { try NodeName.fetchAll($0, sql: RestartCheck.withoutRole) }
            } ?? []
    }

    /// The running servers that replicate with any of these nodes, each master before its replicas.
    func groups(of nodes: [NodeName]) -> [NodeSample] {
        guard examination.isOutsideCluster else { return [] }
        let copies = examination.copies
        let masters = nodes.map { copies.chain(from: $0).last ?? $0 }.withoutDuplicates
        let names = masters.flatMap { [$0] + copies.descendants(of: $0).map(\.node) }
        return names.withoutDuplicates.compactMap(examination.member).filter { !$0.isSentinel }
    }

    /// Whether the server is a replica whose config file names no master.
    func lacksMaster(_ node: NodeName) -> Bool { withoutRole.contains(node) }

    /// Whether the server starts from a config file that rcdoctor could not read.
    func hasUnreadFile(_ node: NodeName) -> Bool {
        examination.startsFromFile(node) && !files.hasReadFile(of: node, for: .rewriteConfig)
    }

    /// Whether the config file is known to have the role that the server has now.
    func isSaved(_ node: NodeName) -> Bool {
        files.hasReadFile(of: node, for: .rewriteConfig) && !lacksMaster(node)
            && !files.differingEntries(of: node, for: .rewriteConfig).contains(.role)
    }

    /// Whether the role has changed since the server's start, and its config file is known to have another one.
    func isUnsaved(_ server: NodeSample) -> Bool {
        let node = server.name
        return examination.startsFromFile(node) && !hasUnreadFile(node) && server.hasChangedRole && !isSaved(node)
    }
}

extension NodeSample {
    /// Whether the server is a replica that has handed its role over with FAILOVER since its start.
    var hasHandedOver: Bool { info?.role == .replica && hasRun("failover") }

    /// A replica that FAILOVER promotes counts no command, but has received a replication stream.
    fileprivate var hasChangedRole: Bool {
        let hasRunCommand = ["replicaof", "slaveof", "failover"].contains(where: hasRun)
        return hasRunCommand || info?.role == .master && info?["second_repl_offset"] != "-1"
    }

    private func hasRun(_ command: String) -> Bool { details?.commandStats.contains { $0.command == command } == true }
}
