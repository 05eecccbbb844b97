package import ClusterModel
import Facts
package import GRDB

/// What CONFIG REWRITE and ACL SAVE would change in the files of running servers.
///
/// The planner consults it with the facts of the scan, and the executor with facts that it collects right before the
/// command.
package struct ConfigEdits: Sendable {
    /// The file that CONFIG REWRITE writes, or the one that ACL SAVE writes.
    package enum SavedFile: Sendable {
        case config, users
    }

    private struct Key: Hashable {
        let node: NodeName
        let file: SavedFile
    }

    /// An entry in which a file differs from the running server.
    package struct Difference: Equatable, Sendable {
        package let entry: ConfigEntry
        package let path: String
        /// Nil if the file lacks the entry: it was set at runtime, or its line was deleted.
        package let line: Int?
    }

    /// Something that a file protects, and that the running server has given up.
    package struct Protection: Sendable {
        package let entry: ConfigEntry
        /// The value in the file; nil for a password, and for a user that the file lacks.
        package let written: String?
        package let relaxation: Relaxation
    }

    /// A setting that has another value in the config file, or in a file that it includes.
    package struct ChangedSetting: Sendable {
        package let name: String
        package let running: String
        package let path: String?
    }

    /// The files that were read, and whether each may have been edited since its server started.
    private var mayBeEdited: [Key: Bool] = [:]
    /// The files that are no newer than their servers, within the resolution of one second.
    private var asOldAsServer: Set<Key> = []
    private var differences: [Key: [Difference]] = [:]
    private var differingEntries: [Key: Set<ConfigEntry>] = [:]
    /// The entries that only the running server has.
    private var missingSettings: [Key: [ConfigEntry]] = [:]
    private var missingUsers: [Key: [ConfigEntry]] = [:]
    private var protections: [Key: [Protection]] = [:]
    private var changedSettings: [NodeName: [ChangedSetting]] = [:]
    /// Replicas whose file names no master; unless their role has changed, their command line does.
    package private(set) var replicasWithoutSavedMaster: Set<NodeName> = []

    package init() {}

    /// - Throws: a database error if the facts can't be read.
    package init(_ db: Database) throws {
        replicasWithoutSavedMaster = try Set(db.nodeNames(Self.withoutMaster))
        for row in try Row.fetchAll(db, sql: Self.configFiles) {
            let file = Key(node: row["node"], file: .config)
            mayBeEdited[file] = row["may_be_edited"] as Bool
            if row["is_as_old"] { asOldAsServer.insert(file) }
        }
        var userFiles: [NodeName: Key] = [:]
        for row in try Row.fetchAll(db, sql: Self.aclFiles) {
            let file = Key(node: row["node"], file: .users)
            userFiles[file.node] = file
            if row["was_read"] { mayBeEdited[file] = true }
        }
        let otherSettings = try Row.fetchAll(db, sql: Self.otherSettings).filter {
            SettingText.normalized($0["running"] as String, of: $0["entry"])
                != SettingText.normalized($0["written"] as String, of: $0["entry"])
        }
        let commandRules = try Row.fetchAll(db, sql: Self.commandRules).filter {
            !ACLRules.commandRules($0["running"], areEquivalentTo: $0["written"])
        }
        for row in try Row.fetchAll(db, sql: Self.derivedDifferences) + otherSettings + commandRules {
            let difference = Difference(entry: ConfigEntry(row["entry"]), path: row["file"], line: row["line"])
            let config = Key(node: row["node"], file: .config)
            let file = difference.entry.isUser ? userFiles[config.node] ?? config : config
            guard differingEntries[file, default: []].insert(difference.entry).inserted else { continue }
            differences[file, default: []].append(difference)
            if difference.line == nil, difference.entry.isUser {
                missingUsers[file, default: []].append(difference.entry)
            } else if difference.line == nil {
                missingSettings[file, default: []].append(difference.entry)
            }
            if case .user(_, aspect: nil) = difference.entry, difference.line == nil {
                let protection = Protection(entry: difference.entry, written: nil, relaxation: .grantsAccess)
                protections[file, default: []].append(protection)
            }
        }
        for row in try db.rows("SELECT node, name, running, file FROM config_difference WHERE NOT secret ORDER BY name")
        {
            let setting = ChangedSetting(name: row["name"], running: row["running"] ?? "", path: row["file"])
            changedSettings[row["node"], default: []].append(setting)
        }
        for row in try Row.fetchAll(db, sql: Self.overriddenLines) {
            let relaxation = Relaxation(ofSetting: row["name"], from: row["written"], to: row["running"])
            guard let relaxation, relaxation != .removesLimit else { continue }
            let protection = Protection(entry: .setting(row["name"]), written: row["written"], relaxation: relaxation)
            protections[Key(node: row["node"], file: .config), default: []].append(protection)
        }
    }

    /// The persistence and the access restrictions that a rewrite would remove from the file.
    package func protections(in file: SavedFile, on node: NodeName) -> [Protection] {
        protections[Key(node: node, file: file), default: []]
    }

    package func hasReadFile(of node: NodeName, for file: SavedFile) -> Bool {
        mayBeEdited[Key(node: node, file: file)] != nil
    }

    /// Whether the file may have been edited since its server started; nil if it was not read.
    package func mayBeEdited(_ file: SavedFile, of node: NodeName) -> Bool? { mayBeEdited[Key(node: node, file: file)] }

    /// Whether the file is no newer than its server, within the resolution of one second.
    package func isAsOldAsServer(_ file: SavedFile, of node: NodeName) -> Bool {
        asOldAsServer.contains(Key(node: node, file: file))
    }

    package func changedSettings(of node: NodeName) -> [ChangedSetting] { changedSettings[node, default: []] }

    /// The entries that only the running server has.
    package func missingEntries(of node: NodeName, in file: SavedFile, includingUsers: Bool) -> [ConfigEntry] {
        let key = Key(node: node, file: file)
        return missingSettings[key, default: []] + (includingUsers ? missingUsers[key, default: []] : [])
    }

    /// Whether a server has enabled its AOF at runtime and not completed it, so that CONFIG REWRITE must wait.
    package func isWritingFirstAOF(_ server: Server) -> Bool {
        guard server.writesAOF, server.isRewritingAOF else { return false }
        // The size is weaker evidence, because it may be that of an earlier AOF.
        guard hasReadFile(of: server.name, for: .config) else { return server.figure("aof_base_size") == 0 }
        return differingEntries(of: server.name, for: .config).contains(.setting("appendonly"))
    }

    /// The path of the node's config file, if that file may have pending edits other than the node's role.
    package func editedConfig(of node: NodeName) -> String? {
        possibleEdits(of: node, for: .config).first { $0.entry != .role }?.path
    }

    /// Whether the file has the running values of these entries already.
    package func hasPersisted(_ entries: [ConfigEntry], on node: NodeName, for file: SavedFile) -> Bool {
        entries.allSatisfy { SettingText.isComparable($0.description) }
            && differingEntries(of: node, for: file).isDisjoint(with: entries)
    }

    /// The entries in which the file differs from the running server.
    package func differingEntries(of node: NodeName, for file: SavedFile) -> Set<ConfigEntry> {
        differingEntries[Key(node: node, file: file), default: []]
    }

    /// The differences that may be edits which the server has not loaded.
    package func possibleEdits(of node: NodeName, for file: SavedFile) -> [Difference] {
        mayBeEdited(file, of: node) == true ? differences[Key(node: node, file: file), default: []] : []
    }

    private static let withoutMaster = """
        SELECT node FROM node WHERE role = 'replica' AND cluster_enabled = 0
        EXCEPT SELECT node FROM config WHERE name = 'replicaof' AND origin <> 'live'
        """

    /// A file that was last modified before its server started has no pending edits.
    private static let configFiles = """
        SELECT r.node, coalesce(f.age_seconds <= n.uptime_seconds + 1, 1) AS may_be_edited,
            coalesce(f.age_seconds + 1 >= n.uptime_seconds, 0) AS is_as_old
        FROM runs_from AS r
        JOIN config_file AS f ON f.file = r.origin AND f.node = r.node AND f.readable JOIN node AS n ON n.node = r.node
        """

    private static let aclFiles = """
        SELECT node, node IN (SELECT node FROM collection WHERE collector = '\(CollectorName.aclFile.rawValue)'
            AND status = 'ok') AS was_read
        FROM config WHERE origin = 'live' AND name = 'aclfile' AND value <> ''
        """

    /// CONFIG REWRITE does not change included files, and in 6.2 a user without channel rules gets all channels.
    private static let derivedDifferences = """
        SELECT d.node, d.name AS entry, d.file, d.line FROM config_difference AS d
        JOIN runs_from AS r ON r.node = d.node AND r.origin = d.file
        UNION ALL
        SELECT node, 'user ' || user || iif(aspect GLOB 'only-*', '', ' ' || aspect), file, line FROM acl_difference
        WHERE NOT (aspect = 'channels' AND running = '&*' AND written = '' AND node IN (
            SELECT node FROM config WHERE origin = 'live' AND name = 'acl-pubsub-default' AND value = 'allchannels'))
        """

    /// The lines whose running value differs; a password counts only if the server runs without one.
    private static let overriddenLines = """
        SELECT node, name, written, coalesce(running, '') AS running FROM config_difference
        WHERE line IS NOT NULL
            AND (NOT secret OR (node, name) IN (SELECT node, name FROM secret WHERE origin IS NULL AND NOT is_set))
        """

    /// Settings that `config_difference` omits, because a server may adjust them, but that operators do edit.
    private static let otherSettings = """
        SELECT w.node, w.name AS entry, w.file, w.line, rtrim(w.value, '/') AS written, rtrim(l.value, '/') AS running
        FROM config AS w JOIN runs_from AS r ON r.node = w.node AND r.origin = w.origin AND r.origin = w.file
        JOIN config AS l ON l.node = w.node AND l.name = w.name AND l.origin = 'live'
        WHERE w.name IN ('bind', 'maxclients', 'logfile', 'replicaof', 'cluster-databases')
            OR w.name = 'dir' AND w.value GLOB '/*' OR w.name = 'databases' AND l.value <> '1'
        """

    /// Before 7.2 a server rephrases command rules, and `acl_difference` compares only a few of their effects.
    private static let commandRules = """
        SELECT w.node, 'user ' || w.user || ' commands' AS entry, w.origin AS file, w.line,
            coalesce(w.commands, '') AS written, coalesce(l.commands, '') AS running
        FROM acl_user AS w JOIN acl_user AS l ON l.node = w.node AND l.user = w.user AND l.origin = 'live'
        JOIN node AS n ON n.node = w.node AND n.version_num < 70200 WHERE w.commands IS NOT l.commands
        """
}
