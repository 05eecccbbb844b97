package import Facts
package import GRDB

/// Whether the nodes of a shard could authenticate to each other, based on their settings and on real attempts.
///
/// Only pairs within a shard: there a failover makes one the master of the other.
package enum TakeoverLoginDerivation: Derivation {
    package static func derive(from db: Database) throws -> [TakeoverLoginFact] {
        let credentials = try credentials(db)
        let probes = try db.rows(
            "SELECT origin, node, result FROM probe WHERE kind = 'replication-login' AND origin IS NOT NULL"
        ).reduce(into: [Pair: String]()) { $0[Pair(node: $1["origin"], target: $1["node"])] = $1["result"] as String }
        let members = try db.rows(
            """
            SELECT m.node, m.master, coalesce(m.master_id, m.id) AS shard FROM member AS m
            WHERE m.role = 'replica' OR m.slot_count > 0 ORDER BY m.node
            """
        )
        return Dictionary(grouping: members) { $0["shard"] as String }.sorted { $0.key < $1.key }
            .flatMap { _, shard in
                shard.flatMap { node in
                    shard.filter { $0["node"] != node["node"] as String }.compactMap { target in
                        login(node, target, credentials, probes)
                    }
                }
            }
    }

    private struct Pair: Hashable {
        let node: String
        let target: String
    }

    /// The credentials that a node presents as a replica and requires as a master.
    private struct Credentials {
        var user: String?
        var hasKey: Bool?
        var key: Int?
        var lock: Int?
        var isLocked: Bool?
        /// Its ACL users, if they could be read.
        var users: [String: Row] = [:]
    }

    private static func login(
        _ node: Row,
        _ target: Row,
        _ credentials: [String: Credentials],
        _ probes: [Pair: String]
    )
        -> TakeoverLoginFact?
    {
        let name: String = node["node"]
        let goal: String = target["node"]
        guard let replica = credentials[name], let master = credentials[goal] else { return nil }
        let probe = probes[Pair(node: name, target: goal)].flatMap(seen)
        var result = probe ?? expected(replica, master)
        // A server returns the same error for a wrong password, an unknown user and a disabled user.
        let account = master.users[replica.user ?? "default"]
        if result != "works", !master.users.isEmpty {
            if account == nil { result = "unknown_user" } else if account?.number("is_on") == 0 { result = "user_off" }
        }
        // A login that is accepted says nothing about what the user may do then.
        if result == "works", account?.number("can_replicate") == 0 { result = "no_permission" }
        return TakeoverLoginFact(
            node: name,
            target: goal,
            result: result,
            user: replica.user,
            now: node.text("master") == goal
        )
    }

    /// What a real login attempt shows about the password, if anything.
    private static func seen(_ result: String) -> String? {
        switch result {
        case "accepted": "works"
        case "password_needed": "no_password"
        case "wrong_password", "no_password_wanted", "no_permission": result
        default: nil
        }
    }

    private static func expected(_ replica: Credentials, _ master: Credentials) -> String {
        guard let hasKey = replica.hasKey else { return "unknown" }
        if let user = replica.user { return expected(user, hasKey, master) }
        guard let isLocked = master.isLocked else { return "unknown" }
        if !isLocked { return hasKey ? "no_password_wanted" : "works" }
        guard hasKey else { return "no_password" }
        // A node that requires auth without requirepass has its password from ACL SETUSER, which can't be compared.
        guard let key = replica.key, let lock = master.lock else { return "unknown" }
        if key == lock { return "works" }
        // During a rotation the user has further passwords, which requirepass does not show.
        return master.users["default"]?.number("passwords") ?? 0 > 1 ? "unknown" : "wrong_password"
    }

    private static func expected(_ user: String, _ hasKey: Bool, _ master: Credentials) -> String {
        guard !master.users.isEmpty else { return "unknown" }
        guard let account = master.users[user], account.number("is_on") != 0 else { return "unknown_user" }
        if account.number("can_replicate") == 0 { return "no_permission" }
        return account.number("nopass") == 1 && hasKey ? "works" : "unknown"
    }

    private static func credentials(_ db: Database) throws -> [String: Credentials] {
        var credentials: [String: Credentials] = [:]
        let secrets = try db.rows("SELECT node, name, is_set, value_no FROM secret WHERE origin IS NULL")
        for row in secrets {
            switch row["name"] as String {
            case "masterauth":
                credentials[row["node"], default: Credentials()].hasKey = row["is_set"]
                credentials[row["node"], default: Credentials()].key = row["value_no"]
            case "requirepass":
                credentials[row["node"], default: Credentials()].lock = row["value_no"]
                credentials[row["node"], default: Credentials()].isLocked = row["is_set"]
            default: break
            }
        }
        for row in try db.rows("SELECT node, auth_required FROM node WHERE auth_required IS NOT NULL") {
            guard credentials[row["node"]] != nil else { continue }
            credentials[row["node"], default: Credentials()].isLocked = row["auth_required"]
        }
        let names = "SELECT node, value FROM config WHERE origin = 'live' AND name = 'masteruser' AND value <> ''"
        for row in try db.rows(names) { credentials[row["node"]]?.user = row["value"] }
        for row in try db.rows("SELECT * FROM acl_user WHERE origin = 'live'") {
            credentials[row["node"]]?.users[row["user"]] = row
        }
        return credentials
    }
}
