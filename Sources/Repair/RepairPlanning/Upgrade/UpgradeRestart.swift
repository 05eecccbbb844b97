import ClusterModel
import Deployment
import Localization

/// The instructions that restart one server with the target version, without losing its data.
struct UpgradeRestart {
    /// One day, because writes would be lost if the pause ended before the operator has stopped the server.
    private static let pauseMilliseconds = 86_400_000
    private static let idleAOFFields = "aof_rewrite_in_progress:0 aof_rewrite_scheduled:0"

    let server: UpgradeServer
    let target: UpgradeTarget
    let commands: UpgradeCommands
    /// Whether the running settings are saved in the config file first.
    let rewritesConfig: Bool

    private var language: Language { commands.language }
    private var hasUnreadableFiles: Bool { !server.hasDataFiles(readableBy: target.version) }

    /// Saves the running settings and the role; empty unless `rewritesConfig` is set.
    var saveConfig: [UpgradeInstruction] {
        guard rewritesConfig else { return [] }
        let text = language.localized("Save the running configuration:")
        return [UpgradeInstruction(text, commands: [command("CONFIG", "REWRITE")])]
    }

    /// Restarts a server that has no data, or that gets its data from its master.
    ///
    /// - Parameter forcesFullSync: moves the RDB file away, which holds the replication ID. A replica of a newer master
    ///   may have skipped commands while its offset advanced. For example, 8.8.0 sends HINCRBYFLOAT as HSETEX, which
    ///   7.2.11 rejects, and 7.2.11 sends XREADGROUP NOACK as an XGROUP SETID that 6.2.6 rejects.
    func withoutOwnData(forcesFullSync: Bool) -> [UpgradeInstruction] {
        // An AOF may hold commands that the older version does not know, and does not spare a replica its full sync.
        let hasNewerAOF = server.writesAOF && server.isDowngraded(by: target.version)
        var paths: [String] = []
        if hasUnreadableFiles || hasNewerAOF {
            paths = [server.rdbFile, server.aofPath]
        } else if forcesFullSync {
            paths = [server.rdbFile]
        }
        return stopAndStart(movingAway: paths)
    }

    /// Restarts a master that no replica can replace.
    ///
    /// Writes are paused until the server exits, so the saved data is complete however the server is stopped.
    var withOwnData: [UpgradeInstruction] {
        let keyspace = [command("INFO", "keyspace")]
        var instructions = [waitForPersistence("aof_enabled:\(server.writesAOF ? 1 : 0) \(Self.idleAOFFields)")]
        instructions += [pauseWrites] + checkFeatures + saveData + suspendEviction + saveConfig
        var changes = ["appendonly": loadsAOF ? "yes" : "no"]
        if server.evictionPolicy != nil { changes["maxmemory-policy"] = "noeviction" }
        instructions.append(checkSettings(server.settings.map { ($0, changes[$0] ?? $1) }))
        instructions.append(UpgradeInstruction(language.localized("Note the number of keys:"), commands: keyspace))
        instructions += stopAndStart(movingAway: hasUnreadableFiles ? [server.rdbFile] : [])
        let comparison = language.localized(
            "Compare the number of keys. If keys are missing, stop the clients, copy the data files, and read the log:"
        )
        instructions.append(UpgradeInstruction(comparison, commands: keyspace))
        if loadsAOF { instructions.append(commands.checkForRejectedWrites(on: [server.node])) }
        instructions += restoreSettings
        // A later start would load this file, which the server never updates.
        if server.isVolatile, !hasUnreadableFiles { instructions.append(moveAway([server.rdbFile])) }
        if server.isInClusterMode {
            instructions.append(wait(for: "cluster_state:ok", from: command("CLUSTER", "INFO")))
        }
        return instructions
    }

    private func stopAndStart(movingAway paths: [String]) -> [UpgradeInstruction] {
        var whileStopped: [UpgradeInstruction] = []
        if !paths.isEmpty { whileStopped.append(moveAway(paths)) }
        let files = UpgradeFiles(server: server, target: target, language: language)
        if !commands.isInContainers, let convert = files.convert { whileStopped.append(convert) }
        guard !whileStopped.isEmpty else {
            return [UpgradeInstruction(language.localized("Restart this server with the binary of \(target)."))]
        }
        let stop = UpgradeInstruction(language.localized("Stop this server, and wait until the process has exited."))
        let start = UpgradeInstruction(language.localized("Start this server with the binary of \(target)."))
        return [stop] + whileStopped + [start]
    }

    private func moveAway(_ paths: [String]) -> UpgradeInstruction {
        let list = language.names(paths.map(ShellWord.quoted))
        return UpgradeInstruction(language.localized("Move to a new backup directory, if present: \(list)"))
    }

    // MARK: - A master's own data

    /// Data in an unreadable RDB format is exported as an AOF of plain commands.
    private var loadsAOF: Bool { server.writesAOF || hasUnreadableFiles }

