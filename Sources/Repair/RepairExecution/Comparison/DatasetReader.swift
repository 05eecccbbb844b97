import ClusterModel
import ConfigFiles
import Deployment
import Examination
import Facts
import GRDB
import HostAccess
import Hosts
import Keyspace
import Localization
import Rules
import Samples
import SavedData

/// Reads the datasets of one shard for a comparison, from running servers and from the files of stopped ones.
struct DatasetReader {
    /// The end of an AOF.
    struct Log {
        var commands: AOFCommands
        /// Whether the dataset has no write beyond these commands.
        var isCurrent = true
    }

    /// How much is read at the end of an AOF.
    private static let logBytes = 32 << 20

    private let connections: RepairConnections
    private let examination: Examination
    private let permission: ComparisonPermission
    private let progress: DatasetComparer.Progress
    private var fingerprints: [NodeName: KeyFingerprints] = [:]

    private var hosts: HostSample { examination.hosts }

    init(
        connections: RepairConnections,
        examination: Examination,
        permission: ComparisonPermission,
        progress: @escaping DatasetComparer.Progress
    ) {
        self.connections = connections
        self.examination = examination
        self.permission = permission
        self.progress = progress
    }

    /// What reading the keys of a dataset needs, and has no permission for.
    func unmetNeed(toRead copy: DataCopy) async -> ComparisonNeed? {
        var need: ComparisonNeed?
        if copy.place == .aof, (try? aofCommand(of: copy, upTo: nil)) != nil {
            need = .temporaryServer(copy.node)
        } else if copy.place == .memory, let names = try? await keyDumper(of: copy.node).blockingSettings(),
            !names.isEmpty
        {
            need = .settings(copy.node, names: names)
        }
        return need.flatMap { permission.covers($0) ? nil : $0 }
    }

    func unmetNeeds(toRead pair: DatasetPair) async -> [ComparisonNeed] {
        await [unmetNeed(toRead: pair.source), unmetNeed(toRead: pair.copy)].compactMap(\.self)
    }

    private func keyDumper(of node: NodeName) -> KeyDumper {
        KeyDumper(connections: connections, node: node, permittedSettings: permission.settings[node] ?? [])
    }

    // MARK: - Commands

    /// Whether only a temporary server can show that a stopped server would load its whole AOF.
    ///
    /// A server that is known not to load it is not started.
    func needsTrialLoad(_ copy: DataCopy) -> Bool {
        copy.place == .aof && examination.startLosses(of: copy.node) == [.rareTransactions]
    }

    /// Nil unless the dataset has a readable AOF that records its history; a running server may have skipped a part.
    func log(of copy: DataCopy) async -> Log? {
        guard copy.place == .aof || copy.process?.writesAOF == true, hosts.canAccessHost(of: copy.node),
            copy.process == nil || examination.startLosses(of: copy.node).isSubset(of: [.rareTransactions]),
            let files = DataFileSet(aofIn: copy.files)
        else { return nil }
        var left = Self.logBytes
        let queries: [ShellCommand] = files.parts.reversed().map { part in
            let isRDB = part.kind == "aof-base" && part.rdbVersion != nil
            let count = isRDB ? 0 : left
            left = max(0, left.minus(isRDB ? 0 : part.bytes ?? 0))
            return .readEnd(of: part.path, count: count)
        }
        guard let replies = try? await connections.shell(at: copy.node).call(queries.reversed()) else { return nil }

        var log = Log(commands: AOFCommands(ignoringExpirationTimes: files.manifest == nil))
        var totalBytes = 0
        for (index, reply) in replies.enumerated() {
            let sizeLine = reply.bytes.prefix { $0 != UInt8(ascii: "\n") }
            guard reply.status == 0, let size = Int(String(decoding: sizeLine, as: UTF8.self)) else { return nil }
            let end = Array(reply.bytes.dropFirst(sizeLine.count + 1))
            log.commands.append(end, ofFile: index, at: size.minus(end.count))
            totalBytes = totalBytes.plus(size)
        }
        guard let process = copy.process else { return log }

        guard let info = try? await connections.info("default", of: copy.node, lane: .backup) else { return nil }
        // Until the rewrite after a full sync has succeeded, the AOF is that of an earlier dataset.
        let isSettled = !info.isRewritingAOF && info["aof_last_bgrewrite_status"] == "ok"
        // The AOF of a replica that evicts keys goes on, although the replica has less data than its master.
        let hasEvictedAlone = !process.isMaster && info.isPositive("evicted_keys")
        guard info["aof_enabled"] == "1", isSettled, !hasEvictedAlone else { return nil }
        log.isCurrent = info.integer("aof_current_size") == totalBytes && info.integer("aof_buffer_length") == 0
        return log
    }

