import ClusterModel
import Deployment
import Localization

extension SettingChange {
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
        case "aof-use-rdb-preamble" where new == "no":
            return language.localized("an AOF rewrite will fail for a module's data type that needs the RDB format")
        case "repl-diskless-sync" where startsDiskBasedSync:
            return language.localized("a full sync will overwrite the master's RDB file")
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
        case "maxmemory" where server?.setting(name, to: new).isOutOfMemory == true:
            language.localized("the data exceeds the new limit too, so writes will still be rejected")
        case "maxmemory-policy" where new == "noeviction":
            language.localized("writes will be rejected when the memory is full")
        case "maxmemory-policy":
            language.localized("keys will be evicted when the memory is full")
        case "import-mode" where new == "yes":
            language.localized("keys will neither expire nor be evicted")
        case _ where mayEnlargeValues && server?.mayEvictKeys != true:
            language.localized("after the next restart or full sync, the existing values may need much more memory")
        default: nil
        }
    }

    private func replicationWarning(in language: Language) -> String? {
        switch name {
        case "min-replicas-to-write" where mayLower,
            "min-replicas-max-lag" where number == 0 && server?["min-replicas-to-write"] != "0":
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
