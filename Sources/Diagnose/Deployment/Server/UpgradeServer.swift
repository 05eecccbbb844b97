package import ClusterModel
import Facts
package import GRDB

/// What the order of restarts depends on, for one server that responded.
package struct UpgradeServer {
    /// The settings that decide which data files a server writes and loads.
    package static let dataSettings = ["dir", "dbfilename", "appendonly", "appenddirname", "appendfilename", "save"]

    package let node: NodeName
    package let role: Role?
    package let master: NodeName?
    package let version: ServerVersion
    package let ownsSlots: Bool
    package let isLinked: Bool
    package let inCluster: Bool
    package let configFile: String?
    package let executable: String?
    /// The values of the settings, by name.
    package let settings: [String: String]
    /// Whether any hash field has a TTL.
    package let hasHashFieldTTLs: Bool
    /// Whether the operator gave this server as a target.
    package let isSeed: Bool
    /// Whether a user has a rule that the target version does not support.
    package let hasUnsupportedACLRules: Bool

    package var usesAOF: Bool { settings["appendonly"] == "yes" }
    package var usesRDBPreamble: Bool { settings["aof-use-rdb-preamble"] == "yes" }
    /// Whether the server has neither save points nor an AOF.
    package var isVolatile: Bool { settings["save"] == "" && !usesAOF }

    /// Nil if the server evicts no keys.
    package var evictionPolicy: String? {
        let policy = settings["maxmemory-policy"]
        return settings["maxmemory"] == "0" || policy == "noeviction" ? nil : policy
    }

    package var rdbFile: String { path(in: "dbfilename") ?? "dump.rdb" }
    /// A directory, or a file before 7.0.
    package var aofPath: String { path(in: "appenddirname") ?? path(in: "appendfilename") ?? "appendonlydir" }
    package var aclFile: String? { path(in: "aclfile") }
    /// The path of nodes.conf; nil outside a cluster.
    package var nodesFile: String? { inCluster ? path(in: "cluster-config-file") : nil }

    /// FAILOVER and CLIENT PAUSE WRITE came with 6.2.
    package var canPauseWrites: Bool { version.number >= 60_200 }

    /// Whether this cluster node would not start with the other version, unless it permits a bus without TLS.
    package func needsBusWaiver(for other: ServerVersion) -> Bool {
        inCluster && settings["tls-cluster"] != "yes" && ClusterBusProtection.isOnByDefault(in: other)
            && !ClusterBusProtection.isOnByDefault(in: version)
    }

    /// Whether this is a Valkey data node, and the other version lacks what Valkey has added.
    package func leavesValkey(for other: ServerVersion) -> Bool {
        role != .sentinel && version.flavour == .valkey && other.flavour == .redis
    }

    /// Whether this server may have run commands that the other version does not know.
    package func isDowngraded(by other: ServerVersion) -> Bool {
        role != .sentinel && version.mayHaveCommands(unknownTo: other)
    }

    /// Whether a version can load the RDB and AOF files of this server; true if that is unknown.
    package func hasDataFiles(readableBy reader: ServerVersion) -> Bool {
        role == .sentinel || version.rdbVersion.flatMap(reader.reads) != false
    }

    private func path(in setting: String) -> String? {
        guard let name = settings[setting], !name.isEmpty else { return nil }
        if name.hasPrefix("/") { return name }
        return settings["dir"].map { directory in "\(directory)/\(name)" }
    }

    package static func read(_ db: Database) throws -> [UpgradeServer] {
        let serverQuery = """
            SELECT n.node, n.role, m.master, n.flavour, n.version_num, coalesce(m.slot_count, 0) AS slots,
                n.cluster_enabled, n.seed, nullif(n.config_file, '') AS config_file, p.executable,
                EXISTS (SELECT 1 FROM replica_link AS l WHERE l.node = n.node AND l.status = 'up') AS linked,
                n.node IN (SELECT k.node FROM keyspace AS k WHERE k.field_expires > 0) AS field_ttls,
                n.node IN (SELECT u.node FROM upgrade_setting AS u WHERE u.user IS NOT NULL) AS unsupported_acl
            FROM node AS n LEFT JOIN member AS m ON m.node = n.node LEFT JOIN process AS p ON p.node = n.node
            WHERE n.state = 'answered' AND n.version_num IS NOT NULL AND n.role IS NOT NULL
            GROUP BY n.node ORDER BY n.rowid
            """
        // A Sentinel has no CONFIG GET, so only its config file shows its settings.
        let settingQuery = """
            SELECT c.node, c.name, c.value FROM config AS c JOIN node AS n ON n.node = c.node
            WHERE c.origin = 'live' OR n.role = 'sentinel'
            """
        var settings: [NodeName: [String: String]] = [:]
        for row in try Row.fetchAll(db, sql: settingQuery) {
            settings[row["node"] as NodeName, default: [:]][row["name"] as String] = row["value"] as String?
        }
        return try Row.fetchAll(db, sql: serverQuery).compactMap { row in
            UpgradeServer(row, settings: settings[row["node"] as NodeName, default: [:]])
        }
    }

    private init?(_ row: Row, settings: [String: String]) {
        guard let name = row["flavour"] as String?, let flavour = Flavour(rawValue: name) else { return nil }
        let number: Int = row["version_num"]
        version = ServerVersion(flavour, major: number / 10_000, minor: number / 100 % 100, patch: number % 100)
        node = row["node"]
        role = row.role
        master = row["master"]
        ownsSlots = row["slots"] as Int > 0
        isLinked = row["linked"]
        inCluster = row["cluster_enabled"] as Bool? ?? false
        configFile = row["config_file"]
        executable = row["executable"]
        self.settings = settings
        hasHashFieldTTLs = row["field_ttls"]
        hasUnsupportedACLRules = row["unsupported_acl"] as Bool? == true
        isSeed = row["seed"] as Bool? == true
    }
}
