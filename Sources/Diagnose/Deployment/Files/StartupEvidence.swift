import ClusterModel
import Facts
import GRDB

/// What the hosts show about the next start of each running server.
struct StartupEvidence: Sendable {
    struct Path {
        package let setting: String
        /// The path or the address.
        let value: String?
        let result: StartupResult
        /// Whether the server runs with another value than its file has.
        let isChanged: Bool
    }

    /// A row of `startup_line`.
    struct Line {
        /// As `FILE:LINE`.
        let place: String
        package let setting: String?
        let doubt: StartupDoubt
        let isLoaded: Bool
    }

    /// The values that a server's config file gives the settings in `names`.
    struct SavedSettings {
        /// The values as the server reports them now.
        package var running: [String: String] = [:]
        /// The lines of each directive, in order.
        var lines: [String: [String]] = [:]
    }

    /// The defaults that `SettingDefaults` lacks, among the settings whose change may have a consequence.
    private static let defaults: [String: String] = [
        "port": "6379", "tls-port": "0", "cluster-port": "0", "bind": "", "cluster-enabled": "no", "replicaof": "",
        "cluster-config-file": "nodes.conf", "dbfilename": "dump.rdb", "appendfilename": "appendonly.aof",
        "appenddirname": "appendonlydir", "databases": "16", "tls-auth-clients": "yes",
        "cluster-databases": "1", "unixsocket": "",
    ]

    /// The settings that are empty by default, and without which a server may lose its users, its peers or its start.
    static let removableNames = [
        "aclfile", "bind-source-addr", "tls-ca-cert-dir", "tls-ca-cert-file", "tls-cert-file", "tls-ciphers",
        "tls-ciphersuites", "tls-client-cert-file", "tls-client-key-file", "tls-key-file", "tls-protocols",
        "unixsocketgroup",
    ]

    private static let names =
        defaults.keys.sorted() + removableNames + [
            "appendonly", "maxmemory", "maxmemory-policy", "min-replicas-to-write", "min-replicas-max-lag",
            "protected-mode", "tls-replication", "tls-cluster", "cluster-preferred-endpoint-type", "maxclients",
            ClusterBusProtection.setting,
        ]

    static func isAnnouncement(_ name: String) -> Bool { name.contains("-announce-") && !name.hasSuffix("nodename") }

    static func defaultValue(of name: String, in version: ServerVersion) -> String? {
        if isAnnouncement(name) { return name.hasSuffix("port") ? "0" : "" }
        if removableNames.contains(name) { return "" }
        return defaults[name] ?? SettingDefaults.value(of: name, in: version)
    }

    private(set) var launches: [NodeName: ServerLaunch] = [:]
    private(set) var settings: [NodeName: SavedSettings] = [:]
    private(set) var paths: [NodeName: [Path]] = [:]
    private(set) var lines: [NodeName: [Line]] = [:]
    private(set) var losses: [NodeName: [StartLoss]] = [:]
    /// The servers whose binary has been deleted or replaced since their start.
    private(set) var serversWithNewBinary: Set<NodeName> = []
    /// The servers on whose port another process listens, at another address of the host.
    private(set) var serversSharingPort: Set<NodeName> = []
    /// For each server, another one that writes the file from which the first would load its data.
    private(set) var sharedFiles: [NodeName: (other: NodeName, path: String)] = [:]
    /// The servers whose process was found on an examined host.
    private(set) var serversWithProcess: Set<NodeName> = []
    /// The servers that are writing their first AOF, without which they would start empty.
    private(set) var serversWithoutAOF: Set<NodeName> = []
    /// The servers that allow CONFIG SET dir, and whose file has no absolute `dir` to compare with the present one.
    private(set) var serversWithMovableDirectory: Set<NodeName> = []
    private(set) var aliases: [String: NodeName] = [:]

    init() {}

