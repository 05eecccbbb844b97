import ClusterModel
import Deployment
import Facts
import GRDB
import Platform

/// Finds the running and stopped servers whose next start would not load all that their data files hold.
enum LossyStartDerivation {
    static func derive(from db: Database, authentication: AuthenticationModel) throws -> [LossyStartFact] {
        try droppedTransactions(db, authentication: authentication) + preloads(db)
    }

    // MARK: - Transactions

    /// The servers that have a default user of their own, and load an AOF.
    private static let serversWithAOF = """
        SELECT u.node, max(nullif(u.origin, 'live')) AS file, max(u.line) AS line,
            coalesce(n.flavour, f.flavour) AS flavour, coalesce(n.version, s.version) AS version, f.version_num
        FROM acl_user AS u LEFT JOIN node AS n ON n.node = u.node LEFT JOIN config_file AS f ON f.node = u.node
        LEFT JOIN stopped_server AS s ON s.node = u.node
        WHERE u.user = 'default' AND (u.commands IS NOT '+@all' OR u.keys IS NOT '~*' OR u.databases IS NOT NULL)
            AND (u.node IN (SELECT node FROM persistence WHERE aof_enabled)
                OR u.node IN (SELECT node FROM config WHERE name = 'appendonly' AND lower(value) = 'yes'))
        GROUP BY u.node ORDER BY u.node
        """

    private static func droppedTransactions(_ db: Database, authentication: AuthenticationModel) throws
        -> [LossyStartFact]
    {
        try db.rows(serversWithAOF).compactMap { row in
            let node: NodeName = row["node"]
            let saved = authentication.credentials(of: node, in: .saved).access
            let access = saved.hasAllUsers ? saved : authentication.credentials(of: node, in: .running).access
            guard let user = access.users[AccessControl.defaultUser],
                let cause = try cause(on: node, with: access, in: db),
                try versions(of: row, in: db).contains(where: ServerBug.dropsTransactionsOfAOF.affects)
            else { return nil }
            let rules = "~* +@all" + (user.databases == nil ? "" : " alldbs")
            return LossyStartFact(
                node: node,
                cause: cause,
                file: row["file"],
                line: row["line"],
                value: user.isOn ? nil : rules
            )
        }
    }

    /// Nil unless another user may have written what the default user may not write.
    private static func cause(on node: NodeName, with access: AccessControl, in db: Database) throws -> StartLoss? {
        let others = access.users.filter { $0.key != AccessControl.defaultUser }.values
            .filter { $0.permissions?.keys.isEmpty == false || $0.hasSelectors }
        guard !others.isEmpty, let user = access.users[AccessControl.defaultUser], let rules = user.permissions else {
            return nil
        }
        if !rules.mayReplayOrdinaryWrites || user.databases != nil { return .transactions }
        let all = ACLRules(user: "", rules: ["+@all"])
        let missing = Set(others.flatMap { rules.missingWrites(of: $0.hasSelectors ? all : $0.permissions ?? all) })
        guard !missing.isEmpty else { return nil }
        let counted = try db.rows("SELECT command FROM command_stat WHERE node = ? AND calls > 0", arguments: [node])
        let commands = Set(counted.map { $0["command"] as String })
        let hasTransactions = !commands.isDisjoint(with: ["exec", "eval", "evalsha", "fcall"])
        return hasTransactions && !commands.isDisjoint(with: missing) ? .transactions : .rareTransactions
    }

    /// The versions that a server may have: a log does not name the flavour, and without a log only the peers remain.
    private static func versions(of row: Row, in db: Database) throws -> [ServerVersion] {
        let peers = try db.rows("SELECT DISTINCT flavour, version FROM node WHERE version IS NOT NULL").compactMap {
            peer in
            peer.text("flavour").flatMap(Flavour.init).flatMap { ServerVersion($0, text: peer["version"] as String) }
        }
        let number = row.number("version_num").map { "\($0 / 10_000).\($0 / 100 % 100).\($0 % 100)" }
        guard let text = row.text("version") ?? number else { return peers }
        let flavours = row.text("flavour").flatMap(Flavour.init).map { [$0] } ?? [.redis, .valkey]
        let versions = flavours.compactMap { ServerVersion($0, text: text) }
        return versions.first(where: peers.contains).map { [$0] } ?? versions
    }

    // MARK: - preload-file

    /// The line of a file comes before the running value.
    private static let preloadSettings = """
        SELECT node, origin, value, file, line FROM config WHERE name = 'preload-file' AND value <> ''
        ORDER BY node, origin = 'live'
        """

    private static func preloads(_ db: Database) throws -> [LossyStartFact] {
        let rows = try db.rows(preloadSettings).grouped { $0["node"] as NodeName }.compactMap(\.first)
        let launches = rows.isEmpty ? [:] : try ServerLaunch.all(in: db)
        return try rows.compactMap { row in
            let node: NodeName = row["node"]
            let launch = launches[node]
            let wasRemoved =
                row.text("origin") == "live" && launch?.origin != nil
                && launch?.overrides("preload-file") == false
            guard !wasRemoved, try row.text("value") != ownAOF(of: node, origin: row["origin"], in: db) else {
                return nil
            }
            return LossyStartFact(
                node: node,
                cause: .preload,
                file: row["file"],
                line: row["line"],
                value: row["value"]
            )
        }
    }

    /// The value of preload-file with which a server loads its own AOF, as it would without that setting.
    private static func ownAOF(of node: NodeName, origin: String, in db: Database) throws -> String? {
        let rows = try db.rows(
            "SELECT name, value FROM config WHERE node = ? AND origin = ?",
            arguments: [node, origin]
        )
        let settings = Dictionary(rows.map { ($0["name"] as String, $0["value"] as String) }) { _, last in last }
        guard settings["appendonly"] == "yes", let directory = settings["dir"] else { return nil }
        let name = "\(settings["appenddirname"] ?? "appendonlydir")/\(settings["appendfilename"] ?? "appendonly.aof")"
        return "aof:" + FilePath.absolute(name + ".manifest", in: directory)
    }
}
