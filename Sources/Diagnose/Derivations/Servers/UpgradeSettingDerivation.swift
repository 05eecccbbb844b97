import ClusterModel
package import Facts
package import GRDB

/// Settings that the target of `rcdoctor upgrade --to` does not support: a server refuses to start with them.
///
/// Config file lines are definitive. If a node's file is unreadable, its reported settings are used, which may not come
/// from the file.
package enum UpgradeSettingDerivation: Derivation {
    package static func derive(from db: Database) throws -> [UpgradeSettingFact] {
        guard let target = try db.rows("SELECT flavour, version_num FROM upgrade").first,
            let flavour = target.text("flavour").flatMap(Flavour.init), let number = target.number("version_num")
        else { return [] }
        let version = ServerVersion(flavour, major: number / 10_000, minor: number / 100 % 100, patch: number % 100)
        let sql = """
            SELECT c.node, c.name, c.file, c.line FROM config AS c
            WHERE c.origin <> 'live' OR NOT EXISTS (SELECT 1 FROM config_file AS f WHERE f.node = c.node)
            ORDER BY c.node, c.file, c.line, c.name
            """
        return try db.rows(sql).compactMap { row in
            let name: String = row["name"]
            guard !DirectiveAge.isSupported(name, in: version) else { return nil }
            return UpgradeSettingFact(node: row["node"], name: name, file: row["file"], line: row["line"])
        }
    }
}
