package import ClusterModel
import Facts

/// The dataset of one node: in memory, or in files if the node is stopped.
///
/// Times are in seconds since the scan, so those of the past are negative. `DatasetReply` reads the dataset of a
/// running server from its INFO, and `DatasetComparison` decides which dataset contains which.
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

        /// Whether this position is in the same stream as `other`, and not behind it.
        func covers(_ other: Position) -> Bool { id == other.id && offset >= other.offset }
    }

    /// The numbers of keys in one database.
    package struct KeyCounts: Sendable {
        package let all: Int
        let withoutTTL: Int
    }

    /// State that only a running server reports.
    package struct Process: Sendable {
        package var isMaster: Bool
        package var linkIsUp: Bool
        /// A full sync is already replacing the dataset.
        package var isSyncing: Bool
        package var loaded: Source
        /// The server has run no write command since startup.
        var hasNoWrites: Bool
        /// Successful write commands since startup.
        package var writes: Int
        /// Keys have come from another master (MIGRATE, ASKING) since startup.
        package var hasImported: Bool
        package var writesAOF: Bool
        var runID: String?
        var startedAt: Int
        /// The server has synced from a master since startup.
        package var hasSynced: Bool
        /// The server has written its RDB file since startup, or may have.
        package var mayHaveSaved: Bool
        /// A replica has synced from this server since startup.
        var hasServedSync: Bool
        /// The databases that have keys, by their names in INFO, such as `db0`.
        package var databases: [String: KeyCounts]
        /// The number of function libraries.
        package var libraries: Int
        /// Calls of FLUSHALL and FLUSHDB since startup; a replica counts those of its master.
        package var flushes: Int
        package var isWritableReplica: Bool
        /// The server is a replica that has not reached a master since it started or was demoted.
        package var hasNeverSynced: Bool

        func keys(in database: String) -> Int { databases[database]?.all ?? 0 }
    }

    /// The tolerance in seconds: file and process times are whole seconds, and are read at different moments.
    static let timeTolerance = 2
    /// The seconds by which two times of the same event may differ, because each is rounded to a whole second.
    static let roundingTolerance = 1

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
    private(set) var previousPosition: Position?
    /// Whether `previousPosition` was read from the RDB file; the server's own offset does not continue from it then.
    private var isPreviousPositionFromRDB = false
    /// Whether the replication ID came from replication, and not from a restart.
    private(set) var hasReplicated = false
    /// When the server started with no data; the dataset can't contain anything older.
    private(set) var startedEmptyAt: Int?
    /// When the file that a running server loaded was written.
    private(set) var loadedFileWrittenAt: Int?
    /// When a running master last wrote its RDB file, or else started; nil if a save or a sync may have written it since.
    private var savedAt: Int?
    /// When a replica whose link is up last received anything from its master.
    private(set) var lastContactAt: Int?
    /// `repl-backlog-ttl`, seconds: a master without replicas changes its replication ID after that long.
    var backlogTTL = 3600
    /// When a stopped master logged the loss of each replica that did not connect again, by the replica's address.
    var disconnections: [NodeName: Int] = [:]
    /// The replicas that were connected when a stopped master ended, if its files may lack writes that they have.
    var replicasAhead: [NodeName] = []
    /// Whether this is a stopped master that the cluster, the Sentinels or the operator have replaced by `master`.
    package internal(set) var wasReplaced = false
    /// Whether a stopped server has no data files, although it should have written some.
    package internal(set) var lacksDataFiles = false
    /// The comparisons of this dataset with those that may replace it.
    var comparisons: [DatasetComparisonFact] = []

    /// The dataset of a stopped node, or, without files, one that can't be examined.
    package init(node: NodeName, files: DataFiles = DataFiles()) {
        self.node = node
        self.files = files
        place = files.place
        // An RDB file without keys has a position too, which shows whether its keys were deleted.
        if place == .rdb || place == .none && !files.readsAOF, let rdb = files.rdb {
            if let id = rdb.replid, let offset = rdb.offset {
                position = Position(id: id, offset: offset)
                hasReplicated = true
            }
            bytes = rdb.bytes
            changedAt = files.rdbWrittenAt
        } else if place == .aof {
            bytes = files.aof.compactMap(\.bytes).reduce(0) { $0.plus($1) }
            changedAt = files.aofWrittenAt
            startedEmptyAt = files.aofStartedEmptyAt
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
        self.node = node
        self.files = files
        guard let reply = DatasetReply(info, commandStats: commandStats, files: files, at: now) else {
            place = .unknown
            return
        }
        if reply.isLoading {
            // The server shows only a part of its data.
            place = .unknown
        } else {
            place = .memory
            keys = reply.keys
        }
        bytes = reply.bytes
        process = reply.process
        noFailoverSetting = reply.noFailoverSetting

        position = reply.position
        previousPosition = reply.previousPosition
        hasReplicated = reply.hasReplicated

        changedAt = reply.changedAt
        startedEmptyAt = reply.startedEmptyAt
        loadedFileWrittenAt = reply.loadedFileWrittenAt
        savedAt = reply.savedAt
        lastContactAt = reply.lastContactAt

        // Before 7.0 a master does not restore the replication ID from its RDB file, so the ID is read from that file.
        if previousPosition == nil, runsFromUnchangedRDB {
            previousPosition = Position(reportedID: files.rdb?.replid, offset: files.rdb?.offset)
            isPreviousPositionFromRDB = true
        }
    }

    /// Carries over what an earlier reply of the same process revealed and the current reply does not.
    package mutating func carryOver(from earlier: DataCopy) {
        backlogTTL = earlier.backlogTTL
        comparisons = earlier.comparisons
        guard let process, let earlierProcess = earlier.process,
            Self.isSameTime(process.startedAt, as: earlierProcess.startedAt)
        else { return }

        let wasPromotedSince = process.isMaster && !earlierProcess.isMaster
        if wasPromotedSince {
            // A promoted replica no longer reports when it last heard from its master. That time takes the place of
            // the time of a loaded file, because it shows how recent the data was that the new master began with.
            loadedFileWrittenAt = earlier.changedAt
        } else if let writtenAt = earlier.loadedFileWrittenAt {
            loadedFileWrittenAt = writtenAt
        }
        // Two queries may round the same time differently, so the first value is kept.
        if let time = changedAt, let earlierTime = earlier.changedAt, Self.isSameTime(time, as: earlierTime) {
            changedAt = earlierTime
        }
        // A save may have replaced the RDB file from which the earlier position was read.
        if process.isMaster, previousPosition == nil, earlier.isPreviousPositionFromRDB {
            previousPosition = earlier.previousPosition
            isPreviousPositionFromRDB = true
        }
    }

    private static func isSameTime(_ time: Int, as other: Int) -> Bool { abs(time.minus(other)) <= timeTolerance }

    /// Empties the dataset, as FLUSHALL or a restart that loads nothing would.
    package mutating func erase() {
        place = .none
        keys = nil
        position = nil
        previousPosition = nil
        process = nil
    }
}

