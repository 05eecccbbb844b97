import ClusterModel
import Facts
import GRDB

/// What the order of restarts depends on, for one server that responded.
struct UpgradeServer {
    let node: NodeName
    let role: Role?
    let master: NodeName?
    let version: ServerVersion
    let ownsSlots: Bool
    let isLinked: Bool
    let inCluster: Bool
    let needsPassword: Bool
    let configFile: String
    let executable: String?
    /// Name of the systemd unit that starts it.
    let unit: String?
    let runsInBackground: Bool
    /// The path made of `dir` and `dbfilename`; nil if the server does not report them.
    let rdbFile: String?
    /// Whether the server has neither save points nor an AOF.
    let isVolatile: Bool
    let usesAOF: Bool
    let usesRDBPreamble: Bool
    /// Nil before 7.0.
    let aofDirectory: String?
    let aclFile: String?
    /// The path of nodes.conf; nil outside a cluster.
    let nodesFile: String?
    /// Whether any hash field has a TTL.
    let hasHashFieldTTLs: Bool
    /// Whether the operator gave this server as a target.
    let isSeed: Bool
    /// Whether a user has a rule that the target version does not support.
    let hasUnsupportedACLRules: Bool

    /// False if the operator must start the server, because the plan does not know how.
    var isStartedByPlan: Bool { unit != nil || runsInBackground && !configFile.isEmpty }

    /// FAILOVER and CLIENT PAUSE WRITE came with 6.2.
    var canPauseWrites: Bool { version.number >= 60_200 }

    /// Whether this is a Valkey data node, and the other version lacks what Valkey has added.
    func leavesValkey(for other: ServerVersion) -> Bool {
        role != .sentinel && version.flavour == .valkey && other.flavour == .redis
    }

    /// Whether this server may have run commands that the other version does not know.
    func isDowngraded(by other: ServerVersion) -> Bool {
        version.flavour == other.flavour ? other < version : leavesValkey(for: other)
    }

    /// Whether a version can load the RDB and AOF files of this server; true if that is unknown.
    func hasDataFiles(readableBy reader: ServerVersion) -> Bool {
        role == .sentinel || version.rdbVersion.flatMap(reader.reads) != false
    }

    static func read(_ db: Database) throws -> [UpgradeServer] {
        func setting(_ name: String) -> String {
            // A Sentinel has no CONFIG GET, so only its config file shows its settings.
            """
            (SELECT c.value FROM config AS c WHERE c.name = '\(name)' AND c.node = n.node
                AND (c.origin = 'live' OR n.role = 'sentinel'))
            """
        }
        let sql = """
            SELECT n.node, n.role, m.master, n.flavour, n.version_num, coalesce(m.slot_count, 0) AS slots, n.cluster_enabled, n.auth_required,
                coalesce(n.config_file, '') AS config_file, p.executable,
                EXISTS (SELECT 1 FROM replica_link AS l WHERE l.node = n.node AND l.status = 'up') AS linked,
                (SELECT min(s.source) FROM supervisor AS s WHERE s.config = n.config_file) AS unit,
                \(setting("daemonize")) = 'yes' AS background, \(setting("dir")) AS dir, \(setting("dbfilename")) AS rdb,
                \(setting("appenddirname")) AS aof, \(setting("aclfile")) AS acl, \(setting("cluster-config-file")) AS nodes,
                \(setting("appendonly")) AS appendonly, \(setting("aof-use-rdb-preamble")) AS preamble, n.seed,
                n.node IN (SELECT k.node FROM keyspace AS k WHERE k.field_expires > 0) AS field_ttls,
                n.node IN (SELECT u.node FROM upgrade_setting AS u WHERE u.user IS NOT NULL) AS unsupported_acl,
                \(setting("save")) = '' AND \(setting("appendonly")) = 'no' AS volatile
            FROM node AS n LEFT JOIN member AS m ON m.node = n.node LEFT JOIN process AS p ON p.node = n.node
            WHERE n.state = 'answered' AND n.version_num IS NOT NULL AND n.role IS NOT NULL
            GROUP BY n.node ORDER BY n.rowid
            """
        return try Row.fetchAll(db, sql: sql).compactMap(UpgradeServer.init)
    }

    private init?(_ row: Row) {
        guard let name = row["flavour"] as String?, let flavour = Flavour(rawValue: name) else { return nil }
        let number: Int = row["version_num"]
        version = ServerVersion(flavour, major: number / 10_000, minor: number / 100 % 100, patch: number % 100)
        node = row["node"]
        role = row.role
        master = row["master"]
        ownsSlots = row["slots"] as Int > 0
        isLinked = row["linked"]
        inCluster = row["cluster_enabled"] as Bool? ?? false
        needsPassword = row["auth_required"] as Bool? ?? false
        configFile = row["config_file"]
        executable = row["executable"]
        let file = (row["unit"] as String?)?.split(separator: "/").last.map(String.init)
        // A systemd template's file name does not contain the name of the instance.
        unit = file.flatMap { $0.contains("@") ? nil : $0 }
        // A Sentinel reports none of its settings, and mostly has them in its file.
        runsInBackground = row["background"] as Bool? == true || role == .sentinel
        func path(_ column: String) -> String? {
            guard let name = row[column] as String?, !name.isEmpty else { return nil }
            return name.hasPrefix("/") ? name : (row["dir"] as String?).map { "\($0)/\(name)" }
        }
        rdbFile = path("rdb")
        aofDirectory = path("aof")
        aclFile = path("acl")
        nodesFile = inCluster ? path("nodes") : nil
        usesAOF = (row["appendonly"] as String?) == "yes"
        usesRDBPreamble = (row["preamble"] as String?) == "yes"
        hasHashFieldTTLs = row["field_ttls"]
        hasUnsupportedACLRules = row["unsupported_acl"] as Bool? == true
        isSeed = row["seed"] as Bool? == true
        isVolatile = row["volatile"] as Bool? == true
    }
}
