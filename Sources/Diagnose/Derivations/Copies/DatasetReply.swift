import ClusterModel
import Facts

/// What the INFO of a running server shows about its dataset, together with its data files.
///
/// The properties have the meanings of those of `DataCopy`. What INFO reports after each kind of start was measured on
/// Redis 6.2.6, 7.2.11 and 8.8.0, and on Valkey 9.1.0.
struct DatasetReply {
    private let info: InfoText
    private let commandStats: [InfoText.Entry]
    private let link: ReplicationInfo
    private let files: DataFiles
    /// When the server responded.
    private let now: Int
    private let startedAt: Int
    private let writesAOF: Bool
    private let writes: Int
    private let hasNoWrites: Bool
    private var loaded = DataCopy.Source.unknown

    let keys: Int
    let position: DataCopy.Position?
    let previousPosition: DataCopy.Position?
    private(set) var loadedFileWrittenAt: Int?

    /// Nil unless the reply is that of a master or a replica.
    init?(_ info: InfoText, commandStats: [InfoText.Entry], files: DataFiles, at now: Int) {
        guard let link = ReplicationInfo(info) else { return nil }
        self.info = info
        self.commandStats = commandStats
        self.link = link
        self.files = files
        self.now = now
        startedAt = now.minus(info.integer("uptime_in_seconds") ?? 0)
        writesAOF = info["aof_enabled"] == "1"
        keys = info.databases.values.reduce(0) { $0.plus($1) }
        position = DataCopy.Position(reportedID: info["master_replid"], offset: info.integer("master_repl_offset"))
        // `second_repl_offset` is the first byte after the change of the ID.
        previousPosition = DataCopy.Position(
            reportedID: info["master_replid2"],
            offset: info.integer("second_repl_offset")?.minus(1)
        )

        writes = Self.successfulWrites(in: commandStats)
        // CONFIG RESETSTAT clears commandstats but not `rdb_changes_since_last_save`, which loading an AOF also raises.
        let mayHaveUncountedWrites = !writesAOF && info["rdb_changes_since_last_save"] != "0"
        hasNoWrites = writes == 0 && !commandStats.isEmpty && !mayHaveUncountedWrites

        loaded = writesAOF ? sourceWithAOF() : sourceWithoutAOF()
        loadedFileWrittenAt = timeOfLoadedFile()
    }

    // MARK: - The current state

    var isLoading: Bool { info["loading"] == "1" }

    var bytes: Int? { info.integer("used_memory_dataset") ?? info.integer("used_memory") }

    var noFailoverSetting: String? { info["slave_priority"] == "0" ? "replica-priority 0" : nil }

    var process: DataCopy.Process {
        DataCopy.Process(
            isMaster: link.role == .master,
            linkIsUp: link.linkStatus == .up,
            isSyncing: link.isReceivingSync,
            loaded: loaded,
            hasNoWrites: hasNoWrites,
            writes: writes,
            hasImported: ["restore-asking", "restore", "asking"].contains { statistics(of: $0) != nil },
            writesAOF: writesAOF,
            startedAt: startedAt,
            hasServedSync: info.isPositive("sync_full") || info.isPositive("sync_partial_ok"),
            databases: databases,
            libraries: info.integer("number_of_libraries") ?? 0,
            flushes: calls(of: "flushall").plus(calls(of: "flushdb")),
            hasEvictedKeys: info.isPositive("evicted_keys"),
            isWritableReplica: link.role == .replica && info["slave_read_only"] == "0",
            hasNeverSynced: link.role == .replica && link.neverConnected
        )
    }

    private var databases: [String: DataCopy.KeyCounts] {
        var databases: [String: DataCopy.KeyCounts] = [:]
        for entry in info.entries(in: "keyspace") {
            let counts = InfoPairs(entry.value)
            let all = counts.integer("keys") ?? 0
            let withTTL = counts.integer("expires") ?? 0
            databases[entry.field] = DataCopy.KeyCounts(all: all, withoutTTL: all.minus(withTTL))
        }
        return databases
    }

    // MARK: - Commands

    /// Nil if the command has not been called.
    private func statistics(of command: String) -> InfoPairs? {
        let field = "cmdstat_\(command)"
        guard let value = info[field] ?? commandStats.first(where: { $0.field == field })?.value else { return nil }
        return InfoPairs(value)
    }

