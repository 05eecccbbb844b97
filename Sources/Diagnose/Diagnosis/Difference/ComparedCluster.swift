import ClusterModel
package import Facts
import GRDB

/// The cluster state that is compared between two scans.
package struct ComparedCluster: Sendable {
    package struct Member: Sendable {
        /// Identifies the member across scans: its node ID, or its address outside a cluster, where IDs don't persist.
        let identity: String
        package let node: String
        let role: Role?
        package let master: String?
        let slots: SlotSet
        let configEpoch: Int?
    }

    package struct Node: Sendable {
        let state: String
        let version: String?
        let currentEpoch: Int?
        let clusterState: String?
        /// Run ID of its process.
        let runID: String?
    }

    struct Setting: Hashable, Sendable {
        let name: String
        /// `live`, or the path of the config file.
        let origin: String

        var label: String { isLive ? name : "\(name) in \(origin)" }
        var isLive: Bool { origin == "live" }
        /// The runtime counterpart of this setting.
        var running: Self { Self(name: name, origin: "live") }
    }

    /// By node ID.
    package private(set) var members: [String: Member] = [:]
    package private(set) var nodes: [String: Node] = [:]
    var settings: [String: [Setting: String]] = [:]
    /// Whether passwords are set, by node.
    var secrets: [String: [Setting: Bool]] = [:]

    package init(_ store: FactStore) throws {
        try store.read { db in
            let hasIDs = try Bool.fetchOne(db, sql: "SELECT max(cluster_enabled) FROM node") ?? true
            for row in try Row.fetchAll(db, sql: "SELECT id, node, role, master, slots, config_epoch FROM member") {
                guard let id = row["id"] as String?, let node = row["node"] as String? else { continue }
                members[id] = Member(
                    identity: hasIDs ? id : node,
                    node: node,
                    role: row.role,
                    master: row["master"],
                    slots: (row["slots"] as String?).flatMap { SlotSet(text: $0) } ?? SlotSet(),
                    configEpoch: row["config_epoch"]
                )
            }
            let sql = """
                SELECT n.node AS node, n.state AS state, n.flavour AS flavour, n.version AS version,
                    i.current_epoch AS epoch, i.state AS cluster_state, p.run_id AS run
                FROM node AS n LEFT JOIN cluster_info AS i ON i.node = n.node LEFT JOIN process AS p ON p.node = n.node
                """
            for row in try Row.fetchAll(db, sql: sql) {
                guard let node = row["node"] as String?, let state = row["state"] as String? else { continue }
                let version = (row["version"] as String?).map { "\(row["flavour"] as String? ?? "") \($0)" }
                nodes[node] = Node(
                    state: state,
                    version: version,
                    currentEpoch: row["epoch"],
                    clusterState: row["cluster_state"],
                    runID: row["run"]
                )
            }
            for row in try Row.fetchAll(db, sql: "SELECT node, name, value, origin FROM config") {
                guard let node = row["node"] as String?, let name = row["name"] as String? else { continue }
                let setting = Setting(name: name, origin: row["origin"] ?? "live")
                guard let value = row["value"] as String? else { continue }
                // `save` and similar directives span several lines of a file, and come as one value from a node.
                let before = settings[node]?[setting].map { $0 + " " } ?? ""
                settings[node, default: [:]][setting] = before + value
            }
            // CONFIG REWRITE adds a `user` line for each ACL user; user changes are left to the rules.
            let passwords = "SELECT node, name, is_set, origin FROM secret WHERE name <> 'user'"
            for row in try Row.fetchAll(db, sql: passwords) {
                guard let node = row["node"] as String?, let name = row["name"] as String? else { continue }
                secrets[node, default: [:]][Setting(name: name, origin: row["origin"] ?? "live")] = row["is_set"]
            }
        }
    }

    var membersByIdentity: [String: Member] { members.values.reduce(into: [:]) { $0[$1.identity] = $1 } }

    /// Keeps the last known state of unresponsive nodes, so that changes are detected when they return.
    package mutating func carryOver(from earlier: ComparedCluster) {
        if members.isEmpty { members = earlier.members }
        for (name, old) in earlier.nodes where nodes[name]?.runID == nil {
            nodes[name] = Node(
                state: nodes[name]?.state ?? old.state,
                version: nodes[name]?.version ?? old.version,
                currentEpoch: old.currentEpoch,
                clusterState: old.clusterState,
                runID: old.runID
            )
            settings[name] = settings[name] ?? earlier.settings[name]
            secrets[name] = secrets[name] ?? earlier.secrets[name]
        }
    }
}
