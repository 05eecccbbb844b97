import ClusterModel
import Deployment
import Facts

/// A running server whose version is known, and what a change of that version means for it.
@dynamicMemberLookup
struct UpgradeServer {
    /// The settings that decide which data files a server writes and loads.
    static let dataSettings = ["dir", "dbfilename", "appendonly", "appenddirname", "appendfilename", "save"]

    private let server: Server
    let version: ServerVersion

    init?(_ server: Server) {
        guard server.isExamined, server.role != nil, let version = server.version else { return nil }
        self.server = server
        self.version = version
    }

    subscript<Value>(dynamicMember answer: KeyPath<Server, Value>) -> Value { server[keyPath: answer] }

    var node: NodeName { server.name }
    var master: NodeName? { server.role == .replica ? server.master.map(NodeName.init) : nil }
    var configFile: String? { server.configFile.flatMap { $0.isEmpty ? nil : $0 } }

    /// The values of `dataSettings` and of the memory limit, as far as they are known.
    var settings: [(name: String, value: String)] {
        (Self.dataSettings + ["maxmemory", "maxmemory-policy"]).compactMap { name in server[name].map { (name, $0) } }
    }

    var usesRDBPreamble: Bool { server["aof-use-rdb-preamble"] == "yes" }
    /// Nil if the server evicts no keys.
    var evictionPolicy: String? { server.evictableKeys == .none ? nil : server.evictionPolicyName }

    var rdbFile: String { server.path(in: "dbfilename") ?? "dump.rdb" }
    /// A directory, or a file before 7.0.
    var aofPath: String { server.path(in: "appenddirname") ?? server.path(in: "appendfilename") ?? "appendonlydir" }
    var aclFile: String? { server.path(in: "aclfile") }
    /// The path of nodes.conf; nil outside a cluster.
    var nodesFile: String? { server.isInClusterMode ? server.path(in: "cluster-config-file") : nil }

    /// Whether this cluster node would not start with the other version, unless it permits a bus without TLS.
    func needsBusWaiver(for other: ServerVersion) -> Bool {
        server.isInClusterMode && server["tls-cluster"] != "yes" && ClusterBusProtection.isOnByDefault(in: other)
            && !ClusterBusProtection.isOnByDefault(in: version)
    }

    /// Whether this is a Valkey data node, and the other version lacks what Valkey has added.
    func leavesValkey(for other: ServerVersion) -> Bool {
        !server.isSentinel && version.flavour == .valkey && other.flavour == .redis
    }

    /// Whether this server may have run commands that the other version does not know.
    func isDowngraded(by other: ServerVersion) -> Bool {
        !server.isSentinel && version.mayHaveCommands(unknownTo: other)
    }

    /// Whether a version can load the RDB and AOF files of this server; true if that is unknown.
    func hasDataFiles(readableBy reader: ServerVersion) -> Bool {
        server.isSentinel || version.rdbVersion.flatMap(reader.reads) != false
    }
}
