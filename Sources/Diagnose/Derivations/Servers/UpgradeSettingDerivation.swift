import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Settings and ACL rules with which the target of `rcdoctor upgrade --to` would refuse to start.
///
/// Config file lines are definitive. If a node's file is unreadable, its reported settings are used, which may not come
/// from the file. Spellings that the plan converts (`FileConversion`) are left out.
package enum UpgradeSettingDerivation: Derivation {
    package static func derive(from db: Database) throws -> [UpgradeSettingFact] {
        guard let target = try db.rows("SELECT flavour, version_num FROM upgrade").first,
            let flavour = target.text("flavour").flatMap(Flavour.init), let number = target.number("version_num")
        else { return [] }
        let version = ServerVersion(flavour, major: number / 10_000, minor: number / 100 % 100, patch: number % 100)
        return try directives(unsupportedIn: version, db: db) + aclRules(unsupportedIn: version, db: db)
    }

    /// The rules of running users count as well, because the next CONFIG REWRITE or ACL SAVE writes them to a file.
    private static func aclRules(unsupportedIn version: ServerVersion, db: Database) throws -> [UpgradeSettingFact] {
        let sql = """
            SELECT node, user, nullif(origin, 'live') AS file, line,
                coalesce(commands, '') || ' ' || coalesce(databases, '') AS rules
            FROM acl_user ORDER BY node, user, file
            """
        return try db.rows(sql).flatMap { row -> [UpgradeSettingFact] in
            let rules: String = row["rules"]
            return rules.split(separator: " ").map(String.init).filter {
                ACLSyntax.acceptance(of: $0, by: version, hasModules: true) == .rejected
            }.map { rule in
                UpgradeSettingFact(
                    node: row["node"],
                    name: rule,
                    file: row["file"],
                    line: row["line"],
                    user: row["user"]
                )
            }
        }
    }

    private static func directives(unsupportedIn version: ServerVersion, db: Database) throws -> [UpgradeSettingFact] {
        let sql = """
            SELECT c.node, c.name, c.file, c.line FROM config AS c
            WHERE c.origin <> 'live' OR NOT EXISTS (SELECT 1 FROM config_file AS f WHERE f.node = c.node)
            ORDER BY c.node, c.file, c.line, c.name
            """
        return try db.rows(sql).compactMap { row in
            let name: String = row["name"]
            let isConverted = FileConversion.formerNames[name] != nil || name == ClusterBusProtection.setting
            guard !DirectiveAge.isSupported(name, in: version), !isConverted else { return nil }
            return UpgradeSettingFact(node: row["node"], name: name, file: row["file"], line: row["line"])
        }
    }
}
