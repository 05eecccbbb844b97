import ClusterModel
package import Facts
import GRDB
package import Samples

/// Rebuilds the nodes' replies from a snapshot, so that a repair can be planned offline.
///
/// Passwords are never saved. Each gets an unusable placeholder; equal passwords share one.
package struct SavedSample {
    private let db: Database

    /// Rebuilds the parts of a sample that repair planning needs.
    ///
    /// - Throws: if the store cannot be read.
    package static func read(_ store: FactStore) throws -> LiveSample {
        try store.read { db in try SavedSample(db: db).sample() }
    }

    private func sample() throws -> LiveSample {
        var nodes = try Row.fetchAll(db, sql: "SELECT node, seed, state, detail, auth_required FROM node").compactMap(
            node
        )
        let info = try info()
        let settings = try settings()
        let users = try users()
        for place in nodes.indices {
            let name = nodes[place].name
            nodes[place].info = info[name].map(InfoText.init)
            nodes[place].config = settings[name].map { ConfigReply(pairs: $0) }
            guard let known = users[name] else { continue }
            nodes[place].details = DetailFacts(users: known)
        }
        // Whether applications use a node decides whether it may be given a password.
        for row in try Row.fetchAll(db, sql: "SELECT DISTINCT node, kind, command, own, sentinel FROM client") {
            guard let place = nodes.firstIndex(where: { $0.name == row["node"] }) else { continue }
            var client = ClientFact(node: row["node"], host: "", kind: row["kind"], flags: "")
            client.command = row["command"]
            client.own = row["own"]
            client.sentinel = row["sentinel"]
            nodes[place].details?.clients.append(client)
        }
        try addViews(to: &nodes)
        let keys = try Row.fetchAll(db, sql: "SELECT node, slot, keys FROM slot_keys").map {
            SlotKeysFact(node: $0[0], slot: $0[1], keys: $0[2])
        }
        var sample = LiveSample(nodes: nodes, slotKeys: keys)
        sample.censuses = try Row.fetchAll(db, sql: "SELECT * FROM key_census WHERE hidden_keys > 0").map {
            KeyCensusFact(
                node: $0["node"],
                keys: $0["keys"],
                ownedKeys: $0["owned_keys"],
                ownedSlots: $0["owned_slots"],
                searched: true,
                hiddenKeys: $0["hidden_keys"]
            )
        }
        return sample
    }

    private func node(_ row: Row) -> NodeSample? {
        guard let endpoint = Endpoint(row["node"] as String), let state = NodeState(rawValue: row["state"]) else {
            return nil
        }
        var node = NodeSample(endpoint: endpoint, seed: row["seed"], state: state, detail: row["detail"])
        node.authRequired = row["auth_required"]
        return node
    }

    private func info() throws -> [NodeName: [InfoText.Entry]] {
        var info: [NodeName: [InfoText.Entry]] = [:]
        let rows = try Row.fetchCursor(db, sql: "SELECT node, section, field, value FROM info")
        while let row = try rows.next() {
            info[row[0], default: []].append(InfoText.Entry(section: row[1], field: row[2], value: row[3]))
        }
        return info
    }

    private func settings() throws -> [NodeName: [(name: String, value: String)]] {
        var settings: [NodeName: [(name: String, value: String)]] = [:]
        let texts = try Row.fetchCursor(db, sql: "SELECT node, name, value FROM config WHERE origin = 'live'")
        while let row = try texts.next() { settings[row[0], default: []].append((row[1], row[2])) }
        let secrets = try Row.fetchCursor(
            db,
            sql: "SELECT node, name, iif(is_set, 'password ' || value_no, '') FROM secret WHERE origin IS NULL"
        )
        while let row = try secrets.next() { settings[row[0], default: []].append((row[1], row[2])) }
        return settings
    }

    /// The users of each node, with their state and the placeholders of their passwords, but without permissions.
    private func users() throws -> [NodeName: [ACLRules]] {
        var passwords: [[String]: [String]] = [:]
        let sql = "SELECT node, user, '>password ' || value_no FROM acl_password WHERE origin = 'live' AND value_no"
        for row in try Row.fetchAll(db, sql: sql) { passwords[[row[0], row[1]], default: []].append(row[2]) }
        var users: [NodeName: [ACLRules]] = [:]
        for row in try Row.fetchAll(db, sql: "SELECT node, user, is_on, nopass FROM acl_user WHERE origin = 'live'") {
            let node: NodeName = row["node"]
            let user: String = row["user"]
            let state = row["is_on"] as Bool? == false ? "off" : "on"
            let access = row["nopass"] as Bool? == true ? ["nopass"] : passwords[[node.text, user]] ?? []
            users[node, default: []].append(ACLRules(user: user, rules: [state] + access))
        }
        return users
    }

    /// Gives each node its view of the others: the consensus, except where it disagrees or lacks a node.
    private func addViews(to nodes: inout [NodeSample]) throws {
        var nodeViews: [Int: ClusterNode] = [:]
        var consensus: [NodeID: ClusterNode] = [:]
        var own: [NodeID: ClusterNode] = [:]
        let sql = """
            SELECT node_view, subject_id, subject, role, health, connected, master_id, config_epoch, slots, is_consensus, own
            FROM node_view
            """
        for row in try Row.fetchAll(db, sql: sql) {
            guard let line = Self.line(row) else { continue }
            nodeViews[row["node_view"]] = line
            if row["own"] { own[line.id] = line }
            if row["is_consensus"] { consensus[line.id] = line }
        }
        for row in try Row.fetchAll(db, sql: "SELECT node, slot, direction, peer_id FROM open_half") {
            guard let direction = OpenSlot.Direction(rawValue: row["direction"]), let peer = NodeID(row["peer_id"]),
                let id = own.first(where: { $0.value.endpoint?.description == row["node"] })?.key
            else { continue }
            own[id]?.openSlots.append(OpenSlot(slot: row["slot"], direction: direction, peer: peer))
        }
        let disagreements = try view("SELECT observer, subject_id, node_view FROM disagreement") {
            nodeViews[$0["node_view"]]
        }
        let unaware = try view("SELECT observer, subject_id FROM unaware") { _ in true }
        let known = try Row.fetchAll(db, sql: "SELECT node, id, known_nodes FROM node WHERE state = 'answered'")
        let answers = Dictionary(known.map { ($0["node"] as NodeName, $0) }) { first, _ in first }
        for place in nodes.indices {
            let name = nodes[place].name
            guard let row = answers[name], let id = (row["id"] as String?).flatMap(NodeID.init), let myself = own[id]
            else { continue }
            let isAlone = (row["known_nodes"] as Int? ?? 1) < 2
            let others = consensus.keys.sorted().compactMap { other -> ClusterNode? in
                guard !isAlone, other != id, unaware[name]?[other] == nil else { return nil }
                return disagreements[name]?[other] ?? consensus[other]
            }
            nodes[place].nodes = ClusterNodes(nodes: [myself] + others)
        }
    }

    /// Values by observer and by the ID that they are about.
    private func view<Value>(_ sql: String, value: (Row) -> Value?) throws -> [NodeName: [NodeID: Value]] {
        var view: [NodeName: [NodeID: Value]] = [:]
        for row in try Row.fetchAll(db, sql: sql) {
            guard let id = NodeID(row["subject_id"]), let value = value(row) else { continue }
            view[row["observer"], default: [:]][id] = value
        }
        return view
    }

    private static func line(_ row: Row) -> ClusterNode? {
        guard let id = NodeID(row["subject_id"]) else { return nil }
        var node = ClusterNode(id: id)
        if let endpoint = Endpoint(row["subject"] as String) {
            node.host = endpoint.host
            node.port = endpoint.port
        }
        node.flags = row.role == .replica ? .replica : .master
        if row["own"] { node.flags.insert(.myself) }
        switch row["health"] as String {
        case "handshake": node.flags.insert(.handshake)
        case "noaddr": node.flags.insert(.noaddr)
        case "fail": node.flags.insert(.fail)
        case "pfail": node.flags.insert(.pfail)
        default: break
        }
        node.linkConnected = row["connected"]
        node.masterID = (row["master_id"] as String?).flatMap(NodeID.init)
        node.configEpoch = row["config_epoch"]
        node.slots = SlotSet(text: row["slots"]) ?? SlotSet()
        return node
    }
}