    private func calls(of command: String) -> Int { statistics(of: command)?.integer("calls") ?? 0 }

    private static func successfulWrites(in commandStats: [InfoText.Entry]) -> Int {
        var writes = 0
        // A module's command is not in the table, and may write.
        for entry in commandStats where !ServerCommand.nonWriting.contains(entry.command.lowercased()) {
            let counts = InfoPairs(entry.value)
            let calls = counts.integer("calls") ?? 1
            let failures = counts.integer("failed_calls") ?? 0
            writes = writes.plus(max(0, calls.minus(failures)))
        }
        return writes
    }

    // MARK: - What the server loaded

    /// Reported since 7.0.
    private var loadedKeys: Int? { info.integer("rdb_last_load_keys_loaded") }

    private func sourceWithoutAOF() -> DataCopy.Source {
        if let loadedKeys { return loadedKeys > 0 ? .rdb : .nothing }
        if hasNoWrites { return keys > 0 ? .rdb : .nothing }
        guard !files.facts.isEmpty else { return .unknown }
        guard files.rdb != nil else { return .nothing }
        // A file of unknown age counts as written at the time of the scan.
        let wasSavedSinceStart = (files.rdbWrittenAt ?? 0) > startedAt
        if wasSavedSinceStart { return .unknown }
        return files.rdbHasKeys ? .rdb : .nothing
    }

    private func sourceWithAOF() -> DataCopy.Source {
        let hasKeysWithoutWrites = hasNoWrites && keys > 0
        // After a rewrite the sizes don't reflect the startup, and the AOF may have been enabled since.
        let hasRewrittenAOF = info["aof_last_rewrite_time_sec"] != "-1" || info["aof_rewrite_in_progress"] == "1"
        if hasRewrittenAOF {
            if let loadedKeys, loadedKeys > 0 { return .aof }
            return hasKeysWithoutWrites ? .aof : .unknown
        }
        let aofBytes = info.integer("aof_current_size") ?? 0
        if keys == 0, aofBytes <= DataFiles.emptyBytes { return .nothing }
        if info.isPositive("aof_base_size") || hasKeysWithoutWrites { return .aof }
        // Without the RDB preamble an empty base file has no bytes, whatever follows it.
        return files.hasPreamble ? .nothing : .unknown
    }

    private func timeOfLoadedFile() -> Int? {
        let writtenAt: Int? =
            switch loaded {
            case .aof: files.aofWrittenAt
            case .rdb: files.rdbWrittenAt
            case .nothing, .unknown: nil
            }
        // Only a file that is older than the process is still the one that it loaded.
        guard let writtenAt, writtenAt <= startedAt.plus(DataCopy.timeTolerance) else { return nil }
        return writtenAt
    }

    // MARK: - Replication

    /// Whether a full sync may have changed the data, which no command counts.
    private var hasSynced: Bool {
        link.role == .replica ? !link.neverConnected : info.isPositive("total_net_repl_input_bytes")
    }

    /// Whether the server may have received its data from a master.
    private var wasReplica: Bool {
        let wasPromoted = link.role == .master && previousPosition != nil
        return wasPromoted || hasSynced
    }

    var hasReplicated: Bool {
        if wasReplica { return true }
        guard let position, position.offset > 0 else { return false }
        return link.role == .master || loaded != .aof
    }

    // MARK: - Times

    var changedAt: Int? {
        if let downSeconds = link.downSeconds { return now.minus(downSeconds) }
        let isAsLoaded = hasNoWrites && !hasSynced
        return isAsLoaded ? loadedFileWrittenAt : nil
    }

    var startedEmptyAt: Int? {
        guard !wasReplica else { return nil }
        switch loaded {
        case .nothing: return startedAt
        case .aof: return files.aofStartedEmptyAt
        case .rdb, .unknown: return nil
        }
    }

    var savedAt: Int? {
        guard !wasReplica, info["rdb_bgsave_in_progress"] == "0" else { return nil }
        guard let lastSave = info.integer("rdb_last_save_time"),
            let serverMicroseconds = info.integer("server_time_usec")
        else { return nil }
        let secondsSinceSave = (serverMicroseconds / 1_000_000).minus(lastSave)
        return now.minus(secondsSinceSave)
    }

    var lastContactAt: Int? {
        guard link.linkStatus == .up, let silentSeconds = link.lastIOSeconds else { return nil }
        return now.minus(silentSeconds)
    }
}
