import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import GRDB
import HostAccess
import Hosts
import Localization
import Platform
import RuleFormat

/// What advice needs to know about the nodes; it is read from the store, so that snapshots have it too.
struct AdviceFacts {
    let examination: Examination
    let language: Language
    let refusedCommands: RefusedCommands
    /// The addresses of all nodes, the seeds first.
    private(set) var nodes: [NodeName] = []
    /// The addresses of the nodes that responded.
    private(set) var running: [NodeName] = []
    /// The servers to which a capture shows TLS connections.
    private(set) var capturedTLSServers: Set<NodeName> = []
    private var rows: [NodeName: Row] = [:]
    /// The rows of `sentinel_monitor`, if only files were examined.
    private var monitors: [Row] = []
    /// The nodes whose host is named after a directory or a file, because their config has no address.
    private var namedAfterFiles: Set<String> = []

    init(_ examination: Examination, language: Language? = nil) {
        self.examination = examination
        self.language = language ?? examination.language
        refusedCommands = RefusedCommands(examination)
        let found = withWarningOnFailure("node details could not be added to the advice") {
            try examination.store.read {
                try Row.fetchAll($0, sql: examination.kind == .capture ? Self.captureQuery : Self.query)
            }
        }
        for row in found ?? [] {
            guard let node = NodeName.fromDatabaseValue(row["node"]), ShellLine.accepts(node.text) else { continue }
            nodes.append(node)
            rows[node] = row
            if self[node, "state"] == "answered", self[node, "origin"] != "predicted" { running.append(node) }
        }
        if examination.kind == .capture {
            capturedTLSServers =
                withWarningOnFailure("the use of TLS could not be added to the advice") {
                    try examination.store.read { try NodeName.fetchSet($0, sql: Self.tlsServerQuery) }
                } ?? []
        }
        guard isOffline else { return }
        namedAfterFiles =
            withWarningOnFailure("the hosts of the config files could not be added to the advice") {
                try examination.store.read { try String.fetchSet($0, sql: Self.namedAfterFilesQuery) }
            } ?? []
        guard examination.kind == .files else { return }
        monitors =
            withWarningOnFailure("the Sentinels could not be added to the advice") {
                try examination.store.read { try Row.fetchAll($0, sql: Self.monitorQuery) }
            } ?? []
    }

    /// A column of `query`; nil if it is NULL.
    subscript(node: NodeName?, column: String) -> String? {
        let value: FactValue? = node.flatMap { rows[$0]?[column] }
        return value.flatMap { !$0.isNull && ShellLine.accepts($0.description) ? $0.description : nil }
    }

    func role(of node: NodeName?) -> Role? { node.flatMap { rows[$0]?.role } }
    private func master(of node: NodeName?) -> NodeName? { self[node, "master"].map(NodeName.init) }

    var isCluster: Bool { examination.diagnosis.cluster.topology == .cluster }
    var servers: [NodeName] { running.filter { self.role(of: $0) != .sentinel } }

    /// A representative container, preferably a running one; nil unless Kubernetes or Docker was queried.
    var anyContainer: ServerContainer? {
        let all = examination.hosts.allContainers
        return all.first { $0.state == .running } ?? all.first
    }

    func container(of node: NodeName?) -> ServerContainer? { node.flatMap { examination.hosts.containers[$0] } }

    func origin(of node: NodeName?) -> SettingOrigin? {
        (container(of: node) ?? anyContainer).map {
            SettingOrigin(of: $0, server: examination.member(node), language: language)
        }
    }

    /// Whether only files or pasted text were examined.
    var isOffline: Bool { [.files, .pasted].contains(examination.kind) && !examination.targets.isEmpty }

    /// Whether the name of a node only identifies it within the report, so that no command may use it as an address.
    func lacksAddress(_ node: NodeName) -> Bool {
        if examination.kind == .live, rows[node] != nil { return false }
        guard let endpoint = node.endpoint else {
            return !node.isShellVariable && (isOffline || PlaceholderHost.matches(node.text))
        }
        // Servers with the same address in different deployments have a suffix such as #2.
        return PlaceholderHost.matches(endpoint.host) || endpoint.host.contains("#")
            || isOffline && Endpoint.unmaskedHost(endpoint.host) == nil
            || !endpoint.hostIsAddress && namedAfterFiles.contains(node.text)
    }

