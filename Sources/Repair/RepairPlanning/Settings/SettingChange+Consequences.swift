import ClusterModel
import Localization

extension SettingChange {
    /// Whether the server may begin to write an AOF or an RDB file, which replaces any file of that name.
    var startsPersistence: Bool {
        if setting == .appendonly { return isNeeded && new == "yes" }
        return setting == .save && !new.isEmpty && old?.isEmpty != false
    }

    /// Whether a restart after the change may start the server empty, or with data of any age.
    ///
    /// A server hides its command line, so `--appendonly yes` there can't be ruled out.
    var endsPersistence: Bool { disablesAllPersistence || disablesAOF }

    private var writesAOF: Bool { server?.value(of: "appendonly").map { $0 == "yes" } ?? (figure("aof_enabled") == 1) }

    private var disablesAllPersistence: Bool {
        disablesAOF && server?.value(of: "save") == ""
            || isNeeded && setting == .save && new.isEmpty && !writesAOF
    }

    /// How the server would lose acknowledged writes in normal operation; nil if it would not.
    func loss(in language: Language) -> String? {
        guard isNeeded else { return nil }
        switch name {
        case "replica-ignore-maxmemory" where new == "no":
            return language.localized("Replicas will evict keys by themselves, and a failover will lose those keys.")
        case "shutdown-on-sigterm", "shutdown-on-sigint":
            guard new.contains("nosave"), !writesAOF else { return nil }
            return language.localized("A regular stop will lose the writes since the last RDB save.")
        default: return nil
        }
    }

    /// What clients or the data may suffer from the change; nil if the change is harmless.
    func warning(in language: Language) -> String? {
        guard isNeeded else { return nil }
        return persistenceWarning(in: language) ?? memoryWarning(in: language) ?? replicationWarning(in: language)
            ?? clientWarning(in: language)
    }

    private func persistenceWarning(in language: Language) -> String? {
        if disablesAllPersistence {
            return language.localized(
                "persistence will be off: a master that restarts loses its data, as do its replicas"
            )
        }
        switch name {
        case "appendonly" where disablesAOF:
            return language.localized(
                """
                with the AOF disabled, a restart will load the last RDB file, so run BGSAVE. Also remove --appendonly \
                yes from any server's command line, because that option would load the outdated AOF
                """
            )
        case "appendfsync" where new == "always":
            return language.localized("each write will wait for the disk")
        case "appendfsync" where old != "no", "no-appendfsync-on-rewrite" where new == "yes":
            return language.localized("a power failure will lose more of the recent writes")
        case "stop-writes-on-bgsave-error" where new == "no":
            return language.localized("writes will be accepted even if they can't be saved")
        case "auto-aof-rewrite-min-size" where number < 1 << 20:
            return language.localized("a small AOF will be rewritten very often")
        case "auto-aof-rewrite-percentage" where number == 0:
            return language.localized("the AOF will grow until you rewrite it")
        default: return nil
        }
    }

    private func memoryWarning(in language: Language) -> String? {
        switch name {
        case "maxmemory" where number == 0:
            language.localized("without a limit, the server may use up the memory of its host")
        case "maxmemory-policy" where new == "noeviction":
            language.localized("writes will be rejected when the memory is full")
        case "maxmemory-policy":
            language.localized("keys will be evicted when the memory is full")
        case "import-mode" where new == "yes":
            language.localized("keys will neither expire nor be evicted")
        default: nil
        }
    }

    private func replicationWarning(in language: Language) -> String? {
        switch name {
        case "min-replicas-to-write" where mayLower:
            language.localized("writes will be accepted with fewer replicas than before")
        case "min-replicas-to-write",
            "min-replicas-max-lag" where mayTighten:
            language.localized("a master with too few replicas will reject writes, also after a failover")
        case "cluster-node-timeout" where mayLower:
            language.localized("a master that stalls will be failed over sooner")
        case "replica-priority" where number == 0,
            "cluster-replica-no-failover" where new == "yes",
            "cluster-replica-validity-factor" where mayTighten:
            language.localized("a master that fails may not be replaced")
        case "replica-read-only" where new == "no":
            language.localized("replicas will accept writes, which the next full sync erases")
        case "repl-diskless-load" where new.hasPrefix("flush"):
            language.localized("a full sync that fails will leave the replica empty")
        case "repl-diskless-load" where new == "swapdb":
            language.localized("during a full sync, a replica will need memory for two datasets")
        case "repl-diskless-sync-delay" where number > 60:
            language.localized("a replica that needs a full sync will first wait \(number) seconds")
        case "shutdown-timeout" where mayLower:
            language.localized("a master that stops will wait less for its replicas to catch up")
        default: nil
        }
    }

    private func clientWarning(in language: Language) -> String? {
        switch name {
        case "timeout" where mayTighten,
            "repl-timeout" where mayLower,
            "client-output-buffer-limit" where tightensBufferLimit,
            "client-query-buffer-limit" where mayLower,
            "proto-max-bulk-len" where mayLower,
            "cluster-link-sendbuf-limit" where mayTighten,
            "maxmemory-clients" where mayTighten || new.hasSuffix("%"):
            language.localized("connections that exceed the new limit will be closed")
        case "cluster-require-full-coverage" where new == "yes",
            "cluster-allow-reads-when-down" where new == "no",
            "cluster-allow-pubsubshard-when-down" where new == "no",
            "replica-serve-stale-data" where new == "no":
            language.localized("more commands will be rejected while a master is down")
        case "notify-keyspace-events" where !Self.events(in: new).isSuperset(of: Self.events(in: old ?? "")):
            language.localized("subscribers will no longer receive some keyspace events")
        default: nil
        }
    }

    private static func events(in flags: String) -> Set<Character> { Set(flags.replacing("A", with: "g$lshzxet")) }

    private var tightensBufferLimit: Bool {
        zip(oldBufferLimits, OutputBufferLimit.list(in: new)).contains { old, new in
            Self.tightens(old.hardBytes, to: new.hardBytes) || Self.tightens(old.softBytes, to: new.softBytes)
                || new.softBytes > 0 && new.softSeconds < old.softSeconds
        }
    }
}
