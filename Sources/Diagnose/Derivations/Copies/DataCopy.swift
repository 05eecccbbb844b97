package import ClusterModel
import Facts

/// Whether one dataset contains all the data of another, ordered from worst to best.
package enum Containment: String, Sendable, Comparable {
    /// Some of the other dataset's data is missing.
    case lacking
    case unknown
    /// Timestamps and circumstances suggest containment, but no replication ID proves it.
    case presumed
    case contained

    private var rank: Int { [Self.lacking, .unknown, .presumed, .contained].firstIndex(of: self) ?? 0 }

    package static func < (left: Self, right: Self) -> Bool { left.rank < right.rank }
}

/// The dataset of one node: in memory, or in files if the node is stopped.
///
/// Times are in seconds since the scan, so those of the past are negative. What INFO reports after each kind of start
/// was measured on Redis 6.2.6, 7.2.11 and 8.8.0, and on Valkey 9.1.0.
package struct DataCopy: Sendable {
    /// Where the newest data of a node is stored.
    package enum Place: String, Sendable {
        case memory, rdb, aof
        /// A stopped node without data.
        case none
        /// The node can't be examined.
        case unknown
    }

    /// What a server loaded when it started.
    package enum Source: String, Sendable {
        case nothing, rdb, aof, unknown
    }

    /// A point in a replication stream: a replication ID, and an offset in bytes.
    package struct Position: Sendable, Hashable {
        package let id: String
        package let offset: Int

        func covers(_ other: Position) -> Bool { id == other.id && offset >= other.offset }
    }

    /// State that only a running server reports.
    package struct Process: Sendable {
        package var isMaster: Bool
        package var linkIsUp: Bool
        /// A full sync is already replacing the dataset.
        package var isSyncing: Bool
        package var loaded: Source
        /// The server has run no write command since startup.
        package var hasNoWrites: Bool
        /// Successful write commands since startup.
        package var writes: Int
        /// Keys have come from another master (MIGRATE, ASKING) since it started.
        package var hasImported: Bool
        package var writesAOF: Bool
        var started: Int
        /// A replica has synced from this server since startup.
        var hasServedSync: Bool
        /// The number of keys without a TTL, which is unaffected by expiring keys.
        var persistentKeys: Int
        /// By database: all keys, and those without a TTL.
        var databases: [String: (keys: Int, lasting: Int)]
        /// The number of function libraries.
        package var libraries: Int
        /// Calls of FLUSHALL and FLUSHDB since it started; a replica counts those of its master.
        var flushes: Int
        var hasEvictedKeys: Bool
        /// The server is a writable replica.
        var isWritable: Bool
        /// The server is a replica that has not reached a master since it started or was demoted.
        package var hasNeverSynced: Bool
    }

    /// The tolerance in seconds: file and process times are whole seconds, and are read at different moments.
    private static let timeTolerance = 2

    package let node: NodeName
    /// The master whose data replaces this dataset at the next full sync.
    package var master: NodeName?
    package private(set) var place: Place
    /// The number of keys in all databases; nil unless the server is running and has finished loading.
    package private(set) var keys: Int?
    /// The size of the dataset in memory, or of the data files of a stopped node.
    package private(set) var bytes: Int?
    package private(set) var position: Position?
    /// The latest time at which the data may have changed; nil if unknown, or if it may change at any time.
    package private(set) var changedAt: Int?
    package var process: Process?
    /// The setting that prevents the node's promotion, with its value.
    package var noFailoverSetting: String?
    /// Whether `save` is configured, so that the server writes an RDB file on shutdown.
    package var hasSavePoints = false
    package let files: DataFiles
    /// The previous replication ID (`master_replid2`), and the offset at which it was replaced.
    private var fork: Position?
    /// Whether the replication offset continues from the offset of `fork`.
    private var keepsOffset = true
    /// Whether its replication ID came from replication, and not from a restart.
    private var hasHistory = false
    /// When the server started with no data; the dataset can't contain anything older.
    private var startedEmptyAt: Int?
    /// When the file that a running server loaded was written.
    private var loadedFileWrittenAt: Int?
    /// When a running master last wrote its RDB file, or else started; nil if a save or a sync may have written it since.
    private var savedAt: Int?
    /// When a replica whose link is up last received anything from its master.
    private var lastContact: Int?
    /// `repl-backlog-ttl`, seconds: a master without replicas changes its replication ID after that long.
    var backlogTTL = 3600
    /// When a stopped master logged the loss of each replica that did not connect again, by the replica's address.
    var disconnections: [NodeName: Int] = [:]
    /// Whether a stopped server had synced its AOF to disk: it was shut down cleanly, or has `appendfsync always`.
    var hasSyncedAOF = false

    package var isEmpty: Bool {
        let libraries = process?.libraries ?? 0
        return place == .none || keys == 0 && libraries == 0
    }

    /// The dataset in the node's files, even if the node is running.
    package var onDisk: DataCopy { DataCopy(node: node, files: files) }

    /// Whether the node is a master that continues the replication stream of a former master.
    package var wasPromoted: Bool { process?.isMaster == true && fork != nil }

    /// A file with data that a running master did not load, and that its next save or AOF rewrite replaces.
    package var unloadedFile: Place? {
        guard let process, process.isMaster else { return nil }
        func isOlder(_ age: Int?) -> Bool { age.map { -$0 <= process.started } ?? false }
        if !process.writesAOF, files.aofHasKeys, isOlder(files.aofAge),
            process.loaded == .nothing || loadedFileWrittenAt != nil && files.isAOFNewer
        {
            return .aof
        }
        let wasSkipped = process.loaded == .nothing && isOlder(files.rdbAge)
        return files.rdbHasKeys && (wasSkipped || hasForeignRDB) ? .rdb : nil
    }

    /// Whether the RDB file is newer than the last save: another server writes it, or a backup was copied there.
    private var hasForeignRDB: Bool {
        // INFO and the file are read at different moments of a scan, and a save point may be reached in between.
        let scanSeconds = 30
        guard !hasSavePoints, let savedAt, let age = files.rdb?.ageSeconds else { return false }
        return -age > savedAt.plus(scanSeconds)
    }

    /// The dataset of a stopped node, or, without files, one that can't be examined.
    package init(node: NodeName, files: DataFiles = DataFiles()) {
        self.node = node
        self.files = files
        place = files.place
        if place == .rdb, let rdb = files.rdb {
            position = rdb.replid.flatMap { id in rdb.offset.map { Position(id: id, offset: $0) } }
            hasHistory = position != nil
            bytes = rdb.bytes
            changedAt = files.rdbAge.map { -$0 }
        } else if place == .aof {
            bytes = files.aof.reduce(0) { $0.plus($1.bytes ?? 0) }
            changedAt = files.aofAge.map { -$0 }
            startedEmptyAt = files.emptyAOFAge.map { -$0 }
        }
    }

    /// The dataset of a running node.
    ///
    /// - Parameters:
    ///   - info: its INFO, with the section commandstats.
    ///   - now: when it responded.
    package init(node: NodeName, info: InfoText, files: DataFiles = DataFiles(), at now: Int = 0) {
        self.init(node: node, info: info, commandStats: info.entries(in: "commandstats"), files: files, at: now)
    }

    init(node: NodeName, info: InfoText, commandStats: [InfoText.Entry], files: DataFiles, at now: Int = 0) {
        func counts(of field: String) -> InfoPairs? {
            (info[field] ?? commandStats.first { $0.field == field }?.value).map { InfoPairs($0) }
        }
        self.node = node
        self.files = files
        guard let link = ReplicationInfo(info) else {
            place = .unknown
            return
        }
        let keys = info.databases.values.reduce(0) { $0.plus($1) }
        let started = now.minus(info.integer("uptime_in_seconds") ?? 0)
        let writes = Self.writes(in: commandStats)
        let hasNoWrites = writes == 0 && !commandStats.isEmpty && Self.hasCountedWrites(info)
        let loaded = Self.source(info, files: files, keys: keys, started: started, hasNoWrites: hasNoWrites)
        var databases: [String: (keys: Int, lasting: Int)] = [:]
        for entry in info.entries(in: "keyspace") {
            let counts = InfoPairs(entry.value)
            let keys = counts.integer("keys") ?? 0
            databases[entry.field] = (keys, keys.minus(counts.integer("expires") ?? 0))
        }
        if info["slave_priority"] == "0" { noFailoverSetting = "replica-priority 0" }
        let isLoading = info["loading"] == "1"
        // A server that is loading shows only a part of its data.
        place = isLoading ? .unknown : .memory
        self.keys = isLoading ? nil : keys
        bytes = info.integer("used_memory_dataset") ?? info.integer("used_memory")
        position = Self.position(info["master_replid"], offset: info.integer("master_repl_offset"))
        fork = Self.position(info["master_replid2"], offset: info.integer("second_repl_offset")?.minus(1))
        process = Process(
            isMaster: link.role == .master,
            linkIsUp: link.linkStatus == .up,
            isSyncing: link.isReceivingSync,
            loaded: loaded,
            hasNoWrites: hasNoWrites,
            writes: writes,
            hasImported: ["restore-asking", "restore", "asking"].contains { counts(of: "cmdstat_\($0)") != nil },
            writesAOF: info["aof_enabled"] == "1",
            started: started,
            hasServedSync: ["sync_full", "sync_partial_ok"].contains { info.isPositive($0) },
            persistentKeys: databases.values.reduce(0) { $0.plus($1.lasting) },
            databases: databases,
            libraries: info.integer("number_of_libraries") ?? 0,
            flushes: ["cmdstat_flushall", "cmdstat_flushdb"].reduce(0) {
                $0.plus(counts(of: $1)?.integer("calls") ?? 0)
            },
            hasEvictedKeys: (info.integer("evicted_keys") ?? 0) > 0,
            isWritable: link.role == .replica && info["slave_read_only"] == "0",
            hasNeverSynced: link.role == .replica && link.neverConnected
        )
        let wasReplica =
            link.role == .master
            ? fork != nil || info.isPositive("total_net_repl_input_bytes") : !link.neverConnected
        let currentOffset = position?.offset ?? 0
        hasHistory = wasReplica || currentOffset > 0 && (link.role == .master || loaded != .aof)
        if !wasReplica {
            startedEmptyAt = loaded == .nothing ? started : loaded == .aof ? files.emptyAOFAge.map { -$0 } : nil
        }
        if !wasReplica, info["rdb_bgsave_in_progress"] == "0", let lastSave = info.integer("rdb_last_save_time"),
            let serverMicroseconds = info.integer("server_time_usec")
        {
            savedAt = now.minus((serverMicroseconds / 1_000_000).minus(lastSave))
        }
        // A file that is older than the process is the one that it loaded.
        let written = (loaded == .aof ? files.aofAge : loaded == .rdb ? files.rdbAge : nil).map { -$0 }
        loadedFileWrittenAt = written.flatMap { $0 <= started.plus(Self.timeTolerance) ? $0 : nil }
        changedAt =
            link.downSeconds.map { now.minus($0) } ?? (hasNoWrites && !link.hasSynced(info) ? loadedFileWrittenAt : nil)
        lastContact = link.linkStatus == .up ? link.lastIOSeconds.map(now.minus) : nil
        // Before 7.0 a master does not restore the replication ID from its RDB file.
        if fork == nil, link.role == .master, loaded == .rdb, loadedFileWrittenAt != nil {
            fork = Self.position(files.rdb?.replid, offset: files.rdb?.offset)
            keepsOffset = false
        }
    }

    /// Carries over what an earlier reply of the same process revealed and the current reply does not.
    package mutating func carryOver(from earlier: DataCopy) {
        backlogTTL = earlier.backlogTTL
        guard let old = earlier.process, let process, abs(process.started.minus(old.started)) <= Self.timeTolerance
        else {
            return
        }
        // A promoted replica no longer reports when it last heard from its master.
        loadedFileWrittenAt =
            !old.isMaster && process.isMaster ? earlier.changedAt : earlier.loadedFileWrittenAt ?? loadedFileWrittenAt
        // Times in whole seconds may differ by one between two queries.
        if let before = earlier.changedAt, let now = changedAt, abs(now.minus(before)) <= Self.timeTolerance {
            changedAt = before
        }
        if fork == nil, !earlier.keepsOffset, process.isMaster {
            fork = earlier.fork
            keepsOffset = false
        }
    }

    /// Empties the dataset, as FLUSHALL or a restart that loads nothing would.
    package mutating func erase() {
        place = .none
        keys = nil
        position = nil
        fork = nil
        process = nil
    }

    // MARK: - Which contains which

    /// Returns whether this dataset contains all the data of `other`.
    ///
    /// Replication IDs and offsets decide, because keys that were deleted, expired or evicted within one replication
    /// stream are not lost data. Comparing the contents can only lower the result.
    package func containment(of other: DataCopy) -> Containment {
        min(containmentByReplicationID(of: other), containmentByContents(of: other))
    }

    /// Whether `other` is known to have writes that never reached this dataset.
    ///
    /// Unlike `containment(of:)`, this ignores keys that a later write, such as a flush, has removed.
    package func lacksWrites(of other: DataCopy) -> Bool {
        containmentByReplicationID(of: other) == .lacking || other.hasOwnKeys(beside: self)
    }

    /// Whether this is a running replica whose link was up for as long as its stopped master is known to have run.
    func wasConnected(untilStopOf master: DataCopy) -> Bool {
        guard place == .memory, self.master == master.node, process?.hasNeverSynced == false else { return false }
        return master.disconnections[node] == nil && !master.hasChanged(after: self) && (lag(behind: master) ?? 0) <= 1
    }

    /// Whether to promote this replica instead of starting its master from an AOF, whose end may have been lost.
    package func isPreferred(toAOFOf master: DataCopy) -> Bool {
        guard master.place == .aof, !isEmpty, wasConnected(untilStopOf: master), containment(of: master) >= .presumed
        else { return false }
        // An AOF that ends before the replica's last write may have been switched off, however often it was synced.
        let mayEndEarly = lag(behind: master).map { $0 < -1 } ?? hasChanged(after: master)
        return mayEndEarly || !master.hasSyncedAOF && process?.hasEvictedKeys == false
    }

    /// The seconds by which the AOF of this running replica ends before that of its stopped master; nil if unknown.
    ///
    /// This also shows a link that had stalled, which both servers report as up until `repl-timeout`.
    private func lag(behind master: DataCopy) -> Int? {
        guard process?.writesAOF == true, process?.isMaster == false, self.master == master.node, master.place == .aof,
            let ownAge = files.aofAge, let masterAge = master.files.aofAge
        else { return nil }
        return ownAge.minus(masterAge)
    }

    /// Whether the timestamps show that this dataset was still changing when `other` no longer was.
    func hasChanged(after other: DataCopy) -> Bool {
        guard let changedAt, let otherTime = other.changedAt ?? other.lastContact else { return false }
        return changedAt > otherTime.plus(Self.timeTolerance)
    }

    /// Whether this stopped master wrote to its AOF after a replica had stopped receiving its writes.
    private func hasWritten(without replica: DataCopy) -> Bool {
        if let lag = replica.lag(behind: self), lag > Self.timeTolerance { return true }
        guard place == .aof, let changedAt, let disconnectedAt = disconnections[replica.node] else { return false }
        // The replica may have received further writes through another replica.
        let isReplicaCurrent = replica.changedAt.map { $0 >= changedAt } ?? false
        return changedAt > disconnectedAt.plus(1) && !isReplicaCurrent
    }

    /// Whether the node is a writable replica with more keys in some database than its master.
    package func hasOwnKeys(beside master: DataCopy) -> Bool {
        guard let own = process, own.isWritable, let other = master.process else { return false }
        return own.databases.contains {
            let otherKeys = other.databases[$0]?.keys ?? 0
            return $1.keys > otherKeys
        }
    }

    /// Whether this dataset was flushed, and in some database lacks most of the keys without a TTL that `other` has.
    func wasFlushed(unlike other: DataCopy) -> Bool { flushes > 0 && lacksMostKeys(of: other) }

    /// Whether this server has counted more flushes than `other`, which may have missed one.
    package func hasMoreFlushes(than other: DataCopy) -> Bool { flushes > other.flushes }

    private var flushes: Int { process?.flushes ?? 0 }

    private func lacksMostKeys(of other: DataCopy) -> Bool {
        other.process?.databases.contains { $1.lasting > (process?.databases[$0]?.keys ?? 0).times(2) } ?? false
    }

    /// An upper bound on containment, from the key and library counts of two running servers.
    func containmentByContents(of other: DataCopy) -> Containment {
        guard let own = process, let others = other.process, !other.isEmpty else { return .contained }
        if other.hasOwnKeys(beside: self) { return .lacking }
        // Only the user can decide whether keys written to a replica are worth keeping.
        if master == other.node, hasOwnKeys(beside: other) { return .unknown }
        if others.linkIsUp { return .contained }
        if others.libraries > own.libraries || wasFlushed(unlike: other) { return .lacking }
        // Counts can't tell a drained queue from a database refilled after a flush, so the dataset is backed up.
        let isUncertain = lacksMostKeys(of: other) || hasMoreFlushes(than: other) || others.isWritable
        return isUncertain ? .presumed : .contained
    }

    private func containmentByReplicationID(of other: DataCopy) -> Containment {
        if other.place == .unknown { return .unknown }
        if other.isEmpty {
            // If `other` is empty because it deleted these keys, a sync would bring them back.
            if isEmpty || place == .unknown { return .contained }
            if other.covers(self), !covers(other) { return .lacking }
            return other.process?.loaded == .aof && other.startedEmptyAt == nil ? .unknown : .contained
        }
        if place == .unknown { return .unknown }
        // A replica may have been queried later than its master.
        let isStreaming = place == .memory && other.process?.linkIsUp == true && other.master == node
        if covers(other) || isStreaming { return .contained }
        if sharesReplicationID(with: other) || other.hasWritten(without: self) { return .lacking }
        if other.place == .aof, !isEmpty, wasConnected(untilStopOf: other) { return .presumed }
        // Containment is never presumed if `other` has since accepted writes as a master.
        let wasMaster = other.wasPromoted || other.process?.hasNeverSynced == true
        return min(
            containmentByTime(of: other),
            wasMaster && other.process?.hasNoWrites == false ? .unknown : .contained
        )
    }

    /// Whether this dataset's replication stream includes the replication ID and offset of `other`.
    func covers(_ other: DataCopy) -> Bool {
        var points = [other.position]
        // Without writes of its own, `other` is still at the last offset of its previous replication ID.
        if let fork = other.fork,
            other.process?.hasNoWrites == true || other.keepsOffset && other.position?.offset == fork.offset
        {
            points.append(fork)
        }
        return points.compactMap(\.self).contains { position?.covers($0) == true || fork?.covers($0) == true }
    }

    /// Whether the current or previous replication IDs of two datasets show a common history.
    package func sharesReplicationID(with other: DataCopy) -> Bool {
        !Set([position?.id, fork?.id].compactMap(\.self)).isDisjoint(
            with: [other.position?.id, other.fork?.id].compactMap(\.self)
        )
    }

    /// Compares datasets with no replication ID in common: an AOF stores none, and a master may change its ID.
    private func containmentByTime(of other: DataCopy) -> Containment {
        let isMasterOfOther = other.master == node
        if isMasterOfOther, let process, hasRun(process, since: other) { return .presumed }
        if let startedEmptyAt {
            let isOlder = other.changedAt.map { $0 < startedEmptyAt } ?? false
            let isForeign = process.map { $0.loaded == .nothing && (other.hasHistory || !$0.hasServedSync) } ?? false
            if isOlder || isForeign { return .lacking }
        }
        if isEmpty { return process?.loaded == .aof && startedEmptyAt == nil ? .unknown : .lacking }
        if isMasterOfOther, let containment = containmentOfSavedRDB(replica: other) { return containment }
        if master == other.node, other.mayHaveSavedWrites(missedBy: self) { return .unknown }
        let written = process?.isMaster == true ? loadedFileWrittenAt : changedAt
        // An AOF is more recent than an RDB file that was written in the same second.
        let isFromAOF = other.place == .aof || other.process?.loaded == .aof && !other.hasHistory
        let margin = isFromAOF && (place == .rdb || process?.loaded == .rdb && process?.isMaster == true) ? -1 : 1
        let isAtLeastAsRecent = written.flatMap { own in other.changedAt.map { own.plus(margin) >= $0 } }
        guard isMasterOfOther, place == .aof || process?.loaded == .aof else {
            return isAtLeastAsRecent == true ? .presumed : .unknown
        }
        // A replica whose AOF continues after that of its master was promoted, or the master's AOF was switched off.
        if place == .aof, isFromAOF, other.hasChanged(after: self) { return .unknown }
        // An AOF older than the last contact is complete if there were no later writes; then the key counts match.
        if isAtLeastAsRecent == false, let own = process?.persistentKeys, let others = other.process?.persistentKeys,
            own != others
        {
            return .unknown
        }
        return .presumed
    }

    /// Compares a master's RDB file with a replica that has another replication ID; nil if timestamps may decide.
    ///
    /// The master may have restarted from an old file and saved that data again, so a new file proves nothing.
    private func containmentOfSavedRDB(replica: DataCopy) -> Containment? {
        guard place == .rdb || runsFromRDB, replica.hasHistory, let received = replica.position else { return nil }
        guard let saved = savedPosition else { return .unknown }
        // Since 7.0, the offset continues from the loaded file, so a lower offset means a rollback.
        if saved.offset < received.offset { return files.rdbKeepsOffset ? .lacking : .unknown }
        // A running replica would have reconnected after an ordinary restart, and adopted the new ID.
        return replica.place == .memory && replica.process?.hasNeverSynced == false ? .unknown : nil
    }

    /// Whether this master may have restarted, accepted writes and saved them, all without one of its replicas.
    private func mayHaveSavedWrites(missedBy replica: DataCopy) -> Bool {
        guard place == .rdb || runsFromRDB, replica.hasHistory, let received = replica.position else { return false }
        let isAhead = savedPosition.map { $0.offset > received.offset } == true
        return isAhead && files.rdbKeepsOffset || !replica.hasChanged(after: self)
    }

    private var runsFromRDB: Bool { process?.isMaster == true && process?.loaded == .rdb && loadedFileWrittenAt != nil }

    /// The position in a master's RDB file.
    private var savedPosition: Position? { runsFromRDB ? fork : position }

    /// Whether this master has run without a break since the other dataset last changed.
    private func hasRun(_ process: Process, since other: DataCopy) -> Bool {
        guard process.isMaster,
            let last = other.changedAt ?? other.process.flatMap({ $0.hasNoWrites ? $0.started : nil }),
            process.started.plus(Self.timeTolerance) < last
        else { return false }
        // An RDB without a replication ID was written by a server that had neither master nor replicas.
        guard other.hasHistory else { return other.place != .rdb && (process.hasServedSync || fork != nil) }
        let ownOffset = position?.offset ?? 0
        let otherOffset = other.position?.offset ?? 0
        // Two failovers, or a long time without replicas, leave no ID in common, but the offset keeps growing.
        return (fork != nil || backlogTTL > 0 && -last >= backlogTTL)
            && ownOffset >= otherOffset
    }

    // MARK: - Reading INFO

    private static func position(_ id: String?, offset: Int?) -> Position? {
        guard let id, id.contains(where: { $0 != "0" }), let offset, offset >= 0 else { return nil }
        return Position(id: id, offset: offset)
    }

    /// CONFIG RESETSTAT clears commandstats but not `rdb_changes_since_last_save`, which loading an AOF also raises.
    private static func hasCountedWrites(_ info: InfoText) -> Bool {
        info["aof_enabled"] == "1" || info["rdb_changes_since_last_save"] == "0"
    }

    private static func writes(in commandStats: [InfoText.Entry]) -> Int {
        commandStats.reduce(0) { sum, entry in
            // A module's command is not in the table, and may write.
            if ServerCommand.nonWriting.contains(entry.command.lowercased()) { return sum }
            let counts = InfoPairs(entry.value)
            return sum.plus(max(0, (counts.integer("calls") ?? 1).minus(counts.integer("failed_calls") ?? 0)))
        }
    }

    private static func source(_ info: InfoText, files: DataFiles, keys: Int, started: Int, hasNoWrites: Bool)
        -> Source
    {
        let loadedKeys = info.integer("rdb_last_load_keys_loaded")
        guard info["aof_enabled"] == "1" else {
            if let loadedKeys { return loadedKeys > 0 ? .rdb : .nothing }
            if hasNoWrites { return keys > 0 ? .rdb : .nothing }
            guard !files.facts.isEmpty else { return .unknown }
            return files.rdb == nil
                ? .nothing : -(files.rdbAge ?? 0) > started ? .unknown : files.rdbHasKeys ? .rdb : .nothing
        }
        // After a rewrite the sizes don't reflect the startup, and the AOF may have been enabled since.
        guard info["aof_last_rewrite_time_sec"] == "-1", info["aof_rewrite_in_progress"] != "1" else {
            let loadedKeyCount = loadedKeys ?? 0
            return loadedKeyCount > 0 || hasNoWrites && keys > 0 ? .aof : .unknown
        }
        let aofBytes = info.integer("aof_current_size") ?? 0
        if keys == 0, aofBytes <= DataFiles.emptyBytes { return .nothing }
        if info.isPositive("aof_base_size") || hasNoWrites && keys > 0 { return .aof }
        // Without the RDB preamble an empty base file has no bytes, whatever follows it.
        return files.hasPreamble ? .nothing : .unknown
    }
}

extension ReplicationInfo {
    /// Whether a full sync may have changed the data, which no command counts.
    fileprivate func hasSynced(_ info: InfoText) -> Bool {
        role == .replica ? !neverConnected : info.isPositive("total_net_repl_input_bytes")
    }
}