    /// Whether a path refers to pasted text or into an archive, so that no command can open it.
    func isTemporary(path: String) -> Bool {
        path.hasPrefix(InputFact.standardInput)
            || examination.temporaryInputs.contains { path == $0 || path.hasPrefix($0 + "/") }
    }

    /// The address of a node; nil if commands can't use its name.
    func endpoint(of node: NodeName?) -> Endpoint? { node.flatMap { lacksAddress($0) ? nil : $0.endpoint } }

    /// The host to which a remote shell connects for a node or a host name; nil if it is not known.
    func shellHost(of node: NodeName?) -> Endpoint? {
        guard let node, !lacksAddress(node) else { return nil }
        let host = node.endpoint ?? (node.text.contains(":") ? nil : Endpoint(host: node.text, port: 0))
        // In pasted text, a name usually is that of a pod or a container.
        return isOffline && host?.hostIsAddress == false && host?.isOnlyLocal == false ? nil : host
    }

    /// `valkey` or `redis`; an unreachable node is assumed to match the others.
    func flavour(of node: NodeName?) -> String {
        let flavour = self[node, "flavour"] ?? self[running.first, "flavour"]
        return flavour == "valkey" ? "valkey" : "redis"
    }

    /// The value of a property, with spaces between the items of a list; nil or empty if it is not known.
    ///
    /// - Parameter node: nil if the finding is about no particular node.
    func value(_ property: AdviceReference.Property, of node: NodeName?) -> String? {
        func having(role: Role) -> [NodeName] { running.filter { self.role(of: $0) == role } }
        func replicas(of master: NodeName?) -> [NodeName] {
            running.filter { master != nil && self.master(of: $0) == master }
        }
        switch property {
        case .host: return endpoint(of: node)?.host
        case .port: return node?.endpoint.map { String($0.port) }
        case .busPort: return self[node, "bus_port"] ?? node?.endpoint.map { String($0.port + NodePorts.busOffset) }
        case .group where examination.kind == .files: return monitors.first { $0["server"] == node }?["name"]
        case .sentinels where examination.kind == .files:
            return monitors.filter { node == nil || $0["server"] == node }.map { $0["sentinel"] as NodeName }
                .withoutDuplicates.joined(separator: " ")
        case .group: return examination.copies.sentinels.first { node.map($0.members.contains) == true }?.group
        case .id, .pid, .dir, .configFile, .master: return self[node, property.rawValue]
        case .flavour: return flavour(of: node)
        case .cli: return CommandRenderer(facts: self).client(for: node)
        case .volumeAdvice: return origin(of: node)?.volumeAdvice
        case .replica: return examination.copies.successors(among: replicas(of: node)).first?.node.text
        case .peer:
            let onOtherHost = running.first { self[$0, "host"] != node?.endpoint?.host }
            return (onOtherHost ?? running.first { $0 != node })?.text
        case .shard:
            guard let master = master(of: node) ?? node else { return nil }
            let members = replicas(of: master) + (running.contains(master) ? [master] : [])
            return members.isEmpty ? node?.text : members.joined(separator: " ")
        case .servers:
            guard !isCluster, let node else { return servers.joined(separator: " ") }
            return examination.copies.shard(of: node).map(\.node).filter(servers.contains).joined(separator: " ")
        case .masters: return having(role: .master).joined(separator: " ")
        case .sentinels: return having(role: .sentinel).joined(separator: " ")
        case .seed: return running.first?.text ?? (examination.kind == .capture ? nodes.first?.text : nil)
        }
    }

    /// The failover options of a master as arguments of SENTINEL SET, from this Sentinel or else from another one.
    func sentinelOptions(of group: String, preferring sentinel: NodeName?) -> [String] {
        let sql = """
            SELECT down_after_ms AS "down-after-milliseconds", failover_timeout_ms AS "failover-timeout",
                parallel_syncs AS "parallel-syncs"
            FROM sentinel_master WHERE name = ? ORDER BY node IS ? DESC, node LIMIT 1
            """
        let rows = withWarningOnFailure("the options of the Sentinel could not be added to the advice") {
            try examination.store.read { try Row.fetchAll($0, sql: sql, arguments: [group, sentinel]) }
        }
        guard let row = rows?.first else { return [] }
        return row.flatMap { name, value in Int.fromDatabaseValue(value).map { [name, String($0)] } ?? [] }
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
