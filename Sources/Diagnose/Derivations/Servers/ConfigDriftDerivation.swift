import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Settings in which a node differs from most others of its flavour and version.
///
/// Per-node settings (ports, addresses, directories, file names) are not compared, and neither are nodes of different
/// versions, whose defaults differ, except for what the cluster must agree on. Outside of clusters a master is compared
/// with its replicas only, and not with one that can never be promoted. A stopped node uses its config file, with
/// defaults for anything unset.
package enum ConfigDriftDerivation: Derivation {
    package static func derive(from db: Database) throws -> [ConfigDriftFact] {
        let sql = """
            SELECT c.name, c.value, c.node,
                coalesce(n.flavour, '') || ' ' || coalesce(n.version_num / 100, 0) AS generation
            FROM config AS c JOIN node AS n ON n.node = c.node
            WHERE c.origin = 'live' AND n.state = 'answered' AND coalesce(n.known_nodes, 2) > 1
                -- With more than one value anywhere: few, even where nodes are many.
                AND c.name IN (
                    SELECT name FROM (SELECT DISTINCT name, value FROM config WHERE origin = 'live')
                    GROUP BY name HAVING count(*) > 1
                )
            ORDER BY c.name, c.node
            """
        var settings: [Setting: [String: [NodeName]]] = [:]
        let groups = try groups(db)
        let neverPromoted = try db.nodeNames(
            """
            SELECT c.node FROM config AS c JOIN node AS n ON n.node = c.node AND n.cluster_enabled = 0
            WHERE c.origin = 'live' AND c.name = 'replica-priority' AND c.value = '0'
            """
        )
        let rows = try db.cursor(sql)
        while let row = try rows.next() {
            let name: String = row["name"]
            let node: NodeName = row["node"]
            guard !SettingKind.isPerNode(name), !neverPromoted.contains(node) else { continue }
            let generation: String = name.hasPrefix("cluster-") ? "" : row["generation"]
            let setting = Setting(name: name, generation: generation, group: groups[node])
            settings[setting, default: [:]][row["value"], default: []].append(node)
        }
        for (name, values) in try stopped(db) {
            let running = settings.first { $0.key.name == name }?.key
            let setting = running ?? Setting(name: name, generation: "")
            settings[setting, default: [:]].merge(values, uniquingKeysWith: +)
        }
        let masters = Set(try db.nodeNames("SELECT node FROM node WHERE role = 'master'"))
        return settings.filter { $0.value.count > 1 }.sorted { $0.key.name < $1.key.name }
            .flatMap { setting, values in drift(setting.name, values: values, masters: masters) }
    }

    /// The root master of each non-cluster server.
    private static func groups(_ db: Database) throws -> [NodeName: NodeName] {
        let sql = """
            SELECT n.node, m.master FROM node AS n LEFT JOIN member AS m ON m.node = n.node WHERE n.cluster_enabled = 0
            """
        let rows = try db.rows(sql)
        let masters = rows.reduce(into: [NodeName: NodeName]()) { $0[$1["node"]] = $1.nodeName("master") }
        return rows.reduce(into: [:]) { groups, row in
            let node: NodeName = row["node"]
            var top = node
            // A replication cycle has no root.
            for _ in 0..<16 { top = masters[top] ?? top }
            groups[node] = top
        }
    }

    /// The stopped cluster nodes that have a config file, grouped by setting and value.
    private static func stopped(_ db: Database) throws -> [String: [String: [NodeName]]] {
        let nodes = try db.nodeNames(
            """
            SELECT f.node FROM config_file AS f
            WHERE f.cluster_enabled = 1 AND f.complete = 1 AND f.file NOT IN (SELECT coalesce(origin, '') FROM runs_from)
            ORDER BY f.node
            """
        )
        guard !nodes.isEmpty else { return [:] }
        var lines: [String: [NodeName: [String]]] = [:]
        let rows = try db.cursor(
            "SELECT name, node, value FROM config WHERE origin <> 'live' AND shadowed IS NULL ORDER BY rowid"
        )
        while let row = try rows.next() {
            lines[row["name"], default: [:]][row["node"], default: []].append(row["value"])
        }
        var settings: [String: [String: [NodeName]]] = [:]
        for (name, written) in lines where !SettingKind.isPerNode(name) {
            for node in nodes {
                guard let values = written[node] ?? SettingDefaults.commonValue(of: name).map({ [$0] }) else {
                    continue
                }
                settings[name, default: [:]][SettingText.normalized(values, of: name), default: []].append(node)
            }
        }
        return settings
    }

    private struct Setting: Hashable {
        let name: String
        let generation: String
        var group: NodeName?
    }

    /// Of two equally common values, the one that more masters use counts as the usual value.
    private static func drift(_ name: String, values: [String: [NodeName]], masters: Set<NodeName>) -> [ConfigDriftFact]
    {
        let held = values.sorted { first, second in
            (first.value.count, first.value.count(where: masters.contains), second.key)
                > (second.value.count, second.value.count(where: masters.contains), first.key)
        }
        let nodes = held.reduce(0) { $0 + $1.value.count }
        return held.dropFirst().flatMap { value, holders in
            holders.map { node in
                ConfigDriftFact(
                    node: node,
                    name: name,
                    value: value,
                    usual: held[0].key,
                    nodesUsual: held[0].value.count,
                    nodes: nodes,
                    kind: SettingKind.of(name)
                )
            }
        }
    }
}
