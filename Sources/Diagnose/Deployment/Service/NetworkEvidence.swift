import ClusterModel
import Facts
import GRDB

/// The connections that were tried, from this host and between the hosts of the nodes, and who else is connected.
struct NetworkEvidence: Sendable {
    /// An address that a slot map or a Sentinel gives clients for a server.
    struct Route: Hashable {
        let address: String
        /// `ok`, or a result of `client_route`; nil if the address was not tried.
        let result: String?
        var failsCertificateCheck = false
    }

    /// An attempt to connect from the host of one node to a port of another node.
    struct PeerProbe {
        package let origin: NodeName
        let target: NodeName
        let address: String
        let isBus: Bool
        let result: String
        /// Whether the target has no other address that the origin might use instead.
        let isConclusive: Bool

        var isOpen: Bool { result == ProbeResult.open.rawValue }
    }

    /// Whether `--map` or a container option decides how rcdoctor reaches the nodes.
    private(set) var isTranslated = false
    /// Whether the operator has named the local end of a tunnel or a published port.
    private(set) var hasForwardedSeed = false
    private(set) var routes: [NodeName: [Route]] = [:]
    /// The servers on which applications on other hosts than this one have recently run commands.
    private(set) var serversWithActiveClients: Set<NodeName> = []
    /// The servers with any client that is not on loopback.
    private(set) var serversWithNetworkClients: Set<NodeName> = []
    /// The servers to which a Sentinel is connected.
    private(set) var monitoredServers: Set<NodeName> = []
    /// The probes of client ports, by origin and target.
    private var clientPortProbes: [[NodeName]: PeerProbe] = [:]
    /// The failed probes of bus ports, under both of their nodes.
    private(set) var failedBusProbes: [NodeName: [PeerProbe]] = [:]
    private var hosts: [NodeName: String] = [:]

    init() {}

    init(_ db: Database) throws {
        func exists(_ sql: String) throws -> Bool { try Bool.fetchOne(db, sql: "SELECT EXISTS (\(sql))") == true }
        isTranslated = try exists(
            "SELECT 1 FROM run WHERE translated UNION SELECT 1 FROM pod WHERE platform IS NOT NULL"
        )
        hasForwardedSeed = try exists(Self.forwardedSeeds)
        serversWithActiveClients = try Set(db.nodeNames(Self.activeClients))
        serversWithNetworkClients = try Set(db.nodeNames(Self.networkClients))
        monitoredServers = try Set(db.nodeNames("SELECT DISTINCT node FROM client WHERE sentinel IS NOT NULL"))
        for row in try db.rows(Self.slotMapRoutes) + db.rows(Self.sentinelRoutes) {
            let address = Endpoint(host: row.text("host") ?? "", port: row.number("port") ?? 0).description
            let route = Route(address: address, result: row["result"], failsCertificateCheck: row.number("fits") == 0)
            routes[row["node"], default: []].append(route)
        }
        for row in try db.rows("SELECT node, machine FROM host_process") { hosts[row["node"]] = row.text("machine") }
        for row in try db.rows(Self.peerProbes) {
            let probe = PeerProbe(
                origin: row["origin"],
                target: row["node"],
                address: row["target"],
                isBus: row["is_bus"],
                result: row["result"],
                isConclusive: row["is_conclusive"]
            )
            if !probe.isBus {
                clientPortProbes[[probe.origin, probe.target]] = probe
            } else if !probe.isOpen {
                for node in [probe.origin, probe.target] { failedBusProbes[node, default: []].append(probe) }
            }
        }
    }

    func probe(from origin: NodeName, to target: NodeName) -> PeerProbe? { clientPortProbes[[origin, target]] }

    func shareHost(_ one: NodeName, _ other: NodeName) -> Bool { hosts[one] != nil && hosts[one] == hosts[other] }

    private static let forwardedSeeds = """
        SELECT 1 FROM node AS n LEFT JOIN client_route AS r ON r.source = 'seed' AND r.node = n.node
        -- Without CLIENT LIST, the port may be forwarded as well.
        WHERE n.seed AND n.state = 'answered' AND is_loopback(coalesce(r.endpoint, n.host)) AND n.forwarded IS NOT 0
        """

    private static let activeClients = """
        SELECT DISTINCT node FROM client
        WHERE kind = 'normal' AND own IS NOT 1 AND sentinel IS NULL AND idle_seconds < 60
            AND substr(command, 1, instr(command || '|', '|') - 1) NOT IN ('NULL', 'ping', 'info', 'auth', 'hello',
                'client', 'cluster', 'config', 'acl', 'memory', 'slowlog', 'latency', 'command', 'role', 'replconf')
            AND (node, host) NOT IN (SELECT node, host FROM client WHERE own)
        """

    private static let networkClients = """
        SELECT DISTINCT node FROM client
        WHERE kind <> 'master' AND port > 0 AND NOT is_loopback(host) AND node IN (SELECT node FROM host_process)
        """

    /// An open port alone does not show which server listens there.
    private static let slotMapRoutes = """
        SELECT DISTINCT r.node, r.endpoint AS host, r.port, r.certificate_fits AS fits,
            iif(r.result = 'ok' AND (r.node, r.endpoint) IN (
                SELECT node, host_of(target) FROM probe WHERE kind = 'announced-address' AND result = 'open'
            ), NULL, r.result) AS result
        FROM client_route AS r WHERE r.source <> 'seed' AND r.node IS NOT NULL
        UNION
        -- Every master redirects clients by its own map, which may differ from that of the seed.
        SELECT e.node, e.endpoint, e.port, NULL, p.result FROM probe AS p
        JOIN advertised_endpoint AS e ON e.node = p.node AND e.endpoint = host_of(p.target)
            AND e.port = port_of(p.target)
        WHERE p.kind = 'announced-address' AND (is_connect_failure(p.result) OR p.result = 'other_node')
            AND (e.observers > 1 OR e.observer IN (SELECT master FROM shard))
        """

    private static let sentinelRoutes = """
        SELECT DISTINCT a.node, a.host, a.port, NULL AS fits,
            CASE WHEN a.host = n.host AND a.port IN (n.port, n.plain_port, n.tls_port) OR n.state <> 'answered'
                THEN iif(n.state = 'answered', 'ok', n.state)
                WHEN p.result = 'same_node' THEN 'ok' ELSE nullif(p.result, 'open') END AS result
        FROM (SELECT master AS node, host, port FROM sentinel_master
            UNION SELECT replica, host, port_of(replica) FROM sentinel_replica WHERE down = 0) AS a
        JOIN node AS n ON n.node = a.node
        LEFT JOIN probe AS p ON p.kind = 'announced-address' AND p.node = a.node AND host_of(p.target) = a.host
        """

    private static let peerProbes = """
        SELECT origin, node, target, result, kind = 'peer-bus-port' AS is_bus,
            kind = 'peer-bus-port' OR node NOT IN (
                SELECT node FROM alias WHERE host_of(address) <> host_of(node) AND NOT is_host_name(address)
                UNION SELECT node FROM address_claim WHERE own AND host_of(address) <> host_of(node)
            ) AS is_conclusive
        FROM probe WHERE kind IN ('peer-client-port', 'peer-bus-port') AND result <> 'large_lost' AND origin IS NOT NULL
        """
}