// MARK: - The dataset and its files

extension DataCopy {
    /// Whether the dataset is known to have neither keys nor function libraries.
    package var isEmpty: Bool {
        if place == .none { return true }
        let libraries = process?.libraries ?? 0
        return keys == 0 && libraries == 0
    }

    /// The dataset in the node's files, even if the node is running.
    package var onDisk: DataCopy { DataCopy(node: node, files: files) }

    /// Whether the node is a master that continues the replication stream of a former master.
    package var wasPromoted: Bool { isRunningMaster && previousPosition != nil }

    var isRunningMaster: Bool { process?.isMaster ?? false }

    /// Whether the node is a running master, and the RDB file that it loaded has not been written since.
    var runsFromUnchangedRDB: Bool {
        guard let process else { return false }
        let isLoadedFileUnchanged = loadedFileWrittenAt != nil
        return process.isMaster && process.loaded == .rdb && isLoadedFileUnchanged
    }

    /// Whether the server loaded an AOF that may have held keys, even if the dataset is empty now.
    var mayHaveLoadedKeysFromAOF: Bool { process?.loaded == .aof && startedEmptyAt == nil }

    /// Whether the dataset may be empty because its keys were deleted, in its own AOF or by its master.
    func mayHaveBeenEmptied(beside other: DataCopy) -> Bool {
        let hasReceivedWrites = process.map { $0.hasSynced && $0.writes > 0 } == true && master == other.node
        return mayHaveLoadedKeysFromAOF || hasReceivedWrites
    }

    /// A file with data that a running master did not load, and that its next save or AOF rewrite replaces.
    package var unloadedFile: Place? {
        guard let process, process.isMaster else { return nil }
        if hasSkippedAOF(process) { return .aof }
        if files.rdbHasKeys, hasSkippedRDB(process) || hasForeignRDB { return .rdb }
        return nil
    }

    /// Whether an AOF with keys existed at the start, but the server loaded nothing or an older file.
    private func hasSkippedAOF(_ process: Process) -> Bool {
        guard !process.writesAOF, files.aofHasKeys else { return false }
        guard let writtenAt = files.aofWrittenAt, writtenAt <= process.startedAt else { return false }
        let hasLoadedOlderFile = loadedFileWrittenAt != nil && files.isAOFNewer
        return process.loaded == .nothing || hasLoadedOlderFile
    }

    /// Whether the RDB file existed at the start, but the server loaded nothing.
    private func hasSkippedRDB(_ process: Process) -> Bool {
        guard process.loaded == .nothing, let writtenAt = files.rdbWrittenAt else { return false }
        return writtenAt <= process.startedAt
    }

