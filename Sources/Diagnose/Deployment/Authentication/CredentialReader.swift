package import ClusterModel
import Facts
package import GRDB

/// Reads the running and the saved credentials of all nodes from the facts.
package struct CredentialReader {
    /// The facts of one node that come from one source: the running server, or a file.
    private struct Settings {
        var values: [String: String] = [:]
        var passwords: [String: PasswordValue] = [:]
        var users: [Row] = []
        var userPasswords: [String: Set<PasswordValue>] = [:]
        /// By the name of the monitored master; nil stands for the other Sentinels.
        var sentinelCredentials: [String?: SentCredentials] = [:]
    }

    private static let live = "live"
    /// The settings that define credentials, and that a command line may override.
    private static let credentialSettings: Set = ["requirepass", "masterauth", "masteruser", "user", "aclfile"]

    /// By node; a stopped node has the credentials of its files.
    package private(set) var running: [NodeName: NodeCredentials] = [:]
    /// By node; only for nodes whose files are known to decide what a restart loads.
    package private(set) var saved: [NodeName: NodeCredentials] = [:]
    /// By node and origin.
    private var settings: [NodeName: [String: Settings]] = [:]

    package init(_ db: Database) throws {
        try readSettings(db)
        var files: [NodeName: Settings] = [:]
        for row in try db.rows(Self.configFiles) {
            let node: NodeName = row["node"]
            guard files[node] == nil else { continue }
            let file = settings[node]?[row["file"]] ?? Settings()
            files[node] = file
            guard try !mayOverrideFile(row, in: db) else { continue }
            saved[node] = savedCredentials(row, file: file)
        }
        running = saved
        for row in try db.rows(Self.runningNodes) {
            let node: NodeName = row["node"]
            running[node] = runningCredentials(row, file: files[node])
        }
    }

    /// An aclfile may be empty, and then has no row in `acl_user`.
    package static let nodesWithReadACLFile =
        "SELECT node FROM collection WHERE collector = '\(CollectorName.aclFile.rawValue)' AND status = 'ok'"

    /// The config files that were read completely; for a running node, only the file that it was started with.
    private static let configFiles = """
        SELECT f.node, f.file, coalesce(n.flavour, f.flavour) AS flavour, n.version, f.version_num, c.common_name,
            p.platform, p.arguments, r.node IS NOT NULL AS is_running, f.node IN (\(nodesWithReadACLFile)) AS has_acl_file
        FROM config_file AS f
        LEFT JOIN runs_from AS r ON r.node = f.node
        LEFT JOIN node AS n ON n.node = f.node
        LEFT JOIN certificate AS c ON c.node = f.node
        LEFT JOIN pod AS p ON p.node = f.node
        WHERE f.complete AND (r.node IS NULL OR r.origin = f.file)
        ORDER BY f.rowid
        """

    /// The nodes that are running, or may be.
    private static let runningNodes = """
        SELECT n.node, n.flavour, n.version, n.role, n.auth_required, c.common_name
        FROM node AS n LEFT JOIN certificate AS c ON c.node = n.node
        WHERE n.state <> 'refused' AND n.origin IS NOT 'predicted'
        """

    private mutating func readSettings(_ db: Database) throws {
        let values = """
            SELECT node, origin, name, value FROM config WHERE value <> '' AND name IN ('masteruser', 'aclfile',
                'acl-pubsub-default', 'dual-channel-replication-enabled', 'tls-replication', 'tls-auth-clients',
                'tls-auth-clients-user', 'tls-cert-file', 'tls-client-cert-file')
            """
        for row in try db.rows(values) { change(row) { $0.values[row["name"]] = row.text("value") } }
        for row in try db.rows("SELECT * FROM secret WHERE name IN ('requirepass', 'masterauth')") {
            change(row) { $0.passwords[row["name"]] = PasswordValue(isSet: row["is_set"], number: row["value_no"]) }
        }
        for row in try db.rows("SELECT * FROM acl_user") { change(row) { $0.users.append(row) } }
        for row in try db.rows("SELECT * FROM acl_password") {
            let password = PasswordValue(isSet: true, number: row["value_no"])
            change(row) { $0.userPasswords[row["user"], default: []].insert(password) }
        }
        for row in try db.rows("SELECT * FROM sentinel_credential") {
            let sent = SentCredentials(
                user: SentCredentials.User(row.text("user")),
                password: PasswordValue(isSet: row["is_set"], number: row["value_no"])
            )
            change(row) { $0.sentinelCredentials[row.text("name")] = sent }
        }
    }

    /// Changes the settings of a row's node and origin in place; a copy would grow with the number of users.
    private mutating func change(_ row: Row, body: (inout Settings) -> Void) {
        body(&settings[row["node"], default: [:]][row.text("origin") ?? Self.live, default: Settings()])
    }

    // MARK: - Running nodes

    private func runningCredentials(_ row: Row, file: Settings?) -> NodeCredentials {
        let live = settings[row["node"]]?[Self.live] ?? Settings()
        // A Sentinel has no CONFIG GET, and writes each change of its settings to its file.
        let isSentinel = row.role == .sentinel
        var own = live
        if isSentinel, let file {
            own.values = file.values
            own.passwords["requirepass"] = file.passwords["requirepass"] ?? .unset
            own.sentinelCredentials.merge(file.sentinelCredentials) { running, _ in running }
        }
        var node = Self.credentials(own, row: row)
        if !live.users.isEmpty {
            node.access.users = Self.users(in: live, settings: own, version: node.version?.number)
            node.access.hasAllUsers = true
        } else if (node.version?.number ?? 0) < (isSentinel ? 60_200 : 60_000),
            let password = own.passwords["requirepass"]
        {
            node.access.users[AccessControl.defaultUser] = .unrestricted(requirepass: password)
        } else if let isRequired: Bool = row["auth_required"] {
            // CONFIG GET requirepass still shows a password that ACL SETUSER has removed (Redis 7.2.11 and 8.8.0,
            // Valkey 9.1.0), so the password is not known without ACL LIST.
            let user = AccessControl.User(passwords: [isRequired ? .incomparable : .unset])
            node.access.users[AccessControl.defaultUser] = user
        }
        return node
    }

    // MARK: - Files

    /// Whether the command line or a start script may replace the credentials in the file of a running node.
    private func mayOverrideFile(_ row: Row, in db: Database) throws -> Bool {
        guard row["is_running"] else { return false }
        if row.text("platform") != nil {
            guard let arguments = row.text("arguments") else { return true }
            return arguments.split(separator: " ").contains { Self.credentialSettings.contains(String($0)) }
        }
        // If neither an edit of the file nor CONFIG SET explains a difference, it comes from the command line.
        let node: NodeName = row["node"]
        let sql = "SELECT name FROM config_difference WHERE node = ? AND (line IS NULL OR lost_on_restart)"
        let differs = try db.rows(sql, arguments: [node]).contains { Self.credentialSettings.contains($0["name"]) }
        return try differs && !RuntimeChanges(of: node, in: db).mayIncludeSettings
    }

    /// A `user default` line or an aclfile overrides requirepass, even an aclfile without the default user.
    private func savedCredentials(_ row: Row, file: Settings) -> NodeCredentials {
        let origins = settings[row["node"]] ?? [:]
        let live = origins[Self.live]
        let requirepass = file.passwords["requirepass"] ?? .unset
        var file = file
        file.passwords["requirepass"] = requirepass
        var node = Self.credentials(file, row: row)
        if let path = live?.values["tls-cert-file"], path != file.values["tls-cert-file"] {
            node.certificate = .unknown
        }

        let hasACLFile = file.values["aclfile"] != nil || live?.values["aclfile"] != nil
        let aclFiles = origins.filter { $0.key != Self.live && !$0.value.users.isEmpty }.values
        let isEmpty = aclFiles.isEmpty && row["is_running"] && row["has_acl_file"]
        if hasACLFile, aclFiles.count != 1, !isEmpty { return node }
        let source = hasACLFile ? aclFiles.first ?? file : file
        node.access.users = Self.users(in: source, settings: file, version: node.version?.number ?? row["version_num"])
        node.access.hasAllUsers = true
        if node.access.users[AccessControl.defaultUser] == nil {
            node.access.users[AccessControl.defaultUser] = .unrestricted(requirepass: hasACLFile ? .unset : requirepass)
        }
        return node
    }

    // MARK: - Both variants

    /// Everything except the users.
    private static func credentials(_ settings: Settings, row: Row) -> NodeCredentials {
        func keyword(_ name: String) -> String? { settings.values[name]?.lowercased() }
        var node = NodeCredentials()
        if let flavour = row.text("flavour").flatMap(Flavour.init(rawValue:)), let version = row.text("version") {
            node.version = ServerVersion(flavour, text: version)
        }
        if let password = settings.passwords["masterauth"] {
            node.toMasters = SentCredentials(
                user: SentCredentials.User(settings.values["masteruser"]),
                password: password
            )
        }
        for case (let group?, let credentials) in settings.sentinelCredentials { node.toGroups[group] = credentials }
        if let credentials = settings.sentinelCredentials[nil] {
            // Without sentinel-pass, a Sentinel ignores sentinel-user, and sends its own requirepass.
            let own = SentCredentials(user: .unset, password: settings.passwords["requirepass"] ?? .unknown)
            node.toSentinels = credentials.password == .unset ? own : credentials
        }

        let clientFile = settings.values["tls-client-cert-file"]
        if keyword("tls-replication") != "yes" {
            node.certificate = settings.passwords.isEmpty ? .unknown : .absent
        } else if clientFile == nil || clientFile == settings.values["tls-cert-file"],
            let name = row.text("common_name")
        {
            node.certificate = .commonName(name)
        }
        if let field = keyword("tls-auth-clients-user"), field != "off", keyword("tls-auth-clients") != "no" {
            node.access.certificateField = field == "cn" ? .commonName : .other
        }
        node.access.usesDualChannel = keyword("dual-channel-replication-enabled") == "yes"
        return node
    }

    /// - Parameter version: as a sortable number. Before 7.0, a new user has all channels by default.
    private static func users(in source: Settings, settings: Settings, version: Int?) -> [String: AccessControl.User] {
        let defaultChannels = settings.values["acl-pubsub-default"]?.lowercased()
        let grantsChannels = defaultChannels.map { $0 == "allchannels" } ?? ((version ?? 0) < 70_000)
        let hasChannelRules = (version ?? .max) >= 60_200
        var users: [String: AccessControl.User] = [:]
        for row in source.users {
            let name: String = row["user"]
            var user = AccessControl.User(isOn: row.number("is_on") != 0, passwords: source.userPasswords[name] ?? [])
            if row.number("nopass") == 1 {
                user.passwords = [.unset]
            } else if user.passwords.isEmpty, row.number("passwords") != 0 {
                user.passwords = [assumedPassword(of: row, settings: settings)]
            }
            // The patterns of channels may be anonymized.
            let hasChannel = !hasChannelRules || (row["hears_sentinels"] as Bool? ?? grantsChannels)
            user.permissions = row.text("commands").map { commands in
                let rules = "\(commands) \(row.text("keys") ?? "") \(hasChannel ? "&*" : "")"
                return ACLRules(user: name, rules: rules.split(separator: " ").map(String.init))
            }
            user.databases = row.text("databases").flatMap { ACLRules(user: name, rules: [$0]).databases }
            user.hasSelectors = (row.number("selectors") ?? 0) > 0
            if user.hasSelectors { user.rulesNumber = row["rules_no"] }
            user.channels = Set((row.text("channels") ?? "").split(separator: " "))
            users[name] = user
        }
        return users
    }

    /// Snapshots from before version 1.3 lack the table `acl_password`, so requirepass is their only evidence.
    private static func assumedPassword(of user: Row, settings: Settings) -> PasswordValue {
        guard user.text("user") == AccessControl.defaultUser, user.number("passwords") == 1,
            case .number(let number) = settings.passwords["requirepass"]
        else { return .incomparable }
        return .number(number)
    }
}
