import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Users that differ between a running node and the file that it would load them from on restart.
///
/// Before 7.2 a server does not preserve command rules as written, so only their effect is compared.
package enum ACLDifferenceDerivation: Derivation {
    package static func derive(from db: Database) throws -> [ACLDifferenceFact] {
        let rows = try db.rows(
            """
            SELECT u.*, coalesce(n.version_num, 0) >= 70200 AS keeps_rules
            FROM acl_user AS u JOIN node AS n ON n.node = u.node AND n.state = 'answered'
                AND n.role IS NOT 'sentinel'
            WHERE u.node IN (SELECT node FROM acl_user WHERE origin = 'live')
            ORDER BY u.node, u.user
            """
        )
        let silent = try filesWithoutUsers(db)
        return Dictionary(grouping: rows) { $0["node"] as NodeName }.sorted { $0.key < $1.key }
            .flatMap { node, users in differences(node, rows: users, silent: silent[node]) }
            + (try unsavedDefaultPasswords(db))
    }

    /// Passwords of a default user that no file defines, unless a difference of requirepass accounts for them.
    private static func unsavedDefaultPasswords(_ db: Database) throws -> [ACLDifferenceFact] {
        let sql = """
            SELECT r.node, coalesce(min(u.origin), r.origin) AS file
            FROM runs_from AS r JOIN node AS n ON n.node = r.node AND n.role IS NOT 'sentinel'
            LEFT JOIN acl_user AS u ON u.node = r.node AND u.origin <> 'live'
            WHERE r.origin IS NOT NULL AND r.node NOT IN (SELECT node FROM config_difference WHERE name = 'requirepass')
            GROUP BY r.node HAVING total(u.user = 'default') = 0
            """
        let nodes = try db.rows(sql)
        guard !nodes.isEmpty else { return [] }
        let credentials = try CredentialReader(db)
        let user = AccessControl.defaultUser
        return nodes.compactMap { row in
            let node: NodeName = row["node"]
            guard let running = credentials.running[node]?.access.users[user]?.passwords,
                let saved = credentials.saved[node]?.access.users[user]?.passwords,
                running != saved, !running.union(saved).contains(.incomparable)
            else { return nil }
            return ACLDifferenceFact(node: node, user: user, aspect: "password", file: row["file"])
        }
    }

    /// The file that would have a node's users: its aclfile if that was read, or its config file if it has none.
    private static func filesWithoutUsers(_ db: Database) throws -> [NodeName: String] {
        let sql = """
            SELECT r.node, r.origin FROM runs_from AS r
            JOIN config_file AS f ON f.node = r.node AND f.file = r.origin AND f.complete = 1
            JOIN config AS c ON c.node = r.node AND c.origin = 'live' AND c.name = 'aclfile' AND c.value = ''
            UNION ALL SELECT node, value FROM config WHERE origin = 'live' AND name = 'aclfile' AND value <> ''
                AND node IN (\(CredentialReader.nodesWithReadACLFile))
            """
        return try db.rows(sql).reduce(into: [:]) { $0[$1["node"]] = $1["origin"] as String }
    }

    private static func differences(_ node: NodeName, rows: [Row], silent: String?) -> [ACLDifferenceFact] {
        let live = rows.filter { $0["origin"] == "live" }
        let written = rows.filter { $0["origin"] != "live" }
        // Without a file there is nothing to compare with.
        guard let file = written.first.map({ $0["origin"] as String }) ?? silent else { return [] }
        func fact(_ user: String, aspect: String, line: Int?, running: String?, text: String?)
            -> ACLDifferenceFact
        {
            ACLDifferenceFact(
                node: node,
                user: user,
                aspect: aspect,
                running: running,
                written: text,
                file: file,
                line: line
            )
        }
        let names = Set(rows.map { $0["user"] as String }).sorted()
        let liveByName = Dictionary(grouping: live) { $0["user"] as String }
        let writtenByName = Dictionary(grouping: written) { $0["user"] as String }
        return names.flatMap { name -> [ACLDifferenceFact] in
            let running = liveByName[name]?.first
            let text = writtenByName[name]?.first
            guard let text else {
                // The default user is always there, and a file need not name it.
                return name == "default" ? [] : [fact(name, aspect: "only-running", line: nil, running: nil, text: nil)]
            }
            let line: Int? = text["line"]
            guard let running else { return [fact(name, aspect: "only-written", line: line, running: nil, text: nil)] }
            return aspects(running, written: text).map {
                fact(name, aspect: $0.name, line: line, running: $0.running, text: $0.written)
            }
        }
    }

    private struct Aspect {
        let name: String
        var running: String?
        var written: String?
    }

    private static func aspects(_ running: Row, written: Row) -> [Aspect] {
        var found: [Aspect] = []
        func compare(_ name: String, value: (Row) -> String) {
            let left = value(running)
            let right = value(written)
            if left != right { found.append(Aspect(name: name, running: left, written: right)) }
        }
        compare("state") { ($0["is_on"] == 1 ? "on" : "off") + ($0["nopass"] == 1 ? " nopass" : "") }
        if (running["password_no"] as Int?) != (written["password_no"] as Int?), running["nopass"] != 1 {
            found.append(Aspect(name: "password"))
        }
        compare("keys") { sorted($0.text("keys")) }
        compare("channels") { sorted($0.text("channels")) }
        compare("databases") { $0.text("databases") ?? "alldbs" }
        compare("selectors") { "\(($0["selectors"] as Int?) ?? 0)" }
        if running["keeps_rules"] == 1 {
            compare("commands") { rules($0.text("commands")) }
        } else if (running["can_replicate"] as Int?) != (written["can_replicate"] as Int?)
            || (running["dangerous"] as Int?) != (written["dangerous"] as Int?)
        {
            found.append(Aspect(name: "commands", running: running.text("commands"), written: written.text("commands")))
        }
        return found
    }

    private static func sorted(_ text: String?) -> String {
        let patterns = Set((text ?? "").split(separator: " ").map(String.init))
        // The server drops all other patterns if one matches everything.
        return patterns.first { ["~*", "&*"].contains($0) } ?? patterns.sorted().joined(separator: " ")
    }

    /// Rules before the last catch-all rule have no effect; initially nothing is allowed.
    private static func rules(_ text: String?) -> String {
        let rules = (text ?? "").split(separator: " ")
        let start = rules.lastIndex { $0 == "+@all" || $0 == "-@all" }
        let effective = start.map { rules[$0] == "-@all" ? rules[($0 + 1)...] : rules[$0...] } ?? rules[...]
        // The server drops a rule that a later one overrides, such as +cluster|nodes before +cluster (7.2.11).
        let kept = effective.reduce(into: [String]()) { kept, rule in
            kept.removeAll { "\($0.dropFirst())|".hasPrefix("\(rule.dropFirst())|") }
            kept.append(String(rule))
        }
        return ACLRules.withoutRedundant(kept).joined(separator: " ")
    }
}
