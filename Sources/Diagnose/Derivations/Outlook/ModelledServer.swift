import ClusterModel
import Facts
import GRDB
import Samples

/// A server as it runs now, or as it would run after a restart.
struct ModelledServer: Sendable {
    /// Its `settings` are those of this state, as CONFIG GET would show them; empty if they could not be read.
    var status: NodeStatus
    var credentials: NodeCredentials
    /// Whether `credentials` are those in its files.
    var variant = SettingsVariant.running
    let name: NodeName
    let endpoint: Endpoint?
    /// A server in cluster mode that knows no other node, and has no slots.
    let isUnjoined: Bool
    /// The required commands that rename-command has removed.
    var missingCommands: Set<String> = []
    var commandCount: Int?

    /// The settings that the checks of a running server read, besides those of `NodeStatus`.
    private static let settingNames = [
        "min-replicas-max-lag", "protected-mode", "bind", "tls-replication", "tls-auth-clients", "port", "tls-port",
        "shutdown-on-sigterm", "databases", "cluster-databases",
    ]

    static func all(_ nodes: [NodeStatus], in db: Database, authentication: AuthenticationModel) throws
        -> [NodeName: ModelledServer]
    {
        let unjoined = try Set(
            db.nodeNames("SELECT node FROM cluster_info WHERE known_nodes = 1 AND slots_assigned = 0")
        )
        var servers: [NodeName: ModelledServer] = [:]
        // An outdated node ID can have the same address as a running node.
        for node in nodes where servers[node.name]?.isExamined != true {
            servers[node.name] = ModelledServer(
                status: node,
                credentials: authentication.credentials(of: node.name, in: .running),
                name: node.name,
                endpoint: node.name.endpoint,
                isUnjoined: unjoined.contains(node.name)
            )
        }
        let names = settingNames.map { "'\($0)'" }.joined(separator: ", ")
        let rows = try db.cursor("SELECT node, name, value FROM config WHERE name IN (\(names)) AND origin = 'live'")
        while let row = try rows.next() { servers[row[0]]?.status.settings[row[1]] = row[2] as String? }
        for row in try db.rows("SELECT node, command FROM missing_command") {
            servers[row["node"]]?.missingCommands.insert(row["command"])
        }
        for row in try db.rows("SELECT node, command_count FROM node") {
            servers[row["node"]]?.commandCount = row.number("command_count")
        }
        return servers
    }

    subscript(setting: String) -> String? { status.settings[setting] }

    var isExamined: Bool { status.connection == .answered }
    var isSentinel: Bool { status.role == .sentinel }
    var isClusterNode: Bool { status.slots != nil }
    var hasSettings: Bool { self["port"] != nil }
    var version: ServerVersion? { credentials.version }

    /// The setting that limits the number of databases.
    var databasesSetting: String { isClusterNode ? "cluster-databases" : "databases" }
    var databaseCount: Int? { self[databasesSetting].flatMap { Int($0) } }

    /// Whether the server is known not to run, or not to respond to anyone.
    var isDown: Bool { !isExamined && status.service.reason?.isMasterMissing == true }

    /// Whether this replica receives the writes of its master.
    var isLinkUp: Bool { status.info?["master_link_status"] == "up" }

    /// Whether clients and peers reach the server at an address that protected mode does not accept.
    var hasNetworkAddress: Bool { endpoint?.isOnlyLocal == false }

    var requiresReplicas: Bool {
        // INFO has this field only while both settings are in effect.
        guard hasSettings else { return status.info?["min_slaves_good_slaves"] != nil }
        return self["min-replicas-to-write"] != "0" && self["min-replicas-max-lag"] != "0"
    }

    /// Whether protected mode rejects other hosts; before 7.0, any `bind` turns that mode off.
    var isProtected: Bool {
        guard self["protected-mode"] == "yes", let version else { return false }
        let hasPassword = credentials.access.users[AccessControl.defaultUser]?.acceptsAnyPassword != true
        return !hasPassword && (version.number >= 70_000 || self["bind"] == "")
    }

    var writesAOF: Bool { self["appendonly"].map { $0 == "yes" } ?? (status.info?["aof_enabled"] == "1") }

    /// Whether the server writes an RDB file when a service manager stops it.
    var savesAtShutdown: Bool { ShutdownBehavior { self[$0] }.savesRDB }

    /// Whether the keys look like a cache: the server may evict any key, or most of them expire.
    ///
    /// The volatile policies never evict a key without a TTL.
    var isCache: Bool {
        let databases = status.info?.entries(in: "keyspace") ?? []
        let expiring = databases.reduce(0) { $0.plus(InfoPairs($1.value).integer("expires") ?? 0) }
        return status.evictionPolicy?.hasPrefix("allkeys") == true || expiring.times(2) > status.keys ?? 0
    }
}