    /// Another version may need more memory for the same keys, as Redis 7.2.11 does compared with Valkey 9.1.0.
    private var suspendEviction: [UpgradeInstruction] {
        guard server.evictionPolicy != nil else { return [] }
        let text = language.localized(
            "Suspend eviction. At the memory limit, writes fail until you restore the policy:"
        )
        return [UpgradeInstruction(text, commands: [command("CONFIG", "SET", "maxmemory-policy", "noeviction")])]
    }

    private var pauseWrites: UpgradeInstruction {
        guard server.canPauseWrites else { return commands.stopWriters }
        return UpgradeInstruction(
            language.localized("Pause writes until the restart. If you cancel the restart, run CLIENT UNPAUSE."),
            commands: [command("CLIENT", "PAUSE", "\(Self.pauseMilliseconds)", "WRITE")]
        )
    }

    /// Checks that the data has gained nothing since the scan that the target version can't load.
    private var checkFeatures: [UpgradeInstruction] {
        var checks: [UpgradeInstruction] = []
        if hasUnreadableFiles {
            let text = language.localized("Continue only if keys_with_volatile_items is 0 in each database:")
            checks.append(UpgradeInstruction(text, commands: [command("INFO", "keyspace")]))
        }
        if server.leavesValkey(for: target.version) {
            let text = language.localized("Continue only if no function uses the Lua object 'server':")
            checks.append(UpgradeInstruction(text, commands: [command("FUNCTION", "LIST", "WITHCODE")]))
        }
        return checks
    }

    /// Writes the files that the next start loads.
    ///
    /// An AOF is rewritten so that it holds no commands of clients. An older version exits at an unknown command, and
    /// Redis 7.2.11 skips the transactions in an AOF if its default user may not run their commands.
    private var saveData: [UpgradeInstruction] {
        var lines = [command("SAVE")]
        if hasUnreadableFiles { lines.append(command("CONFIG", "SET", "aof-use-rdb-preamble", "no")) }
        if server.writesAOF {
            lines.append(command("BGREWRITEAOF"))
        } else if loadsAOF {
            lines.append(command("CONFIG", "SET", "appendonly", "yes"))
        }
        let save = UpgradeInstruction(language.localized("Save the data:"), commands: lines)
        guard loadsAOF else { return [save] }
        return [save, waitForPersistence("aof_enabled:1 \(Self.idleAOFFields) aof_last_bgrewrite_status:ok")]
    }

    /// CONFIG REWRITE updates a line in place even if a later `include` overrides it, and of the `save` lines after an
    /// `include` only the last takes effect (Redis 7.2.11, Valkey 9.1.0).
    private func checkSettings(_ values: [(name: String, value: String)]) -> UpgradeInstruction {
        let list = language.names(values.map { "\($0) \"\($1)\"" })
        guard rewritesConfig else {
            return UpgradeInstruction(language.localized("Make sure that the server will start with: \(list)"))
        }
        return UpgradeInstruction(
            language.localized("Make sure that no include file or command-line option changes these settings: \(list)")
        )
    }

    private var restoreSettings: [UpgradeInstruction] {
        let changes = restoreEviction + restorePersistence
        guard !changes.isEmpty else { return [] }
        // The operator may have raised the limit.
        let original = server.settings.filter { $0.name != "maxmemory" }
        return changes + saveConfig + [checkSettings(original)]
    }

    private var restoreEviction: [UpgradeInstruction] {
        guard let policy = server.evictionPolicy else { return [] }
        let check = language.localized(
            "If used_memory exceeds maxmemory, raise maxmemory now, or keys will be evicted:"
        )
        let restore = language.localized("Restore the eviction policy:")
        return [
            UpgradeInstruction(check, commands: [command("INFO", "memory")]),
            UpgradeInstruction(restore, commands: [command("CONFIG", "SET", "maxmemory-policy", policy)]),
        ]
    }

    /// Restores the settings that an export has changed.
    private var restorePersistence: [UpgradeInstruction] {
        guard hasUnreadableFiles else { return [] }
        var lines: [String] = []
        if !server.writesAOF {
            if !server.isVolatile { lines.append(command("SAVE")) }
            lines.append(command("CONFIG", "SET", "appendonly", "no"))
        }
        if server.usesRDBPreamble { lines.append(command("CONFIG", "SET", "aof-use-rdb-preamble", "yes")) }
        guard !lines.isEmpty else { return [] }
        return [UpgradeInstruction(language.localized("Restore the persistence settings:"), commands: lines)]
    }

    private func waitForPersistence(_ fields: String) -> UpgradeInstruction {
        wait(for: fields, from: command("INFO", "persistence"))
    }

    private func wait(for fields: String, from query: String) -> UpgradeInstruction {
        UpgradeInstruction(language.localized("Repeat this command until the reply has \(fields)"), commands: [query])
    }

    private func command(_ arguments: String...) -> String { commands.client(arguments, on: server.node) }
}