    // MARK: - Keys

    mutating func keys(of copy: DataCopy) async throws -> KeyFingerprints {
        if let known = fingerprints[copy.node] { return known }
        var keys = KeyFingerprints()
        if copy.place == .memory {
            var libraries: [[UInt8]] = []
            try await keyDumper(of: copy.node).read {
                libraries = $0
            } keys: { [progress] batch in
                for key in batch { try keys.add(key) }
                progress(Language.current.localized("reading \(copy.node): \(keys.count, "key")"))
            }
            keys.add(libraries: libraries)
        } else if copy.place == .aof {
            keys = try await self.keys(inAOFOf: copy, upTo: nil)
        } else if copy.place == .rdb, let file = copy.files.rdb {
            keys = try await self.keys(of: copy.node, opening: .openRDB(file: file.path))
        }
        fingerprints[copy.node] = keys
        return keys
    }

    /// The keys that a server has after it has loaded an AOF, or only its commands before a position.
    ///
    /// - Throws: a `ComparisonNeed` without the permission to start a server.
    func keys(inAOFOf copy: DataCopy, upTo end: AOFCommands.Position?) async throws -> KeyFingerprints {
        let command = try aofCommand(of: copy, upTo: end)
        guard permission.startsServers else { throw ComparisonNeed.temporaryServer(copy.node) }
        progress(Language.current.localized("loading the AOF of \(copy.node) in a temporary server"))
        return try await keys(of: copy.node, opening: command)
    }

    /// The call that has a temporary server load the AOF as the real server would.
    private func aofCommand(of copy: DataCopy, upTo end: AOFCommands.Position?) throws(ComparisonError) -> ShellCommand
    {
        guard let files = DataFileSet(aofIn: copy.files) else { throw .filesNotFound }
        // The temporary server would count against the memory limit of the real one.
        guard hosts.allContainers.isEmpty else { throw .inContainer }
        let hasNoFile = examination.sample.nodes.first { $0.name == copy.node }?.info?["config_file"] == ""
        guard let lines = hosts.config(of: copy.node)?.linesForLoading ?? (hasNoFile ? Secret("") : nil),
            let user = hosts.user(of: copy.node)
        else { throw .unknownStart }
        let parts = files.parts.enumerated().map { index, part -> (path: String, bytes: Int?) in
            guard let end, index >= end.file else { return (part.path, nil) }
            return (part.path, index == end.file ? end.offset : 0)
        }
        return ShellCommand.openAOF(
            [files.manifest].compactMap { $0.map { ($0.path, nil) } } + parts,
            bytes: files.parts.reduce(0) { $0.plus($1.bytes ?? 0) },
            config: files.config + ShellCommand.failOnErrorsLine,
            with: hosts.executable(of: copy.node) ?? SavedBackup.defaultExecutable,
            like: (user, lines)
        )
    }

    private func keys(of node: NodeName, opening command: ShellCommand) async throws -> KeyFingerprints {
        let file = try await RDBFile(opening: command, in: connections.shell(at: node)) { bytes in
            progress(Language.current.localized("copying the data of \(node): \(Formatter.bytes(Int64(bytes)))"))
        }
        defer { file.remove() }
        var keys = KeyFingerprints()
        let keysPerUpdate = 1000
        var reader = try RDBReader(isForRestore: true, source: DumpFile(file.path).read)
        while let key = try reader.nextWithValue() {
            try keys.add(key)
            guard keys.count.isMultiple(of: keysPerUpdate) else { continue }
            progress(Language.current.localized("reading \(node): \(keys.count, "key")"))
        }
        keys.add(libraries: reader.libraries)
        return keys
    }
}

extension Examination {
    /// Why a start of the server might not load all its writes; all causes if the facts can't be read.
    fileprivate func startLosses(of node: NodeName) -> Set<StartLoss> {
        let sql = "SELECT cause FROM lossy_start WHERE node = ?"
        let causes = try? store.read { try String.fetchAll($0, sql: sql, arguments: [node]) }
        return causes.map { Set($0.compactMap(StartLoss.init)) } ?? [.transactions, .preload]
    }
}
