import ClusterModel
import Facts
package import GRDB
package import Samples

extension Server {
    /// The settings that the answers read; the facts of a snapshot have no replies.
    private static let loadedSettings = [
        "save", "stop-writes-on-bgsave-error", "min-replicas-to-write", "min-replicas-max-lag", "port", "tls-port",
        "bind", "cluster-allow-reads-when-down", "cluster-replica-no-failover", "protected-mode", "tls-replication",
        "tls-auth-clients", "shutdown-on-sigterm", "databases", "cluster-databases", "tls-cluster", "maxmemory",
        "maxmemory-policy", "dir", "dbfilename", "appendonly", "appenddirname", "appendfilename",
        "aof-use-rdb-preamble", "aclfile", "cluster-config-file",
    ]

    /// Selects the rows of the table `info` that the answers read.
    private static let infoCondition = """
        section IN ('replication', 'keyspace') OR field IN ('used_memory', 'maxmemory', 'connected_clients',
            'maxclients', 'instantaneous_ops_per_sec', 'instantaneous_input_kbps', 'uptime_in_seconds', 'loading',
            'redis_version', 'valkey_version', 'sentinel_tilt', 'maxmemory_policy', 'mem_not_counted_for_evict',
            'rdb_last_bgsave_status', 'aof_enabled', 'aof_last_write_status', 'paused_reason',
            'shutdown_in_milliseconds', 'cluster_enabled', 'config_file', 'executable')
        """

    /// The nodes in the facts of an examination, with all that `service` and the votes need.
    ///
    /// - Parameter samples: see `InfoReplies`.
    /// - Throws: `DatabaseError`.
    package static func allWithReplies(in db: Database, samples: [NodeSample] = []) throws -> [Server] {
        let samplesByName = Dictionary(grouping: samples, by: \.name)
        let settings = try settings(in: db, except: Set(samples.filter { $0.config != nil }.map(\.name)))
        let reports = Dictionary(grouping: try SentinelReport.all(in: db), by: \.master)
        let paused = try Set(db.nodeNames("SELECT node FROM probe WHERE kind = 'pause'"))
        let replies = try InfoReplies(db, samples: samples, where: infoCondition)
        let ownConnections = try ClientFact.ownConnectionCounts(in: db)
        let rates = try commandRates(in: db)
        return try all(in: db).map { node in
            var node = node
            node.ownConnections = ownConnections[NodeName(node.address)] ?? 0
            node.measuredRate = rates[node.address]
            node.sentinelReports = reports[node.name, default: []]
            guard node.connection != nil else { return node }
            node.info = replies[node.name]?.info
            node.hasBlockedProbe = paused.contains(node.name)
            node.settings = settings[node.name, default: [:]]
            if let sample = samplesByName[node.name]?.first(where: { $0.state == node.connection }) {
                node.attach(sample)
            }
            return node
        }
    }

    /// A Sentinel has no CONFIG GET, so only its config file shows where its other files are.
    private static func settings(in db: Database, except replied: Set<NodeName>) throws -> [NodeName: [String: String]]
    {
        let sql = """
            SELECT node, name, value FROM config WHERE name IN ('\(loadedSettings.joined(separator: "', '"))')
                AND (origin = 'live' OR name IN ('dir', 'aclfile') AND node IN (SELECT node FROM node WHERE role = 'sentinel'))
            """
        return try db.cursor(sql).reduce(into: [:]) { settings, row in
            if !replied.contains(row["node"]) { settings[row["node"], default: [:]][row["name"]] = row.text("value") }
        }
    }

