import ClusterModel
import Derivations
import Facts
import HostAccess
import Hosts
import Keyspace
import Localization
import RepairPlanning
import Rules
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
    private let hosts: HostSample
    private let progress: DatasetComparer.Progress
    private var fingerprints: [NodeName: KeyFingerprints] = [:]

    init(connections: RepairConnections, hosts: HostSample, progress: @escaping DatasetComparer.Progress) {
        self.connections = connections
        self.hosts = hosts
        self.progress = progress
    }

    // MARK: - Commands

    /// Nil unless the dataset has a readable AOF that records its history.
    func log(of copy: DataCopy) async -> Log? {
        guard copy.place == .aof || copy.process?.writesAOF == true, hosts.canAccessHost(of: copy.node),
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
            let reader = KeyDumper(connections: connections, node: copy.node, outlastsOutage: false)
            var libraries: [[UInt8]] = []
            try await reader.read {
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
    func keys(inAOFOf copy: DataCopy, upTo end: AOFCommands.Position?) async throws -> KeyFingerprints {
        guard let files = DataFileSet(aofIn: copy.files) else { throw ComparisonError.filesNotFound }
        // The temporary server would count against the memory limit of the real one.
        guard hosts.allContainers.isEmpty else { throw ComparisonError.inContainer }
        let parts = files.parts.enumerated().map { index, part -> (path: String, bytes: Int?) in
            guard let end, index >= end.file else { return (part.path, nil) }
            return (part.path, index == end.file ? end.offset : 0)
        }
        let command = ShellCommand.openAOF(
            [files.manifest].compactMap { $0.map { ($0.path, nil) } } + parts,
            bytes: files.parts.reduce(0) { $0.plus($1.bytes ?? 0) },
            config: files.config,
            with: hosts.executable(of: copy.node) ?? SavedBackup.defaultExecutable
        )
        progress(Language.current.localized("loading the AOF of \(copy.node) in a temporary server"))
        return try await keys(of: copy.node, opening: command)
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
