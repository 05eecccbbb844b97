package import ClusterModel
package import Deployment
package import Localization

/// What a CONFIG REWRITE or ACL SAVE of a plan may change in its file.
package struct FileRewrite: Sendable, Hashable, Codable {
    /// The entries that the repair changes.
    package var changes: [ConfigEntry] = []
    /// The entries that the running server had and the file lacked when the plan was made.
    package var adds: [ConfigEntry] = []
    /// Whether the file was readable during planning; if not, the step needs a consent of its own.
    package var wasRead = false
    /// True if the file was older than its server during planning; otherwise nil.
    package var wasUnedited: Bool?

    /// The entries that rcdoctor writes itself, because CONFIG REWRITE would also save a password of the command line.
    package var writes: [ConfigEntry]?
    /// True if the operator has chosen to save such a password; otherwise nil.
    package var savesPasswords: Bool?

    package init(
        changes: [ConfigEntry] = [],
        adds: [ConfigEntry] = [],
        wasRead: Bool = false,
        wasUnedited: Bool? = nil,
        savesPasswords: Bool? = nil
    ) {
        self.changes = changes
        self.adds = adds
        self.wasRead = wasRead
        self.wasUnedited = wasUnedited
        self.savesPasswords = savesPasswords
    }

    /// Permits no change.
    package static let nothing = FileRewrite()
}

/// What a rewrite may change in a file, and what it would erase.
extension ConfigEdits {
    /// Permits the action to change `entries`, and to add the entries that the file lacks now.
    package func rewrite(by action: Action, on node: NodeName, changing entries: [ConfigEntry]) -> FileRewrite {
        let file = action.savedFile
        // A user that the file lacks may have been revoked, so it is not saved along with another change.
        let missing = missingEntries(of: node, in: file, includingUsers: entries.isEmpty)
        let defaultUser = missing.contains(.setting("requirepass")) ? Action.defaultUserEntries : []
        return FileRewrite(
            changes: Set(entries + defaultUser).sorted(),
            adds: missing.sorted(),
            wasRead: hasReadFile(of: node, for: file),
            wasUnedited: mayBeEdited(file, of: node) == false ? true : nil
        )
    }

    /// Why the action must not run; nil if it changes only what `rewrite` permits.
    ///
    /// - Parameter maxEdits: how many of the endangered edits the caller needs.
    package func objection(to action: Action, on node: NodeName, permitting rewrite: FileRewrite, maxEdits: Int = .max)
        -> UnloadedEdits?
    {
        // Two scans can judge a file differently if it was written just before the server's start.
        if rewrite.wasUnedited == true, isAsOldAsServer(action.savedFile, of: node) { return nil }
        let (changes, adds) = (Set(rewrite.changes), Set(rewrite.adds))
        let endangered = possibleEdits(of: node, for: action.savedFile).lazy.filter {
            !changes.contains($0.entry) && !($0.line == nil && adds.contains($0.entry))
        }
        let edits = Array(endangered.prefix(maxEdits))
        guard let path = edits.first?.path else { return nil }
        let lines = Set(rewrite.changes.map(\.line)).filter { action == .rewriteConfig || $0.isUser }
        return UnloadedEdits(node: node, path: path, edits: edits, unsaved: lines.sorted())
    }

    /// Describes the differences that a permitted action overwrites; nil if none of them can be a manual edit.
    package func note(on action: Action, at node: NodeName, except kept: [ConfigEntry] = [], in language: Language)
        -> String?
    {
        let edits = possibleEdits(of: node, for: action.savedFile).filter { !kept.contains($0.entry.line) }
        return edits.first.map {
            language.localized(
                "these entries in \($0.path) will be set to their running values: \(edits.list(in: language))"
            )
        }
    }
}

extension Action {
    fileprivate static let defaultUserEntries: [ConfigEntry] = [
        .user("default", aspect: "password"), .user("default", aspect: "state"),
    ]

    /// Whether the action replaces the config file or the ACL file with the running configuration.
    package var rewritesFile: Bool { self == .rewriteConfig || self == .saveUsers }

    /// The file that a rewrite replaces.
    package var savedFile: ConfigEdits.SavedFile { self == .saveUsers ? .users : .config }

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

extension Server {
    /// The action that persists its users: ACL SAVE if it has an aclfile, or else CONFIG REWRITE.
    package var saveUsersAction: Action { hasACLFile ? .saveUsers : .rewriteConfig }
}
