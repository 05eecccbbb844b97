extension Action {
    /// What an action may change; docs/internals/actions.md has the table.
    package struct Effects: OptionSet, Sendable {
        package let rawValue: Int

        package init(rawValue: Int) {
            self.rawValue = rawValue
        }

        /// Keys or functions may be deleted, evicted, hidden, or replaced by a sync.
        package static let data = Effects(rawValue: 1)
        /// Who may authenticate, and what they may do.
        package static let access = Effects(rawValue: 2)
        /// Who is master, who owns a slot, who is a member.
        package static let roles = Effects(rawValue: 4)
        /// A config, ACL or data file is replaced.
        package static let files = Effects(rawValue: 8)
    }

    package var effects: Effects {
        switch self {
        case .set(let name, _): Self.effects(ofSetting: name)
        case .rewriteConfig, .saveUsers, .saveNodesConf, .onHost(.restore): .files
        case .setUser: [.access, .data]
        case .deleteUser: .access
        case .sentinelSet, .sentinelReset, .unpause, .erase, .shutDown, .deleteLibrary, .onHost(.stop): .data
        case .failover, .replicate, .promote, .replicaOf, .switchOver, .sentinelFailover, .meet, .reset, .addSlots,
            .addSlotRange, .deleteSlots, .assignSlot, .closeSlots, .bumpEpoch, .move, .sentinelMonitor:
            [.data, .roles]
        case .forget, .flushSlots, .openSlots, .setEpoch, .sentinelRemove: .roles
        case .onHost(.edit), .onHost(.start): [.data, .files]
        case .killScript, .flushScripts, .loadLibrary, .saveCopy: []
        case .unknown: [.data, .access, .roles, .files]
        }
    }

    /// Whether the action transfers a master's role or slots to another node.
    package var replacesMaster: Bool {
        switch self {
        case .failover, .promote, .sentinelFailover, .addSlots, .addSlotRange, .bumpEpoch: true
        default: false
        }
    }

    /// A setting that is not listed may let a replica reach its master, and so replace its data.
    private static func effects(ofSetting name: String) -> Effects {
        func starts(with prefixes: String...) -> Bool { prefixes.contains(where: name.hasPrefix) }
        if starts(with: "requirepass", "protected-mode", "bind", "tls-", "acl-pubsub-", "enable-") {
            return [.access, .data]
        }
        if starts(with: "append", "save", "dir", "dbfilename") { return .files }
        let isHarmless = starts(
            with: "slowlog-",
            "latency-",
            "min-replicas-",
            "min-slaves-",
            "replica-read-only",
            "cluster-require-",
            "cluster-allow-reads",
            "cluster-preferred-",
            "cluster-node-timeout"
        )
        return isHarmless ? [] : .data
    }
}
