import ClusterModel
import Deployment
import Localization

/// How a new value can lose data, at once or at a later stop, start or failover.
extension SettingChange {
    /// How the server would lose acknowledged writes in normal operation; nil if it would not.
    func loss(in language: Language) -> String? {
        guard isNeeded else { return nil }
        return shutdownLoss(in: language) ?? evictionLoss(in: language) ?? replayLoss(in: language)
    }

    // MARK: - Files

    /// The file that the server may begin to write, which replaces any file of that name.
    var startedFile: DataCopy.Place? {
        if setting == .appendonly { return isNeeded && new == "yes" ? .aof : nil }
        let startsSavePoints = setting == .save && !new.isEmpty && old?.isEmpty != false
        return startsSavePoints || shutdowns.contains { !$0.before.savesRDB && $0.after.savesRDB } ? .rdb : nil
    }

    /// Whether the next full sync of a replica makes this server write an RDB file, although it has no save points.
    var startsDiskBasedSync: Bool {
        isNeeded && name == "repl-diskless-sync" && new == "no" && server?["save"] == ""
    }

    /// Whether a restart after the change may start the server empty, or with data of any age.
    ///
    /// A server hides its command line, so `--appendonly yes` there can't be ruled out.
    var endsPersistence: Bool { disablesAllPersistence || disablesAOF }

    var disablesAllPersistence: Bool {
        disablesAOF && server?["save"] == ""
            || isNeeded && setting == .save && new.isEmpty && !writesAOF
    }

    private var writesAOF: Bool { server?.writesAOF == true }
    private var isReplicated: Bool { server.map { !$0.isMaster || $0.connectedReplicaCount ?? 0 > 0 } ?? true }

    // MARK: - Stops

    /// For each signal, what the server does with the old and with the new value.
    private var shutdowns: [(before: ShutdownBehavior, after: ShutdownBehavior)] {
        guard name.hasPrefix("shutdown-") else { return [] }
        func behavior(_ options: String, with value: String?) -> ShutdownBehavior {
            ShutdownBehavior(options: options) { $0 == name ? value : server?[$0] }
        }
        return ShutdownBehavior.settingNames.map { (behavior($0, with: old), behavior($0, with: new)) }
    }

    private func shutdownLoss(in language: Language) -> String? {
        for (before, after) in shutdowns {
            if before.savesRDB, !after.savesRDB, !writesAOF {
                return language.localized("A regular stop will lose the writes since the last RDB save.")
            }
            if !before.ignoresFailedSave, after.ignoresFailedSave, after.savesRDB || writesAOF {
                return language.localized("The server will stop even if it can't save its data.")
            }
            if before.waitsForReplicas, !after.waitsForReplicas, isReplicated {
                return language.localized(
                    "A master that stops will not wait for its replicas, and a failover will lose the writes they lack."
                )
            }
        }
        return nil
    }

    // MARK: - Eviction

    /// Whether the existing values may need more memory once the server loads them, which encodes them anew.
    var mayEnlargeValues: Bool {
        guard isNeeded else { return false }
        if name == "list-compress-depth" { return !mayTighten }
        if name.hasPrefix("array-") || name.hasPrefix("hash-") && name.contains("-template-") { return true }
        guard SettingPurpose.isEncodingThreshold(name) else { return false }
        guard let oldNumber else { return true }
        // A negative limit of a list is a size class, and -5 is the largest.
        return oldNumber < 0 ? number > oldNumber : number < oldNumber
    }

    private func evictionLoss(in language: Language) -> String? {
        if name == "replica-ignore-maxmemory", new == "no" {
            return language.localized("Replicas will evict keys by themselves, and a failover will lose those keys.")
        }
        guard mayEnlargeValues, server?.mayEvictKeys == true else { return nil }
        return language.localized(
            """
            After the next restart or full sync, the existing values may need many times their memory, and the server \
            would then evict keys.
            """
        )
    }

    // MARK: - Replay

    /// Before 7.0, the limits for clients also apply to the AOF and to the replication stream.
    private func replayLoss(in language: Language) -> String? {
        guard mayLower, let version = server?.version, version.major < 7 else { return nil }
        switch name {
        case "proto-max-bulk-len" where writesAOF:
            return language.localized("Before Redis 7.0, a restart skips the writes in the AOF that exceed this limit.")
        case "client-query-buffer-limit" where isReplicated:
            return language.localized(
                "Before Redis 7.0, a write that exceeds this limit stops replication, and a failover will lose it."
            )
        default: return nil
        }
    }
}
