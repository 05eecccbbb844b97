import ClusterModel
import Facts
package import GRDB
package import Samples

extension NodeStatus {
    /// The nodes in the facts of an examination, with all that `service` needs.
    ///
    /// - Parameter samples: see `InfoReplies`.
    /// - Throws: `DatabaseError`.
    package static func allWithReplies(in db: Database, samples: [NodeSample] = []) throws -> [NodeStatus] {
        func rowsByNode(_ sql: String) throws -> [String: [Row]] {
            Dictionary(grouping: try db.rows(sql)) { $0["node"] }
        }
        let names = settingNames.map { "'\($0)'" }.joined(separator: ", ")
        let settings = try rowsByNode(
            "SELECT node, name, value FROM config WHERE name IN (\(names)) AND origin = 'live'"
        )
        let reports = try rowsByNode(
            """
            SELECT master AS node, name, flags,
                iif(node IN (SELECT origin FROM authentication WHERE missing = '+ping'), NULL, has_quorum) AS has_quorum
            FROM sentinel_master
            """
        )
        let elections = try rowsByNode("SELECT replica AS node, eligible FROM takeover")
        let paused = try Set(db.nodeNames("SELECT node FROM probe WHERE kind = 'pause'"))
        let replies = try InfoReplies(db, samples: samples, where: infoCondition)
        let ownConnections = try ClientFact.ownConnectionCounts(in: db)
        let rates = try commandRates(in: db)
        return try all(in: db).map { node in
            var node = node
            node.ownConnections = ownConnections[NodeName(node.address)] ?? 0
            node.measuredRate = rates[node.address]
            node.sentinelReports = reports[node.address, default: []].map {
                SentinelReport(group: $0["name"], flags: $0["flags"], hasQuorum: $0["has_quorum"])
            }
            guard node.connection != nil else { return node }
            node.info = replies[node.name]?.info
            node.hasBlockedProbe = paused.contains(node.name)
            node.isEligible = elections[node.address]?.first?["eligible"]
            for row in settings[node.address, default: []] { node.settings[row["name"]] = row.text("value") }
            return node
        }
    }

    /// The nodes in the facts of an examination, without their INFO, load and settings.
    package static func all(in db: Database) throws -> [NodeStatus] {
        let sql = """
            SELECT a.*, m.slots, m.fail_votes, m.pfail_votes, m.observers, p.machine,
                coalesce(m.master, c.master) AS master,
                iif(n.origin = 'predicted' OR n.id <> a.id AND n.state = 'answered', NULL, n.state) AS state,
                m.elsewhere, m.disconnected_votes, i.slots_assigned, i.state IS 'fail' AS cluster_down,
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
            var node = NodeStatus(address: row["address"] ?? "")
            node.role = row.role
            node.master = row["master"]
            node.connection = NodeState(rawValue: row["state"] ?? "")
            node.isClusterDown = row["cluster_down"] && node.connection != nil
            node.assignedSlotCount = row["slots_assigned"]
            node.hasOpenSlot = row["open_slot"] ?? false
            node.memberContact = contact(of: row)
            // A host that is known only by the node's address adds nothing.
            if let host: String = row["machine"], host != "loopback", host != Endpoint(node.address)?.host {
                node.host = host
            }
            guard isCluster, row["member"] else { return node }
            node.id = row["id"]
            node.slots = (SlotSet(text: row["slots"] ?? "") ?? SlotSet()).subtracting(gaps)
            node.votes = Votes(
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
    package static func all(in sample: LiveSample) -> [NodeStatus] {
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

    private init(_ sample: NodeSample) {
        self.init(address: sample.name.text)
        connection = sample.state
        info = sample.info
        ownConnections = 1
        role = sample.isSentinel ? .sentinel : info?.role
        isClusterDown = sample.clusterInfo?.state == "fail"
        assignedSlotCount = sample.clusterInfo?.slotsAssigned
        hasOpenSlot = sample.nodes?.myself?.openSlots.isEmpty == false
        for name in Self.settingNames { settings[name] = sample.config?[name]?.text }
    }

    /// Cluster members as they describe themselves, or else as another node lists them.
    private static func members(in sample: LiveSample) -> [NodeStatus] {
        var lines: [NodeID: ClusterNode] = [:]
        var votes: [NodeID: Votes] = [:]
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
                votes[line.id, default: Votes()].observers += 1
                if line.flags.contains(.fail) || line.flags.contains(.noaddr) { votes[line.id]?.failed += 1 }
                if line.flags.contains(.pfail) { votes[line.id]?.suspected += 1 }
                // The link to a dead node shows as connected during each attempt, but its ping stays unanswered.
                if line.isResponsive, line.pingSent == 0 { links[line.id, default: 0] += 1 }
            }
        }
        let silent = Dictionary(grouping: sample.nodes.filter { $0.nodes == nil }, by: \.endpoint)
        func address(of id: NodeID) -> String { samples[id]?.name.text ?? lines[id]?.endpoint?.description ?? id.short }
        return lines.map { id, line in
            let sample = samples[id] ?? line.endpoint.flatMap { silent[$0]?.first }
            var node = sample.map { NodeStatus($0) } ?? NodeStatus(address: address(of: id))
            node.id = id.text
            node.role = node.role ?? (line.isReplica ? .replica : .master)
            node.master = line.masterID.map(address)
            node.slots = line.isMyself ? line.slots : line.slots.subtracting(claimed)
            node.votes = votes[id] ?? Votes()
            if node.votes.failed > node.votes.observers / 2 {
                node.memberContact = .lost
            } else if links[id, default: 0] > node.votes.observers / 2 {
                node.memberContact = .connected
            }
            // During a reshard, the target of a slot may have responded before the handover and its source after it.
            for open in line.openSlots where open.direction == .importing && !claimed.contains(open.slot) {
                if samples[open.peer] != nil, !node.isClusterDown { node.slots?.insert(open.slot) }
            }
            return node
        }
    }

    /// Servers outside a cluster; the role of a server that did not respond is taken from the other servers.
    private static func servers(_ samples: [NodeSample], names: NodeNames) -> [NodeStatus] {
        var nodes = Dictionary(samples.map { ($0.name, NodeStatus($0)) }) { first, _ in first }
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
                if let master, let name = group.line.text("name"), let flags = group.line.text("flags") {
                    let hasQuorum = group.sentinels.contains { $0.repliesWithError == true } ? nil : group.hasQuorum
                    let report = SentinelReport(group: name, flags: flags, hasQuorum: hasQuorum)
                    nodes[NodeName(master)]?.sentinelReports.append(report)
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