    init(_ db: Database) throws {
        launches = try ServerLaunch.all(in: db)
        serversWithProcess = try Set(db.nodeNames("SELECT node FROM host_process"))
        serversWithoutAOF = launches.isEmpty ? [] : try Set(db.nodeNames(Self.missingAOFs))
        serversWithMovableDirectory = launches.isEmpty ? [] : try Set(db.nodeNames(Self.movableDirectories))
        for row in try db.rows("SELECT node, cause FROM lossy_start") {
            losses[row["node"], default: []] += [StartLoss(rawValue: row["cause"])].compactMap(\.self)
        }
        guard !launches.isEmpty else { return }

        serversWithNewBinary = try Set(
            db.nodeNames("SELECT node FROM host_process WHERE executable GLOB '* (deleted)'")
        )
        serversSharingPort = try Set(db.nodeNames(Self.sharedPorts))
        for row in try db.rows("SELECT *, file || coalesce(':' || line, '') AS place FROM startup_line") {
            let doubt = StartupDoubt(rawValue: row["doubt"]) ?? .unknownEffect
            let line = Line(place: row["place"], setting: row["setting"], doubt: doubt, isLoaded: row["loaded"])
            lines[row["node"], default: []].append(line)
        }
        let names = Self.names.map { "'\($0)'" }.joined(separator: ", ")
        let rows = try db.cursor(
            """
            SELECT node, name, value, origin FROM config WHERE name IN (\(names))
                OR name GLOB 'cluster-announce-*' OR name GLOB 'replica-announce-*'
            ORDER BY rowid
            """
        )
        while let row = try rows.next() {
            let node: NodeName = row[0]
            let origin: String = row[3]
            if origin == "live" {
                settings[node, default: SavedSettings()].running[row[1]] = row[2] as String?
            } else if origin == launches[node]?.origin {
                settings[node, default: SavedSettings()].lines[row[1], default: []].append(row[2])
            }
        }
        for row in try db.rows("SELECT *, coalesce(path, address) AS value FROM startup_path") {
            let result = StartupResult(rawValue: row["result"]) ?? .unknown
            let path = Path(setting: row["setting"], value: row["value"], result: result, isChanged: row["changed"])
            paths[row["node"], default: []].append(path)
        }
        for row in try db.rows(Self.sharedDataFiles) { sharedFiles[row["node"]] = (row["other"], row["path"]) }
        for row in try db.rows("SELECT address, node FROM alias") { aliases[row["address"]] = row.nodeName("node") }
    }

    private static let sharedPorts = """
        SELECT a.node FROM listener AS a JOIN listener AS b USING (machine, port)
        WHERE a.node IS NOT NULL AND b.node IS NOT a.node
        """

    private static let missingAOFs = """
        SELECT f.node FROM data_file AS f JOIN persistence AS p ON p.node = f.node AND p.aof_enabled
        WHERE f.kind IN ('aof', 'aof-manifest') GROUP BY f.node HAVING min(f.state = 'missing')
        """

    private static let movableDirectories = """
        SELECT node FROM runs_from
        EXCEPT SELECT node FROM config WHERE name = 'dir' AND origin <> 'live' AND value GLOB '/*'
        EXCEPT SELECT node FROM config WHERE name = 'enable-protected-configs' AND origin = 'live' AND value = 'no'
        """

    private static let sharedDataFiles = """
        SELECT a.node, min(b.node) AS other, a.path FROM data_file AS a
        JOIN persistence AS p ON p.node = a.node AND a.kind IN (iif(p.aof_enabled, 'aof', 'rdb'), 'aof-manifest')
            AND (p.aof_enabled OR a.kind = 'rdb')
        JOIN data_file AS b ON b.real_path = a.real_path AND b.kind = a.kind AND b.node <> a.node
        JOIN persistence AS q ON q.node = b.node AND (q.aof_enabled OR b.kind = 'rdb')
        GROUP BY a.node
        """
}
