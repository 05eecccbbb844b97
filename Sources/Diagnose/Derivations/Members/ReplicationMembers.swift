import ClusterModel
import Deployment
import Facts
import GRDB

/// Masters and replicas outside of clusters, as they name each other and as Sentinels know them.
struct ReplicationMembers {
    private static let alive: Set<String> = [
        "answered", "no_password", "wrong_password", "no_permission", "protected", "max_clients", "busy", "loading",
    ]

    /// What others report about a server.
    private struct PeerReports {
        var master: NodeName?
        var isReplica = false
        /// Replication flows between this server and another server.
        var isStreaming = false
        /// The observers that can reach the server, and those that can't.
        var reachableFrom: Set<NodeName> = []
        var unreachableFrom: Set<NodeName> = []
    }

    private let reports: [NodeName: ReplicationInfo]
    private let ids: [NodeName: String]
    private let states: [NodeName: String]
    private let allReports: ReplicationReports
    private let hasSentinels: Bool
    private let isLive: Bool
    /// The replicas whose master has accepted their connection, but whose link is not up yet.
    private let connectingReplicas: Set<NodeName>
    private var peerReports: [NodeName: PeerReports] = [:]

    static func all(_ db: Database) throws -> [MemberFact] {
        let isNeeded = try Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM node WHERE cluster_enabled = 0)")
        return isNeeded == true ? try ReplicationMembers(db).facts : []
    }

    private init(_ db: Database) throws {
        let nodes = try db.rows("SELECT node, id, state, role, cluster_enabled, origin FROM node")
        ids = nodes.reduce(into: [:]) { $0[$1["node"]] = $1["id"] as String? }
        states = nodes.reduce(into: [:]) { $0[$1["node"]] = $1["state"] as String? }
        hasSentinels = nodes.contains { $0.role == .sentinel }
        isLive = nodes.allSatisfy { $0.text("origin") == "observed" }
        allReports = try ReplicationReports(db)
        connectingReplicas = Set(
            try db.nodeNames(
                "SELECT node FROM probe WHERE kind = 'replication-state' AND result IN ('handshake', 'sync')"
            )
        )
        let own = nodes.filter {
            $0.number("cluster_enabled") == 0 && $0.role != .sentinel && $0.text("state") == "answered"
        }
        let names = Set(own.map { $0["node"] as NodeName })
        reports = allReports.byNode.filter { names.contains($0.key) }
        for name in names { peerReports[name] = PeerReports() }
        for (node, report) in reports { consume(report, of: node) }
        // A Sentinel that is predicted from its file has observed nothing.
        if !nodes.contains(where: { $0.text("origin") == "predicted" }) { try addSentinels(db) }
    }

    private mutating func consume(_ report: ReplicationInfo, of node: NodeName) {
        if report.role == .replica, let host = report.masterHost, let port = report.masterPort {
            let master = name(Endpoint(host: host, port: port), advertised: node)
            peerReports[node, default: PeerReports()].isReplica = true
            // A scan lists every master as a node, except an attacker's.
            let isStranger = isLive && states[master] == nil && AddressRange.isPublic(host)
            if !isStranger { addMaster(master, of: node, report: report) }
        }
        for replica in report.replicas where replica.port > 0 {
            let other = name(Endpoint(host: replica.ip, port: replica.port), advertised: node)
            record(observer: node, of: other, isReachable: true)
            if replica.state == "online" { peerReports[other, default: PeerReports()].isStreaming = true }
            // The server's own report takes precedence.
            guard reports[other] == nil else { continue }
            peerReports[other, default: PeerReports()].isReplica = true
            peerReports[other, default: PeerReports()].master = node
        }
    }

    private mutating func addMaster(_ master: NodeName, of node: NodeName, report: ReplicationInfo) {
        peerReports[node, default: PeerReports()].master = master
        peerReports[master] = peerReports[master] ?? PeerReports()
        // A connection outlives the master's host for up to repl-timeout, so Sentinels are better witnesses.
        let isAccepted = connectingReplicas.contains(node) && !hasSentinels
        let isStreaming =
            ConnectionResult.isConnectFailure(states[master])
            ? report.hearsMaster(underSentinel: hasSentinels) || isAccepted : report.linkStatus == .up
        if report.linkStatus != nil { record(observer: node, of: master, isReachable: isStreaming) }
        if isStreaming { peerReports[master, default: PeerReports()].isStreaming = true }
    }

    /// Sentinels still list servers that no master or replica reports any more.
    private mutating func addSentinels(_ db: Database) throws {
        for row in try db.rows("SELECT node, master, down FROM sentinel_master ORDER BY node, name") {
            record(observer: row["node"], of: row["master"], isReachable: row.number("down") == 0)
        }
        let sql = """
            SELECT r.node, r.replica, m.master, r.down FROM sentinel_replica AS r
            JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name ORDER BY r.node, r.name
            """
        for row in try db.rows(sql) {
            let replica: NodeName = row["replica"]
            // Skip a replica that announces its master's address by mistake.
            guard replica != row.nodeName("master") else { continue }
            record(observer: row["node"], of: replica, isReachable: row.number("down") == 0)
            guard reports[replica] == nil, peerReports[replica]?.isReplica != true else { continue }
            peerReports[replica, default: PeerReports()].isReplica = true
            peerReports[replica, default: PeerReports()].master = row["master"] as NodeName?
        }
    }

    private mutating func record(observer: NodeName, of node: NodeName, isReachable isHeard: Bool) {
        if isHeard {
            peerReports[node, default: PeerReports()].reachableFrom.insert(observer)
        } else {
            peerReports[node, default: PeerReports()].unreachableFrom.insert(observer)
        }
    }

    private func name(_ address: Endpoint, advertised speaker: NodeName) -> NodeName {
        allReports.name(at: speaker.endpoint.map(address.advertised(by:)) ?? address)
    }

    private var facts: [MemberFact] {
        peerReports.keys.sorted().map { node in
            let reported = peerReports[node] ?? PeerReports()
            let state = states[node] ?? "not_asked"
            let isSilent = ConnectionResult.isConnectFailure(state)
            return MemberFact(
                id: ids[node] ?? node.text,
                node: node,
                role: reported.isReplica ? .replica : .master,
                masterID: reported.master.map { ids[$0] ?? $0.text },
                master: reported.master,
                slotCount: reported.isReplica ? 0 : 16_384,
                slots: "",
                configEpoch: 0,
                observers: reported.reachableFrom.union(reported.unreachableFrom).count,
                failVotes: reported.unreachableFrom.subtracting(reported.reachableFrom).count,
                pfailVotes: 0,
                disconnectedVotes: 0,
                answered: Self.alive.contains(state),
                // The server is running, but rcdoctor can't reach it.
                elsewhere: isSilent && reported.isStreaming
            )
        }
    }
}
