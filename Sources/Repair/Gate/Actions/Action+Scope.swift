extension Action {
    /// What an action may change; docs/internals/actions.md has the table.
    package struct Scope: OptionSet, Sendable {
        package let rawValue: Int

        package init(rawValue: Int) {
            self.rawValue = rawValue
        }

        /// Keys or functions may be deleted, evicted, hidden, or replaced by a sync.
        package static let data = Scope(rawValue: 1)
        /// Who may authenticate, and what they may do.
        package static let access = Scope(rawValue: 2)
        /// Who is master, who owns a slot, who is a member.
        package static let roles = Scope(rawValue: 4)
        /// A config, ACL or data file is replaced.
        package static let files = Scope(rawValue: 8)
    }

    package var scope: Scope {
        switch self {
        case .set(let name, _): Self.scope(ofSetting: name)
        case .rewriteConfig, .saveUsers, .saveNodesConf, .onHost(.restore), .onHost(.putBackEdits), .saveKeys,
            .clearFile:
            .files
        case .setUser: [.access, .data]
        case .deleteUser: .access
        case .sentinelSet, .sentinelReset, .unpause, .erase, .shutDown, .deleteLibrary: .data
        case .failover, .replicate, .promote, .replicaOf, .switchOver, .sentinelFailover, .meet, .reset, .addSlots,
            .addSlotRange, .deleteSlots, .assignSlot, .closeSlots, .bumpEpoch, .move, .sentinelMonitor:
            [.data, .roles]
        case .forget, .flushSlots, .openSlots, .setEpoch, .sentinelRemove: .roles
        case .onHost(.edit), .onHost(.start): [.data, .files]
        case .killScript, .flushScripts, .loadLibrary, .saveCopy, .disconnectSubscribers: []
        case .unknown: [.data, .access, .roles, .files]
        }
    }

    /// Whether the action transfers a master's role or slots to another node.
    package var replacesMaster: Bool {
        switch self {
        case .failover, .promote, .sentinelFailover, .addSlots, .addSlotRange, .bumpEpoch: true
        case .set, .rewriteConfig, .setUser, .deleteUser, .saveUsers, .sentinelSet, .sentinelReset, .sentinelRemove,
            .sentinelMonitor, .replicate, .replicaOf, .switchOver, .meet, .forget, .reset, .deleteSlots, .flushSlots,
            .assignSlot, .openSlots, .closeSlots, .setEpoch, .saveNodesConf, .unpause, .killScript, .flushScripts,
            .loadLibrary, .deleteLibrary, .erase, .shutDown, .move, .onHost, .saveCopy, .saveKeys, .clearFile,
            .disconnectSubscribers, .unknown:
            false
        }
    }

    private static func scope(ofSetting name: String) -> Scope {
        switch SettingPurpose(of: name) {
        case .access: [.access, .data]
        case .persistence, .fileLocation: .files
        case .local: []
        case .replicationLogin, .replication, .announcement, .election, .eviction, nil: .data
        }
    }
}
