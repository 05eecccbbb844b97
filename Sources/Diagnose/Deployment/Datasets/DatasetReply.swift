import ClusterModel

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
        // CONFIG RESETSTAT clears commandstats, so `rdb_changes_since_last_save` must confirm that nothing was written.
        // A server with an AOF is exempt, because loading the AOF also raises that counter.
        let isConfirmed = writesAOF || info["rdb_changes_since_last_save"] == "0"
        hasNoWrites = writes == 0 && !commandStats.isEmpty && isConfirmed

        loaded = writesAOF ? sourceWithAOF() : sourceWithoutAOF()
        loadedFileWrittenAt = writeTimeOfLoadedFile()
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
            runID: info["run_id"],
            startedAt: startedAt,
            hasSynced: hasSynced,
            mayHaveSaved: mayHaveSaved,
            hasServedSync: info.isPositive("sync_full") || info.isPositive("sync_partial_ok"),
            databases: databases,
            libraries: info.integer("number_of_libraries") ?? 0,
            flushes: calls(of: "flushall").plus(calls(of: "flushdb")),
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

    /// Counts the successful calls of write commands, and of unknown commands, such as those of modules.
    private static func successfulWrites(in commandStats: [InfoText.Entry]) -> Int {
        var writes = 0
        for entry in commandStats {
            let isKnownNotToWrite = ServerCommand.nonWriting.contains(entry.command.lowercased())
            if isKnownNotToWrite { continue }
            let counts = InfoPairs(entry.value)
            // INFO lists only commands that were called, so an unreadable count is taken as one call.
            let calls = counts.integer("calls") ?? 1
            let failures = counts.integer("failed_calls") ?? 0
            writes = writes.plus(max(0, calls.minus(failures)))
        }
        return writes
    }

    // MARK: - What the server loaded

    /// The number of keys in the last RDB file or RDB preamble that the server loaded; nil before 7.0.
    private var loadedKeys: Int? { info.integer("rdb_last_load_keys_loaded") }

    /// What a server with `appendonly no` loaded when it started.
    private func sourceWithoutAOF() -> DataCopy.Source {
        if let loadedKeys { return loadedKeys > 0 ? .rdb : .nothing }
        if hasNoWrites { return keys > 0 ? .rdb : .nothing }

        // The keys may have been written since the start, so only the RDB file can show what the server loaded.
        let wasDirectoryExamined = !files.facts.isEmpty
        guard wasDirectoryExamined else { return .unknown }
        guard files.rdb != nil else { return .nothing }
        // A file of unknown age counts as written at the time of the scan.
        let wasSavedSinceStart = (files.rdbWrittenAt ?? 0) > startedAt
        if wasSavedSinceStart { return .unknown }
        return files.rdbHasKeys ? .rdb : .nothing
    }

    /// What a server with `appendonly yes` loaded when it started.
    private func sourceWithAOF() -> DataCopy.Source {
        // Keys that no command has written must have been loaded.
        let hasKeysWithoutWrites = hasNoWrites && keys > 0
        let hasFinishedRewrite = info["aof_last_rewrite_time_sec"] != "-1"
        let isRewriting = info["aof_rewrite_in_progress"] == "1"
        if hasFinishedRewrite || isRewriting {
            // The sizes no longer describe the AOF at the start, and the AOF may have been enabled since.
            if let loadedKeys, loadedKeys > 0 { return .aof }
            return hasKeysWithoutWrites ? .aof : .unknown
        }

        let aofBytes = info.integer("aof_current_size") ?? 0
        if keys == 0, aofBytes <= DataFiles.emptyBytes { return .nothing }
        let hadBaseFileAtStart = info.isPositive("aof_base_size")
        if hadBaseFileAtStart || hasKeysWithoutWrites { return .aof }
        // The base size is 0. With the RDB preamble, even an empty base file has a header, so there was no AOF to load.
        // Without the preamble, there may have been an empty base file, followed by incremental files with keys.
        return files.hasPreamble ? .nothing : .unknown
    }

    /// Nil if the server loaded no file, or if that file has been written again since the start.
    private func writeTimeOfLoadedFile() -> Int? {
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

    /// Whether the server has synced from a master since its start; commandstats does not show such a change of data.
    private var hasSynced: Bool {
        if link.role == .replica { return !link.neverConnected }
        // A master has received replication traffic only if it was a replica before.
        return info.isPositive("total_net_repl_input_bytes")
    }

    /// Whether the server may have received its data from a master.
    private var wasReplica: Bool {
        let wasPromoted = link.role == .master && previousPosition != nil
        return wasPromoted || hasSynced
    }

    /// Whether the replication ID came from replication, and not from a restart.
    var hasReplicated: Bool {
        if wasReplica { return true }
        guard let position, position.offset > 0 else { return false }
        // A replica that has not synced yet can have its ID only from an RDB file, because an AOF stores none.
        return link.role == .master || loaded != .aof
    }

    // MARK: - Times

    private var mayHaveSaved: Bool {
        // The time of the last save is that of the start until the first save; it survives CONFIG RESETSTAT.
        let hasLaterSave = lastSaveAt.map { $0 > startedAt.plus(DataCopy.timeTolerance) } ?? true
        // Before 7.0, nothing tells a save from the fork for a diskless sync.
        let hasForked = info.integer("rdb_saves").map { $0 > 0 } ?? (info["rdb_last_bgsave_time_sec"] != "-1")
        return hasLaterSave || hasForked || ["save", "debug"].contains { statistics(of: $0) != nil }
    }

    /// The latest time at which the data may have changed; nil if unknown, or if it may change at any time.
    var changedAt: Int? {
        // A replica has received no writes since its link went down.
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

    /// When the server last wrote its RDB file, or else started; nil if a sync or a running save may have replaced it.
    var savedAt: Int? {
        !wasReplica && info["rdb_bgsave_in_progress"] == "0" ? lastSaveAt : nil
    }

    private var lastSaveAt: Int? {
        guard let lastSaveSeconds = info.integer("rdb_last_save_time"),
            let serverMicroseconds = info.integer("server_time_usec")
        else { return nil }
        let secondsSinceSave = (serverMicroseconds / 1_000_000).minus(lastSaveSeconds)
        return now.minus(secondsSinceSave)
    }

    var lastContactAt: Int? {
        guard link.linkStatus == .up, let silentSeconds = link.lastIOSeconds else { return nil }
        return now.minus(silentSeconds)
    }
}
