package import ClusterModel
package import Facts
import GRDB
package import Localization
import Platform

/// What CONFIG REWRITE and ACL SAVE would change in the files of running servers.
///
/// The planner consults it with the facts of the scan, and the executor with facts that it collects right before the
/// command. In both cases, the `action` parameter selects the config file or the ACL file.
package struct ConfigEdits: Sendable {
    private struct File: Hashable {
        let node: NodeName
        let action: Action
    }

    /// An entry in which a file differs from the running server.
    struct Difference: Equatable {
        let entry: ConfigEntry
        let path: String
        /// Nil if the file lacks the entry: it was set at runtime, or its line was deleted.
        let line: Int?
    }

    /// Something that a file protects, and that the running server has given up.
    struct Protection {
        let entry: ConfigEntry
        /// The value in the file; nil for a password, and for a user that the file lacks.
        let written: String?
        let relaxation: Relaxation
    }

    /// The files that were read, and whether each may have been edited since its server started.
    private var mayBeEdited: [File: Bool] = [:]
    /// The files that are no newer than their servers, within the resolution of one second.
    private var asOldAsServer: Set<File> = []
    private var differences: [File: [Difference]] = [:]
    private var differingEntries: [File: Set<ConfigEntry>] = [:]
    /// The entries that only the running server has.
    private var missingSettings: [File: [ConfigEntry]] = [:]
    private var missingUsers: [File: [ConfigEntry]] = [:]
    private var protections: [File: [Protection]] = [:]
    private var language: Language

    /// If the facts can't be read, no file counts as read.
    package init(_ store: FactStore, language: Language) {
        self.language = language
        let edits = withWarningOnFailure("config files can't be checked for pending edits") {
            try store.read { try ConfigEdits($0, language: language) }
        }
        if let edits { self = edits }
    }

    private init(_ db: Database, language: Language) throws {
        self.language = language
        for row in try Row.fetchAll(db, sql: Self.configFiles) {
            let file = File(node: row["node"], action: .rewriteConfig)
            mayBeEdited[file] = row["may_be_edited"] as Bool
            if row["is_as_old"] { asOldAsServer.insert(file) }
        }
        var userFiles: [NodeName: File] = [:]
        for row in try Row.fetchAll(db, sql: Self.aclFiles) {
            let file = File(node: row["node"], action: .saveUsers)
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
            let config = File(node: row["node"], action: .rewriteConfig)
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
        for row in try Row.fetchAll(db, sql: Self.overriddenLines) {
            let relaxation = Relaxation(ofSetting: row["name"], from: row["written"], to: row["running"])
            guard let relaxation, relaxation != .removesLimit else { continue }
            let protection = Protection(entry: .setting(row["name"]), written: row["written"], relaxation: relaxation)
            protections[File(node: row["node"], action: .rewriteConfig), default: []].append(protection)
        }
    }

    /// The persistence and the access restrictions that the action would remove from the file.
    func protections(endedBy action: Action, on node: NodeName) -> [Protection] {
        protections[File(node: node, action: action), default: []]
    }

    package func hasReadFile(of node: NodeName, for action: Action) -> Bool {
        mayBeEdited[File(node: node, action: action)] != nil
    }

    func mayHaveEditedConfig(_ node: NodeName) -> Bool { mayBeEdited[File(node: node, action: .rewriteConfig)] == true }

    /// The path of the node's config file, if that file may have pending edits other than the node's role.
    func editedConfig(of node: NodeName) -> String? {
        possibleEdits(of: node, for: .rewriteConfig).first { $0.entry != .role }?.path
    }

    /// Whether the file has the running values of these entries already.
    package func hasPersisted(_ entries: [ConfigEntry], on node: NodeName, for action: Action) -> Bool {
        entries.allSatisfy { SettingText.isComparable($0.description) }
            && differingEntries(of: node, for: action).isDisjoint(with: entries)
    }

    /// The entries in which the file differs from the running server.
    package func differingEntries(of node: NodeName, for action: Action) -> Set<ConfigEntry> {
        differingEntries[File(node: node, action: action), default: []]
    }

    /// Whether a server has enabled its AOF at runtime and not completed it, so that CONFIG REWRITE must wait.
    ///
    /// - Parameter files: nil if the server's host can't be accessed.
    package static func isWritingFirstAOF(_ node: NodeName, info: InfoText, files: ConfigEdits?) -> Bool {
        guard info["aof_enabled"] == "1", info.isRewritingAOF else { return false }
        // The size is weaker evidence, because it may be that of an earlier AOF.
        guard let files, files.hasReadFile(of: node, for: .rewriteConfig) else { return info["aof_base_size"] == "0" }
        return files.differingEntries(of: node, for: .rewriteConfig).contains(.setting("appendonly"))
    }

    /// Permits the action to change `entries`, and to add the entries that the file lacks now.
    func rewrite(by action: Action, on node: NodeName, changing entries: [ConfigEntry]) -> FileRewrite {
        let file = File(node: node, action: action)
        // A user that the file lacks may have been revoked, so it is not saved along with another change.
        let missing = missingSettings[file, default: []] + (entries.isEmpty ? missingUsers[file, default: []] : [])
        let defaultUser = missing.contains(.setting("requirepass")) ? Action.defaultUserEntries : []
        return FileRewrite(
            changes: Set(entries + defaultUser).sorted(),
            adds: missing.sorted(),
            wasRead: hasReadFile(of: node, for: action),
            wasUnedited: mayBeEdited[File(node: node, action: action)] == false ? true : nil
        )
    }

    /// Why the action must not run; nil if it changes only what `rewrite` permits.
    ///
    /// - Parameter maxEdits: how many of the endangered edits the caller needs.
    package func objection(to action: Action, on node: NodeName, permitting rewrite: FileRewrite, maxEdits: Int = .max)
        -> UnloadedEdits?
    {
        // Two scans can judge a file differently if it was written just before the server's start.
        if rewrite.wasUnedited == true, asOldAsServer.contains(File(node: node, action: action)) { return nil }
        let (changes, adds) = (Set(rewrite.changes), Set(rewrite.adds))
        let endangered = possibleEdits(of: node, for: action).lazy.filter {
            !changes.contains($0.entry) && !($0.line == nil && adds.contains($0.entry))
        }
        let edits = Array(endangered.prefix(maxEdits))
        guard let path = edits.first?.path else { return nil }
        let lines = Set(rewrite.changes.map(\.line)).filter { action == .rewriteConfig || $0.isUser }
        return UnloadedEdits(node: node, path: path, edits: edits, unsaved: lines.sorted())
    }

    /// Describes the differences that a permitted action overwrites; nil if none of them can be a manual edit.
    func note(on action: Action, at node: NodeName, except kept: [ConfigEntry] = []) -> String? {
        let edits = possibleEdits(of: node, for: action).filter { !kept.contains($0.entry.line) }
        return edits.first.map {
            language.localized(
                "these entries in \($0.path) will be set to their running values: \(edits.list(in: language))"
            )
        }
    }

    private func possibleEdits(of node: NodeName, for action: Action) -> [Difference] {
        let file = File(node: node, action: action)
        return mayBeEdited[file] == true ? differences[file, default: []] : []
    }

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

/// What a CONFIG REWRITE or ACL SAVE of a plan may change in its file.
package struct FileRewrite: Sendable, Hashable, Codable {
    /// The entries that the repair changes.
    package var changes: [ConfigEntry] = []
    /// The entries that the running server had and the file lacked when the plan was made.
    var adds: [ConfigEntry] = []
    /// Whether the file was readable during planning; if not, the step needs a consent of its own.
    package var wasRead = false
    /// True if the file was older than its server during planning; otherwise nil.
    package var wasUnedited: Bool?

    /// The entries that rcdoctor writes itself, because CONFIG REWRITE would also save a password of the command line.
    package var writes: [ConfigEntry]?
    /// True if the operator has chosen to save such a password; otherwise nil.
    package var savesPasswords: Bool?

    /// Permits no change.
    package static let nothing = FileRewrite()
}

extension Action {
    fileprivate static let defaultUserEntries: [ConfigEntry] = [
        .user("default", aspect: "password"), .user("default", aspect: "state"),
    ]

    /// Whether the action replaces the config file or the ACL file with the running configuration.
    package var rewritesFile: Bool { self == .rewriteConfig || self == .saveUsers }

    /// The entries of the config or ACL file that the action changes in the running server.
    package var changedEntries: [ConfigEntry] {
        switch self {
        case .set("requirepass", _): [.setting("requirepass")] + Self.defaultUserEntries
        case .set(let name, _): ConfigName.synonyms(of: ConfigName.canonical(name)).map(ConfigEntry.setting)
        case .setUser(let user, let rules): [.user(user)] + rules.flatMap(Self.aspects).map { .user(user, aspect: $0) }
        case .deleteUser(let user): [.user(user)]
        case .replicaOf, .promote, .switchOver: [.role]
        case .onHost(.start(let server)) where server.appendonly != nil: [.setting("appendonly")]
        case .rewriteConfig, .saveUsers, .sentinelSet, .sentinelReset, .sentinelRemove, .sentinelMonitor, .failover,
            .replicate, .sentinelFailover, .meet, .forget, .reset, .addSlots, .addSlotRange, .deleteSlots, .flushSlots,
            .assignSlot, .openSlots, .closeSlots, .setEpoch, .bumpEpoch, .saveNodesConf, .unpause, .killScript,
            .flushScripts, .loadLibrary, .deleteLibrary, .erase, .shutDown, .move, .onHost, .saveCopy, .saveKeys,
            .clearFile, .disconnectSubscribers, .unknown:
            []
        }
    }

    private static func aspects(of rule: CommandWord) -> [String] {
        switch rule {
        case .text(let text), .marked(let text, _, _, _): aspects(ofRuleStartingWith: text.first)
        case .secret, .passwordHashes: ["password", "state"]
        case .aclRules, .libraryCode: []
        }
    }

    private static func aspects(ofRuleStartingWith sign: Character?) -> [String] {
        switch sign {
        case ">", "<", "#", "!": ["password", "state"]
        case "+", "-": ["commands"]
        case "~", "%": ["keys"]
        case "&": ["channels"]
        default: ["state"]
        }
    }
}
