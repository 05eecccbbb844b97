import ClusterModel
import Facts
import GRDB

/// Masters and replicas outside of clusters, as they name each other and as Sentinels know them.
struct ReplicationMembers {
    private static let alive: Set<String> = [
        "answered", "no_password", "wrong_password", "no_permission", "protected", "max_clients", "busy", "loading",
    ]

    /// What others report about a server.
    private struct Word {
        var master: String?
        var isReplica = false
        /// Replication flows between it and another server.
        var isStreaming = false
        /// The observers that can reach it, and those that can't.
        var hears: Set<String> = []
        var misses: Set<String> = []
    }

    private let reports: [String: ReplicationInfo]
    private let ids: [String: String]
    private let states: [String: String]
    private let aliases: [String: String]
    private var words: [String: Word] = [:]

    static func all(_ db: Database) throws -> [MemberFact] {
        let isNeeded = try Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM node WHERE cluster_enabled = 0)")
        return isNeeded == true ? try ReplicationMembers(db).facts : []
    }

    private init(_ db: Database) throws {
        let nodes = try db.rows("SELECT node, id, state, role, cluster_enabled FROM node")
        ids = nodes.reduce(into: [:]) { $0[$1["node"]] = $1["id"] as String? }
        states = nodes.reduce(into: [:]) { $0[$1["node"]] = $1["state"] as String? }
        aliases = try db.rows("SELECT address, node FROM alias").reduce(into: [:]) {
            $0[$1["address"]] = $1["node"] as String?
        }
        let own = nodes.filter {
            $0.number("cluster_enabled") == 0 && $0.text("role") != "sentinel" && $0.text("state") == "answered"
        }
        let names = Set(own.map { $0["node"] as String })
        reports = try ReplicationReports(db).byNode.filter { names.contains($0.key) }
        for name in names { words[name] = Word() }
        for (node, report) in reports { consume(report, of: node) }
        try addSentinels(db)
    }

    private mutating func consume(_ report: ReplicationInfo, of node: String) {
        if report.role == .replica, let host = report.masterHost, let port = report.masterPort {
            let master = name(Endpoint(host: host, port: port), advertised: node)
            words[node, default: Word()].isReplica = true
            words[node, default: Word()].master = master
            words[master] = words[master] ?? Word()
            if let status = report.linkStatus { note(node, about: master, isHeard: status == .up) }
            if report.linkStatus == .up { words[master, default: Word()].isStreaming = true }
        }
        for replica in report.replicas where replica.port > 0 {
            let other = name(Endpoint(host: replica.ip, port: replica.port), advertised: node)
            note(node, about: other, isHeard: true)
            if replica.state == "online" { words[other, default: Word()].isStreaming = true }
            // The server's own report takes precedence.
            guard reports[other] == nil else { continue }
            words[other, default: Word()].isReplica = true
            words[other, default: Word()].master = node
        }
    }

    /// Sentinels remember servers that nobody else lists any more.
    private mutating func addSentinels(_ db: Database) throws {
        for row in try db.rows("SELECT node, master, down FROM sentinel_master ORDER BY node, name") {
            note(row["node"], about: row["master"], isHeard: row.number("down") == 0)
        }
        let sql = """
            SELECT r.node, r.replica, m.master, r.down FROM sentinel_replica AS r
            JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name ORDER BY r.node, r.name
            """
        for row in try db.rows(sql) {
            let replica: String = row["replica"]
            // Skip a replica that announces its master's address by mistake.
            guard replica != row.text("master") else { continue }
            note(row["node"], about: replica, isHeard: row.number("down") == 0)
            guard reports[replica] == nil, words[replica]?.isReplica != true else { continue }
            words[replica, default: Word()].isReplica = true
            words[replica, default: Word()].master = row["master"] as String?
        }
    }

    private mutating func note(_ observer: String, about node: String, isHeard: Bool) {
        if isHeard {
            words[node, default: Word()].hears.insert(observer)
        } else {
            words[node, default: Word()].misses.insert(observer)
        }
    }

    private func name(_ address: Endpoint, advertised speaker: String) -> String {
        let address = (Endpoint(speaker).map(address.advertised(by:)) ?? address).description
        return aliases[address] ?? address
    }

    private var facts: [MemberFact] {
        words.keys.sorted().map { node in
            let word = words[node] ?? Word()
            let state = states[node] ?? "not_asked"
            let isSilent = ["refused", "timed_out", "unreachable", "unresolvable"].contains(state)
            return MemberFact(
                id: ids[node] ?? node,
                node: node,
                role: word.isReplica ? "replica" : "master",
                masterID: word.master.map { ids[$0] ?? $0 },
                master: word.master,
                slotCount: word.isReplica ? 0 : 16_384,
                slots: "",
                configEpoch: 0,
                observers: word.hears.union(word.misses).count,
                failVotes: word.misses.subtracting(word.hears).count,
                pfailVotes: 0,
                disconnectedVotes: 0,
                answered: Self.alive.contains(state),
                // It is only unreachable from here.
                elsewhere: isSilent && word.isStreaming
            )
        }
    }
}
