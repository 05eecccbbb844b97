import ClusterModel
import Facts
import GRDB
import Nodes

extension NodeStatus {
    /// The nodes in the facts of an examination, without their INFO.
    static func all(in db: Database) throws -> [NodeStatus] {
        let sql = """
            SELECT a.*, m.slots, m.fail_votes, m.pfail_votes, m.observers, p.machine,
                coalesce(m.master, c.master) AS master,
                iif(n.origin = 'predicted' OR n.id <> a.id AND n.state = 'answered', NULL, n.state) AS state,
                a.address IN (SELECT node FROM cluster_info WHERE state = 'fail') AS cluster_down
            FROM (
                SELECT node AS address, id, role, 1 AS member FROM member
                UNION ALL
                SELECT node, id, role, 0 FROM node WHERE node NOT IN (SELECT node FROM member WHERE node IS NOT NULL)
            ) AS a
            LEFT JOIN member AS m ON m.id = a.id AND a.member = 1
            LEFT JOIN node AS n ON n.node = a.address
            LEFT JOIN placement AS p ON p.node = a.address
            LEFT JOIN copy AS c ON c.node = a.address
            ORDER BY a.address, a.id
            """
        let isCluster = try Int.fetchOne(db, sql: "SELECT max(cluster_enabled) FROM node") != 0
        // A slot that its only owner has dropped is unassigned, whatever the other nodes still report.
        let gaps = try String.fetchAll(db, sql: "SELECT slots FROM slot_gap")
            .reduce(SlotSet()) { $0.union(SlotSet(text: $1) ?? SlotSet()) }
        let ownConnections = try ClientFact.ownConnectionCounts(in: db)
        let rates = try commandRates(in: db)
        return try Row.fetchAll(db, sql: sql).map { row in
            var node = NodeStatus(address: row["address"])
            node.ownConnections = ownConnections[NodeName(node.address)] ?? 0
            node.measuredRate = rates[node.address]
            node.role = row.role
            node.master = row["master"]
            node.connection = NodeState(rawValue: row["state"] ?? "")
            node.isClusterDown = row["cluster_down"] && node.connection != nil
            // A host that is known only by the node's address adds nothing.
            if let host: String = row["machine"], host != "loopback", host != Endpoint(node.address)?.host {
                node.host = host
            }
            guard isCluster, row["member"] else { return node }
            node.id = row["id"]
            node.slots = (SlotSet(text: row["slots"] ?? "") ?? SlotSet()).subtracting(gaps)
            node.votes = Votes(observers: row["observers"], failed: row["fail_votes"], suspected: row["pfail_votes"])
            return node
        }
    }

    /// The commands per second of applications, by address.
    private static func commandRates(in db: Database) throws -> [String: Int] {
        let sql = "SELECT node, cast(round(per_second) AS INTEGER) FROM rate WHERE name = ?"
        return try Row.fetchAll(db, sql: sql, arguments: [Counters.commandsField])
            .reduce(into: [:]) { $0[$1[0]] = $1[1] as Int? }
    }

    /// The nodes that were queried, and the cluster members that these list.
    static func all(in sample: LiveSample) -> [NodeStatus] {
        let members = members(in: sample)
        let addresses = Set(members.map(\.address))
        let others = servers(sample.nodes.filter { !addresses.contains($0.name.text) }, names: NodeNames(sample))
        let rates = Dictionary(grouping: sample.rates.filter { $0.name == Counters.commandsField }, by: \.node.text)
        return (members + others).map { node in
            var node = node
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
    }

    /// Cluster members as they describe themselves, or else as another node lists them.
    private static func members(in sample: LiveSample) -> [NodeStatus] {
        var lines: [NodeID: ClusterNode] = [:]
        var votes: [NodeID: Votes] = [:]
        var samples: [NodeID: NodeSample] = [:]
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
            }
        }
        return Array(nodes.values)
    }
}
