import Facts
package import GRDB

/// Predicts from settings and AUTH probes whether one server could authenticate to another as its replica.
///
/// Shared by diagnosis and repair.
package struct ReplicationLogins: Sendable {
    private struct Pair: Hashable {
        let node: String
        let target: String
    }

    /// The credentials that a node presents as a replica and requires as a master.
    private struct Credentials {
        var user: String?
        var hasPassword: Bool?
        /// Ordinals of its `masterauth` and `requirepass`; equal passwords have equal ordinals.
        var offered: Int?
        var required: Int?
        var needsPassword: Bool?
        var usesDualChannel = false
        /// Its ACL users, if they could be read.
        var users: [String: User] = [:]
    }

    /// An ACL user; unknown properties are nil.
    private struct User {
        var isOn, canReplicate, canSync, isOpen: Bool?
        var passwords: Int?
        /// Whether each checked password matches one of the user's hashes, keyed by the password's ordinal.
        var accepts: [Int: Bool] = [:]
    }

    private let credentials: [String: Credentials]
    /// Results of real attempts.
    private let probes: [Pair: String]

    package init(_ db: Database) throws {
        credentials = try Self.credentials(db)
        probes = try db.rows(
            "SELECT origin, node, result FROM probe WHERE kind = 'replication-login' AND origin IS NOT NULL"
        ).reduce(into: [:]) { $0[Pair(node: $1["origin"], target: $1["node"])] = $1["result"] as String }
    }

    /// Whether authentication would fail; false if that is not known.
    package func isRefused(_ replica: String, by master: String) -> Bool {
        login(of: replica, at: master).map { !["works", "unknown"].contains($0.result) } ?? false
    }

    /// Nil if the settings of either node are not known.
    func login(of name: String, at goal: String, isCurrent: Bool = false) -> TakeoverLoginFact? {
        guard let replica = credentials[name], let master = credentials[goal] else { return nil }
        let probe = probes[Pair(node: name, target: goal)].flatMap(Self.loginResult)
        var result = probe ?? Self.expected(replica, master: master)
        // A server returns the same error for a wrong password, an unknown user and a disabled user.
        let account = master.users[replica.user ?? "default"]
        if result != "works", !master.users.isEmpty {
            if account == nil { result = "unknown_user" } else if account?.isOn == false { result = "user_off" }
        }
        // Successful authentication does not imply that the user has the required permissions.
        // If both sides enable dual-channel replication, the replica requests a full sync with SYNC (Valkey 9.1.0).
        let lacksSync = replica.usesDualChannel && master.usesDualChannel && account?.canSync == false
        if result == "works", account?.canReplicate == false || lacksSync { result = "no_permission" }
        return TakeoverLoginFact(
            node: name,
            target: goal,
            result: result,
            user: replica.user,
            now: isCurrent
        )
    }

    /// What a real authentication attempt shows about the password, if anything.
    private static func loginResult(ofProbe result: String) -> String? {
        switch result {
        case "accepted": "works"
        case "password_needed": "no_password"
        case "wrong_password", "no_password_wanted", "no_permission": result
        default: nil
        }
    }

    private static func expected(_ replica: Credentials, master: Credentials) -> String {
        guard let hasPassword = replica.hasPassword else { return "unknown" }
        if let offered = replica.offered, let isAccepted = master.users[replica.user ?? "default"]?.accepts[offered] {
            return isAccepted ? "works" : "wrong_password"
        }
        if let user = replica.user { return expected(user, hasPassword: hasPassword, master: master) }
        guard let needsPassword = master.needsPassword else { return "unknown" }
        if !needsPassword { return hasPassword ? "no_password_wanted" : "works" }
        guard hasPassword else { return "no_password" }
        // Without requirepass, a required password comes from ACL SETUSER and can't be compared.
        guard let offered = replica.offered, let required = master.required else { return "unknown" }
        if offered == required { return "works" }
        // During a rotation the user has further passwords, which requirepass does not show.
        return master.users["default"]?.passwords ?? 0 > 1 ? "unknown" : "wrong_password"
    }

    private static func expected(_ user: String, hasPassword: Bool, master: Credentials) -> String {
        guard !master.users.isEmpty else { return "unknown" }
        guard let account = master.users[user], account.isOn != false else { return "unknown_user" }
        if account.canReplicate == false { return "no_permission" }
        return account.isOpen == true && hasPassword ? "works" : "unknown"
    }

    private static func credentials(_ db: Database) throws -> [String: Credentials] {
        var credentials: [String: Credentials] = [:]
        let secrets = try db.rows("SELECT node, name, is_set, value_no FROM secret WHERE origin IS NULL")
        for row in secrets {
            switch row["name"] as String {
            case "masterauth":
                credentials[row["node"], default: Credentials()].hasPassword = row["is_set"]
                credentials[row["node"], default: Credentials()].offered = row["value_no"]
            case "requirepass":
                credentials[row["node"], default: Credentials()].required = row["value_no"]
                credentials[row["node"], default: Credentials()].needsPassword = row["is_set"]
            default: break
            }
        }
        for row in try db.rows("SELECT node, auth_required FROM node WHERE auth_required IS NOT NULL") {
            guard credentials[row["node"]] != nil else { continue }
            credentials[row["node"], default: Credentials()].needsPassword = row["auth_required"]
        }
        let names = "SELECT node, value FROM config WHERE origin = 'live' AND name = 'masteruser' AND value <> ''"
        for row in try db.rows(names) { credentials[row["node"]]?.user = row["value"] }
        let dualChannel = """
            SELECT node FROM config WHERE origin = 'live' AND name = 'dual-channel-replication-enabled' AND value = 'yes'
            """
        for node in try db.strings(dualChannel) { credentials[node]?.usesDualChannel = true }
        for row in try db.rows("SELECT * FROM acl_user WHERE origin = 'live'") {
            credentials[row["node"]]?.users[row["user"]] = User(
                isOn: row["is_on"],
                canReplicate: row["can_replicate"],
                canSync: row["can_sync"],
                isOpen: row["nopass"],
                passwords: row["passwords"]
            )
        }
        for row in try db.rows("SELECT * FROM password_check WHERE value_no IS NOT NULL") {
            credentials[row["node"]]?.users[row["user"]]?.accepts[row["value_no"]] = row["accepted"] as Bool
        }
        return credentials
    }
}