    /// The nodes in the facts of an examination, without their INFO, load and settings.
    package static func all(in db: Database) throws -> [Server] {
        let sql = """
            SELECT a.*, m.slots, m.fail_votes, m.pfail_votes, m.observers, p.machine,
                coalesce(m.master, c.master) AS master,
                iif(n.origin = 'predicted' OR n.id <> a.id AND n.state = 'answered', NULL, n.state) AS state,
                m.elsewhere, m.disconnected_votes, n.service, n.command_count, n.seed IS 1 AS is_seed,
                i.known_nodes IS 1 AS is_lone, i.slots_assigned, i.state IS 'fail' AS cluster_down,
                a.address IN (SELECT node FROM open_half) AS open_slot
            FROM (
                SELECT node AS address, id, role, 1 AS member FROM member
                UNION ALL
                SELECT node, id, coalesce(role, iif(node IN (SELECT peer FROM sentinel_peer), 'sentinel', NULL)), 0
                FROM node WHERE node NOT IN (SELECT node FROM member WHERE node IS NOT NULL)
            ) AS a
            LEFT JOIN member AS m ON m.id = a.id AND a.member = 1
            LEFT JOIN node AS n ON n.node = a.address
            LEFT JOIN cluster_info AS i ON i.node = a.address
            LEFT JOIN placement AS p ON p.node = a.address
            LEFT JOIN copy AS c ON c.node = a.address
            ORDER BY a.address, a.id
            """
        let isCluster = try Int.fetchOne(db, sql: "SELECT max(cluster_enabled) FROM node") != 0
        // A slot that its only owner has dropped is unassigned, whatever the other nodes still report.
        let gaps = try String.fetchAll(db, sql: "SELECT slots FROM slot_gap WHERE slots IS NOT NULL")
            .reduce(SlotSet()) { $0.union(SlotSet(text: $1) ?? SlotSet()) }
        let nodes = try db.cursor(sql).map { row in
            // The examples of `explain` come from the tests of rules, whose rows may omit any column.
            var node = Server(name: NodeName(row["address"] ?? ""))
            node.role = row.role
            node.master = row["master"]
            node.connection = NodeState(rawValue: row["state"] ?? "")
            node.isClusterDown = row["cluster_down"] && node.connection != nil
            node.assignedSlotCount = row["slots_assigned"]
            node.hasOpenSlot = row["open_slot"] ?? false
            node.isLoneNode = row["is_lone"]
            node.isSeed = row["is_seed"]
            node.managedService = row["service"]
            node.commandCount = row["command_count"]
            node.memberContact = contact(of: row)
            // A host that is known only by the node's address adds nothing.
            if let host: String = row["machine"], host != "loopback", host != Endpoint(node.address)?.host {
                node.host = host
            }
            guard isCluster, row["member"] else { return node }
            node.listedID = row["id"]
            node.listedSlots = (SlotSet(text: row["slots"] ?? "") ?? SlotSet()).subtracting(gaps)
            node.flags = FailureFlags(
                observers: row["observers"] ?? 0,
                failed: row["fail_votes"] ?? 0,
                suspected: row["pfail_votes"] ?? 0
            )
            return node
        }
        return try Array(nodes)
    }

    /// The commands per second of applications, by address.
    private static func commandRates(in db: Database) throws -> [String: Int] {
        let sql = "SELECT node, cast(round(per_second) AS INTEGER) FROM rate WHERE name = ?"
        return try Row.fetchAll(db, sql: sql, arguments: [EventCounters.commandsField])
            .reduce(into: [:]) { $0[$1[0]] = $1[1] as Int? }
    }

    private static func contact(of member: Row) -> PeerContact {
        func isMajority(_ column: String) -> Bool {
            (member.number(column) ?? 0) > (member.number("observers") ?? 0) / 2
        }
        if member.number("elsewhere") == 1 { return isMajority("disconnected_votes") ? .lost : .connected }
        return isMajority("fail_votes") ? .lost : .unknown
    }

    /// The nodes that were queried, and the cluster members that these list.
    package static func all(in sample: LiveSample) -> [Server] {
        let members = members(in: sample)
        let addresses = Set(members.map(\.address))
        let others = servers(sample.nodes.filter { !addresses.contains($0.name.text) }, names: NodeNames(sample))
        let rates = Dictionary(
            grouping: sample.rates.filter { $0.name == EventCounters.commandsField },
            by: \.node.text
        )
        let paused = Set(sample.probes.filter { $0.kind == .pause }.map(\.node))
        return (members + others).map { node in
            var node = node
            node.hasBlockedProbe = paused.contains(node.name)
            node.measuredRate = rates[node.address]?.first.flatMap { Int(exactly: $0.perSecond.rounded()) }
            return node
        }
    }

    /// A server that is described by its own replies alone.
    package init(_ sample: NodeSample) {
        self.init(name: sample.name)
        connection = sample.state
        attach(sample)
        ownConnections = 1
        role = sample.isSentinel ? .sentinel : info?.role
        isClusterDown = sample.clusterInfo?.state == "fail"
        assignedSlotCount = sample.clusterInfo?.slotsAssigned
        hasOpenSlot = sample.nodes?.myself?.openSlots.isEmpty == false
    }

