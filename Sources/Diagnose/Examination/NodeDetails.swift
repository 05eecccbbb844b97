package import ClusterModel
import Deployment
import Facts
import GRDB

/// The addresses, paths and names that advice fills into its commands; snapshots, files and captures have them too.
package struct NodeDetails: Sendable {
    /// A Sentinel of the config files, with a server of its deployment.
    package struct Monitor: Sendable {
        package let sentinel: NodeName
        package let group: String?
        package let server: NodeName?
    }

    /// The columns of `query` that are not NULL, for each node; the seeds come first.
    package private(set) var nodes: [(name: NodeName, values: [String: String])] = []
    /// The servers to which a capture shows TLS connections.
    package private(set) var capturedTLSServers: Set<NodeName> = []
    /// Empty unless only files were examined.
    package private(set) var monitors: [Monitor] = []
    /// The nodes whose host is named after a directory or a file, because their config has no address.
    package private(set) var namedAfterFiles: Set<String> = []

    init() {}

    init(_ db: Database, kind: Examination.Kind) throws {
        nodes = try db.rows(kind == .capture ? Self.captureQuery : Self.query).compactMap { row in
            let values = row.columnNames.compactMap { name in
                (row[name] as FactValue?).flatMap { $0.isNull ? nil : (name, $0.description) }
            }
            return NodeName.fromDatabaseValue(row["node"]).map { ($0, Dictionary(values) { first, _ in first }) }
        }
        if kind == .capture { capturedTLSServers = try Set(db.nodeNames(Self.tlsServerQuery)) }
        if kind == .files || kind == .pasted { namedAfterFiles = try Set(db.strings(Self.namedAfterFilesQuery)) }
        guard kind == .files else { return }
        monitors = try db.rows(Self.monitorQuery).map {
            Monitor(sentinel: $0["sentinel"], group: $0["name"], server: $0["server"])
        }
    }

    /// Pairs each Sentinel with the servers of its deployment; the row of a server's own master name comes first.
    private static let monitorQuery = """
        SELECT m.node AS sentinel, nullif(m.name, '\(StatedFault.unnamedMaster)') AS name, f.node AS server
        FROM sentinel_monitor AS m
        JOIN config_file AS f ON coalesce(f.deployment, '') = m.deployment
        LEFT JOIN member AS r ON r.node = f.node
        ORDER BY m.master = coalesce(r.master, f.node) DESC, m.node
        """

    private static let namedAfterFilesQuery = """
        SELECT f.node FROM config_file AS f WHERE f.in_container IS NOT 1 AND NOT EXISTS (
            SELECT 1 FROM config AS c WHERE instr(' ' || c.value || ' ', ' ' || f.host || ' ')
                AND c.name IN ('bind', 'cluster-announce-ip', 'replicaof', 'slaveof'))
        """

    private static let captureQuery = "SELECT node, id FROM bus_node GROUP BY node ORDER BY max(last_frame) DESC"

    private static let tlsServerQuery = "SELECT server FROM flow WHERE kind = 'tls' AND server_bytes > 0"

    /// The file name of a systemd template does not contain the name of its instance, so templates are left out.
    private static let query = """
        SELECT n.node, n.host, n.state, n.origin, n.role, n.flavour, n.bus_port, n.known_nodes, n.auth_required,
            n.service, m.master, m.fail_votes, s.start_folder, coalesce(n.id, m.id) AS id, coalesce(p.pid, i.pid) AS pid,
            coalesce(p.machine, s.machine) AS machine, coalesce(n.config_file, s.config_file) AS config_file,
            coalesce(s.folder, \(setting("dir"))) AS dir, coalesce(s.log_file, \(setting("logfile"))) AS logfile,
            \(setting("aclfile")) AS aclfile, coalesce(s.unit, u.source) AS unit, f.chain, f.nft_table,
            (SELECT min(name) FROM tool WHERE name GLOB '*-cli' AND path IS NOT NULL HAVING count(*) = 1) AS only_client
        FROM node AS n
        LEFT JOIN member AS m ON m.node = n.node
        LEFT JOIN process AS i ON i.node = n.node
        LEFT JOIN host_process AS p ON p.node = n.node
        LEFT JOIN stopped_server AS s ON s.node = n.node
        LEFT JOIN supervisor AS u ON u.config = n.config_file AND u.source NOT GLOB '*@.*'
        LEFT JOIN firewall_rule AS f ON f.rowid = (SELECT rowid FROM firewall_rule
            WHERE machine = p.machine AND (direction = 'in' OR chain GLOB 'ufw-*')
            ORDER BY chain GLOB 'ufw-*' DESC, packets DESC)
        GROUP BY n.node ORDER BY n.seed DESC, n.node
        """

    private static func setting(_ name: String) -> String {
        "(SELECT value FROM config WHERE node = n.node AND name = '\(name)' ORDER BY origin <> 'live', shadowed)"
    }
}
