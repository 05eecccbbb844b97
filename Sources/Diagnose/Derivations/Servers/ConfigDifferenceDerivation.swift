import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Settings whose runtime value differs from the config file.
///
/// Units, old names and the order of words are normalized first; a line that is missing stands for the default, as far
/// as that is known.
package enum ConfigDifferenceDerivation: Derivation {
    package static func derive(from db: Database) throws -> [ConfigDifferenceFact] {
        let nodes = try db.rows(
            """
            SELECT r.node, r.origin, n.flavour, n.version, n.uptime_seconds AS uptime, f.age_seconds AS age,
                f.complete, f.file, p.platform, p.arguments, h.file_limit
            FROM runs_from AS r JOIN node AS n ON n.node = r.node
            JOIN config_file AS f ON f.file = r.origin AND f.node = r.node
            LEFT JOIN pod AS p ON p.node = r.node
            LEFT JOIN host_process AS h ON h.node = r.node
            WHERE r.origin IS NOT NULL ORDER BY r.node
            """
        ).compactMap(Subject.init)
        guard !nodes.isEmpty else { return [] }
        let settings = try settings(of: nodes, in: db)
        let passwords = Dictionary(grouping: try db.rows(changedPasswords)) { $0["node"] as NodeName }
        let launches = try ServerLaunch.all(in: db)
        return zip(nodes, settings).flatMap { subject, settings in
            (differences(subject, settings: settings) + secrets(subject, among: passwords[subject.node] ?? []))
                .filter(subject.isFromFile).map { difference in
                    var difference = difference
                    difference.overridden = launches[subject.node]?.overrides(difference.name)
                    return difference
                }
        }
    }

    /// A running node and its file.
    private struct Subject {
        let node: NodeName
        let origin: String
        let version: ServerVersion
        let isComplete: Bool
        /// Whether the file is older than the process, so its current contents were loaded.
        let isUnchangedSinceStart: Bool?
        /// Settings passed as container arguments; nil if a script starts the server and so may pass any.
        let arguments: [Substring]?

        /// The soft limit of open files.
        let fileLimit: Int?

        /// Whether a difference is real: a server lowers maxclients by itself to fit its limit of open files.
        func isComparable(_ name: String, running: String, written: [String]) -> Bool {
            guard name == "maxclients" else { return SettingText.isComparable(name) }
            guard let running = Int(running), let written = written.last.flatMap({ Int($0) }) else { return false }
            let reservedFiles = 32
            return running > written || fileLimit.map { $0 > running.plus(reservedFiles) } == true
        }

        /// Whether the next start reads this setting from the file; with unknown arguments, whether the file changed.
        func isFromFile(_ difference: ConfigDifferenceFact) -> Bool {
            arguments.map { !$0.contains(difference.name[...]) }
                ?? (difference.line != nil && isUnchangedSinceStart == nil)
        }

        init?(_ row: Row) {
            guard let flavour = row.text("flavour").flatMap(Flavour.init(rawValue:)),
                let version = row.text("version").flatMap({ ServerVersion(flavour, text: $0) })
            else { return nil }
            node = row["node"]
            origin = row["origin"]
            self.version = version
            arguments = row.text("platform") == nil ? [] : row.text("arguments")?.split(separator: " ")
            isComplete = row["complete"] == 1
            fileLimit = row["file_limit"]
            let uptime: Int? = row["uptime"]
            let age: Int? = row["age"]
            isUnchangedSinceStart = uptime.flatMap { uptime in age.flatMap { $0 > uptime.plus(1) ? true : nil } }
        }
    }

    /// A node's runtime and file settings.
    private struct Settings {
        var live: [(name: String, value: String)] = []
        var written: [String: FileSetting] = [:]
    }

    private struct FileSetting {
        var values: [String] = []
        var file: String?
        var line: Int?

        /// Adds another line of the same directive; the last line sets the location.
        mutating func add(_ row: Row) {
            values.append(row[3])
            file = row[4]
            line = row[5]
        }
    }

    /// Returns the settings of each subject, read in one pass because `config` has no index to look up a node.
    private static func settings(of subjects: [Subject], in db: Database) throws -> [Settings] {
        var settings = [Settings](repeating: Settings(), count: subjects.count)
        let places = Dictionary(grouping: subjects.indices) { subjects[$0].node }
        var node: NodeName?
        var own: [Int] = []
        // Only a setting with a line in a file, or with a known default, can be compared.
        let defaults = SettingDefaults.names.map { "'\($0)'" }.joined(separator: ", ")
        let sql = """
            SELECT node, origin, name, value, file, line FROM config NOT INDEXED
            WHERE name IN (\(defaults)) OR name IN (SELECT name FROM config WHERE origin <> 'live')
            ORDER BY rowid
            """
        let rows = try db.cursor(sql)
        while let row = try rows.next() {
            // Usually the same node as in the previous row.
            let next: NodeName = row[0]
            if next != node {
                node = next
                own = places[next] ?? []
            }
            guard !own.isEmpty else { continue }
            let origin: String = row[1]
            for place in own {
                if origin == "live" {
                    settings[place].live.append((row[2], row[3]))
                } else if origin == subjects[place].origin {
                    settings[place].written[row[2], default: FileSetting()].add(row)
                }
            }
        }
        return settings
    }

    private static func differences(_ subject: Subject, settings: Settings) -> [ConfigDifferenceFact] {
        settings.live.compactMap { name, running -> ConfigDifferenceFact? in
            let written = settings.written[name]
            guard subject.isComplete || written != nil else { return nil }
            let standard = SettingDefaults.value(of: name, in: subject.version)
            guard let values = written?.values ?? standard.map({ [$0] }) else { return nil }
            // Most values are identical.
            guard values != [running], subject.isComparable(name, running: running, written: values) else { return nil }
            let reported = values.map { SettingText.reportedPart(of: $0, name: name, in: subject.version) }
            guard SettingText.normalized(running, of: name) != SettingText.normalized(reported, of: name) else {
                return nil
            }
            return ConfigDifferenceFact(
                node: subject.node,
                name: name,
                running: running,
                written: values.joined(separator: " "),
                file: written?.file ?? subject.origin,
                line: written?.line,
                secret: false,
                lostOnRestart: subject.isUnchangedSinceStart
            )
        }.sorted { ($0.name, $0.running ?? "") < ($1.name, $1.running ?? "") }
    }

    private static let changedPasswords = """
        SELECT a.node, a.name, f.origin, f.file, f.line
        FROM secret AS a JOIN secret AS f ON f.node = a.node AND f.name = a.name AND f.origin IS NOT NULL
        WHERE a.origin IS NULL AND a.name IN ('requirepass', 'masterauth', 'tls-key-file-pass')
            AND (a.is_set <> f.is_set OR a.value_no <> f.value_no)
            -- With an aclfile the password of the default user stands there.
            AND NOT (a.name = 'requirepass' AND EXISTS (
                SELECT 1 FROM config AS c
                WHERE c.node = a.node AND c.name = 'aclfile' AND c.value <> ''
            ))
        ORDER BY a.name
        """

    private static func secrets(_ subject: Subject, among passwords: [Row]) -> [ConfigDifferenceFact] {
        passwords.filter { $0.text("origin") == subject.origin }.map { row in
            ConfigDifferenceFact(
                node: subject.node,
                name: row["name"],
                file: row.text("file") ?? subject.origin,
                line: row["line"],
                secret: true,
                lostOnRestart: subject.isUnchangedSinceStart
            )
        }
    }
}