    /// Cluster members as they describe themselves, or else as another node lists them.
    private static func members(in sample: LiveSample) -> [Server] {
        var lines: [NodeID: ClusterNode] = [:]
        var flags: [NodeID: FailureFlags] = [:]
        var samples: [NodeID: NodeSample] = [:]
        var links: [NodeID: Int] = [:]
        var claimed = SlotSet()
        for observer in sample.nodes {
            for line in observer.nodes?.nodes ?? [] where !line.flags.contains(.handshake) {
                if line.isMyself || lines[line.id] == nil { lines[line.id] = line }
                if line.isMyself {
                    samples[line.id] = observer
                    claimed.formUnion(line.slots)
                    continue
                }
                flags[line.id, default: FailureFlags()].observers += 1
                if line.flags.contains(.fail) || line.flags.contains(.noaddr) { flags[line.id]?.failed += 1 }
                if line.flags.contains(.pfail) { flags[line.id]?.suspected += 1 }
                // The link to a dead node shows as connected during each attempt, but its ping stays unanswered.
                if line.isResponsive, line.pingSent == 0 { links[line.id, default: 0] += 1 }
            }
        }
        let silent = Dictionary(grouping: sample.nodes.filter { $0.nodes == nil }, by: \.endpoint)
        func address(of id: NodeID) -> String { samples[id]?.name.text ?? lines[id]?.endpoint?.description ?? id.short }
        return lines.map { id, line in
            let sample = samples[id] ?? line.endpoint.flatMap { silent[$0]?.first }
            var node = sample.map { Server($0) } ?? Server(name: NodeName(address(of: id)))
            node.listedID = id.text
            node.role = node.role ?? (line.isReplica ? .replica : .master)
            node.master = line.masterID.map(address)
            node.listedSlots = line.isMyself ? line.slots : line.slots.subtracting(claimed)
            node.flags = flags[id] ?? FailureFlags()
            if node.flags.failed > node.flags.observers / 2 {
                node.memberContact = .lost
            } else if links[id, default: 0] > node.flags.observers / 2 {
                node.memberContact = .connected
            }
            // During a reshard, the target of a slot may have responded before the handover and its source after it.
            for open in line.openSlots where open.direction == .importing && !claimed.contains(open.slot) {
                if samples[open.peer] != nil, !node.isClusterDown { node.listedSlots?.insert(open.slot) }
            }
            return node
        }
    }

    /// Servers outside a cluster; the role of a server that did not respond is taken from the other servers.
    private static func servers(_ samples: [NodeSample], names: NodeNames) -> [Server] {
        var nodes = Dictionary(samples.map { ($0.name, Server($0)) }) { first, _ in first }
        let hasSentinels = samples.contains(where: \.isSentinel)
        for sample in samples {
            @discardableResult
            func record(_ endpoint: Endpoint?, as role: Role, of master: String? = nil) -> String? {
                guard let name = endpoint.map({ names.name(of: $0, by: sample) }) else { return nil }
                if nodes[name]?.role == nil {
                    nodes[name]?.role = role
                    nodes[name]?.master = master
                }
                return name.text
            }
            for group in sample.sentinel?.masters ?? [] {
                let master = record(group.line.endpoint, as: .master)
                if let master, let report = SentinelReport(group, of: sample, master: NodeName(master), names: names) {
                    nodes[report.master]?.sentinelReports.append(report)
                }
                for replica in group.replicas { record(replica.endpoint, as: .replica, of: master) }
                for sentinel in group.sentinels { record(sentinel.endpoint, as: .sentinel) }
            }
            guard let replication = sample.info.flatMap({ ReplicationInfo($0) }) else { continue }
            for replica in replication.replicas {
                record(Endpoint(host: replica.ip, port: replica.port), as: .replica, of: sample.name.text)
            }
            if let host = replication.masterHost, let port = replication.masterPort {
                let master = record(Endpoint(host: host, port: port), as: .master)
                nodes[sample.name]?.master = master
                if let name = master.map({ NodeName($0) }), nodes[name]?.memberContact != .connected {
                    let isHeard = replication.hearsMaster(underSentinel: hasSentinels)
                    nodes[name]?.memberContact = isHeard ? .connected : .lost
                }
            }
        }
        return Array(nodes.values)
    }
}