    /// Whether the RDB file is newer than the last save: another server writes it, or a backup was copied there.
    private var hasForeignRDB: Bool {
        // INFO and the file are read at different moments of a scan, and a save point may be reached in between.
        if hasSavePoints { return false }
        guard let savedAt, let age = files.rdb?.ageSeconds else { return false }
        if process?.loaded == .nothing, process?.mayHaveSaved == false { return true }
        let modifiedAt = -age
        let scanDurationSeconds = 30
        return modifiedAt > savedAt.plus(scanDurationSeconds)
    }
}

// MARK: - Which dataset contains which

extension DataCopy {
    /// Returns whether this dataset contains all the data of `other`.
    ///
    /// The history of the writes decides, because keys that were deleted, expired or evicted within one history are not
    /// lost data. Key counts can only lower the result.
    package func containment(of other: DataCopy) -> Containment {
        let comparison = DatasetComparison(own: self, other: other)
        return min(comparison.containmentByHistory, comparison.containmentByCounts)
    }

    /// Whether `other` is known to have writes that never reached this dataset.
    ///
    /// Unlike `containment(of:)`, this ignores keys that a later write, such as a flush, has removed.
    package func lacksWrites(of other: DataCopy) -> Bool {
        let containment = DatasetComparison(own: self, other: other).containmentByHistory
        return containment == .lacking || other.hasOwnKeys(beside: self)
    }

    /// Whether the timestamps show that this dataset was still changing when `other` no longer was.
    func hasChanged(after other: DataCopy) -> Bool {
        // A connected replica has no `changedAt`, but can't have changed since it last heard from its master.
        guard let changedAt, let otherChangedAt = other.changedAt ?? other.lastContactAt else { return false }
        return changedAt > otherChangedAt.plus(Self.timeTolerance)
    }
}

// MARK: - Replication IDs

extension DataCopy {
    /// Whether this dataset has reached the replication position of `other`.
    ///
    /// If `other` has not changed since it got a new replication ID, its position under the previous ID is enough.
    func covers(_ other: DataCopy) -> Bool {
        if let current = other.position, hasReached(current) { return true }
        guard let previous = other.previousPosition else { return false }
        return other.isUnchanged(since: previous) && hasReached(previous)
    }

    private func hasReached(_ point: Position) -> Bool {
        if let position, position.covers(point) { return true }
        if let previousPosition, previousPosition.covers(point) { return true }
        return false
    }

    /// Whether the data has not changed since `previous`, the last position under the previous replication ID.
    private func isUnchanged(since previous: Position) -> Bool {
        if let process, process.hasNoWrites { return true }
        if isPreviousPositionFromRDB { return false }
        return position?.offset == previous.offset
    }

    /// Whether the current or previous replication IDs of two datasets show a common history.
    package func sharesReplicationID(with other: DataCopy) -> Bool {
        replicationIDs.contains(where: other.replicationIDs.contains)
    }

    private var replicationIDs: [String] { [position, previousPosition].compactMap { $0?.id } }
}

// MARK: - Key counts

extension DataCopy {
    /// Whether the node is a writable replica with more keys in some database than its master.
    package func hasOwnKeys(beside master: DataCopy) -> Bool {
        guard let process, process.isWritableReplica, let masterProcess = master.process else { return false }
        return process.databases.contains { database, counts in counts.all > masterProcess.keys(in: database) }
    }

    /// Whether this dataset was flushed, and in some database lacks most of the keys without a TTL that `other` has.
    package func wasFlushed(unlike other: DataCopy) -> Bool { flushes > 0 && lacksMostKeys(of: other) }

    /// Whether this server has counted more flushes than `other`, which may have missed one.
    package func hasMoreFlushes(than other: DataCopy) -> Bool { flushes > other.flushes }

    private var flushes: Int { process?.flushes ?? 0 }

    /// Whether some database has fewer than half as many keys as `other` has there without a TTL.
    func lacksMostKeys(of other: DataCopy) -> Bool {
        guard let otherProcess = other.process else { return false }
        return otherProcess.databases.contains { database, otherCounts in
            let ownKeys = process?.keys(in: database) ?? 0
            return otherCounts.withoutTTL > ownKeys.times(2)
        }
    }
}

extension DataCopy.Position {
    /// Nil if a value is missing, or unset: a server reports an unset ID as zeros, and an unset offset as -1.
    init?(reportedID id: String?, offset: Int?) {
        guard let id, id.contains(where: { $0 != "0" }), let offset, offset >= 0 else { return nil }
        self.init(id: id, offset: offset)
    }
}

extension DataCopy {
    /// Whether the server's host has shown that the server is not running.
    package var isStopped: Bool { [.rdb, .aof, .none].contains(place) }

    /// Whether INFO shows that this process has loaded or written an RDB file.
    package var hasOwnRDB: Bool { process.map { $0.loaded == .rdb || $0.mayHaveSaved } ?? false }
}
