package import ClusterModel
import Derivations
import Foundation
import Localization
import Nodes
import Platform
import RESP
package import RepairPlanning
import Rules

/// A backup that was saved before a step could overwrite the data.
package struct SavedBackup: Sendable, Codable {
    /// The server that loads an AOF if its binary is unknown.
    package static let defaultExecutable = "redis-server"

    package let node: NodeName
    /// A file on this host or, for a stopped node, a directory on the node's host.
    package let path: String
    package let bytes: Int
    /// The number of keys; nil for the data files of a stopped node.
    package let keys: Int?
    /// The server binary that can load the AOF; nil for a backup that needs no server.
    package let executable: String?
    /// Whether `path` is on another host than rcdoctor.
    package var isRemote = false
    package var loss = WriteLoss.unknown
    /// The slots that the node had migrated, if the backup was made for their keys alone.
    package var slots: SlotSet?

    /// The value for `--restore`.
    package var location: String { isRemote ? "\(node)=\(path)" : path }

    /// The other options that `--restore` needs, quoted for a shell.
    package var restoreOptions: [String] { Self.restoreOptions(executable: executable, slots: slots) }

    /// The options `--server` and `--slots`, quoted for a shell.
    package static func restoreOptions(executable: String?, slots: SlotSet?) -> [String] {
        (executable.map { ["--server", ShellWord.quoted($0)] } ?? []) + (slots.map { ["--slots", "\($0)"] } ?? [])
    }
}

/// Saves the keys and functions of a running node as a ``BackupFile``.
///
/// A replica without a link refuses SYNC, and BGSAVE writes the very file that a full sync replaces; so the keys are
/// read with SCAN and DUMP.
struct BackupWriter {
    private static let scanCount = 100
    /// Bytes to leave free for the journal and other users of the disk.
    private static let reservedBytes = 64 << 20

    let connections: RepairConnections
    let origin: BackupFile.Origin
    /// Renewed while the keys are read.
    var pause: WritePause?

    private var node: NodeName { origin.node }

    /// - Parameter estimate: the size of the data in memory, in bytes, which serves as an upper bound for the file.
    func save(to path: String, estimate: Int) async throws(RepairError) -> SavedBackup {
        let directory = URL(fileURLWithPath: path).deletingLastPathComponent()
        do { try StateDirectory.create(directory) } catch { throw .backup(.directoryNotCreated(error)) }
        var disk = statvfs()
        if statvfs(directory.path, &disk) == 0, case let free = Int(disk.f_bavail).times(Int(disk.f_frsize)),
            free < estimate.plus(Self.reservedBytes)
        {
            throw .backup(.diskFull(directory: directory.path, neededBytes: estimate, freeBytes: free))
        }
        let file: FileHandle
        do {
            file = FileHandle(fileDescriptor: try SafeFile.create(path), closeOnDealloc: true)
        } catch {
            throw .backup(.fileNotCreated(path: path, error: error))
        }
        do {
            let keys = try await write(to: file)
            try file.synchronize()
            return SavedBackup(node: node, path: path, bytes: Int(try file.offset()), keys: keys, executable: nil)
        } catch {
            unlink(path)
            throw error as? RepairError ?? .backup(.fileNotWritten(path: path, error: error))
        }
    }

    private func write(to file: FileHandle) async throws -> Int {
        let clusterInfo = try await connections.send(RESPCommand("CLUSTER", "INFO"), to: node, lane: .backup)
        let isInCluster = clusterInfo.error == nil
        let (before, after) = try await readAccessCommands(isInCluster: isInCluster)
        // A node serves the keys of a slot that it imports only after ASKING.
        let asking = isInCluster ? [RESPCommand("ASKING")] : []
        var count = 0
        try file.write(contentsOf: RESPEncoder.encode([try BackupFile.start(origin)]))
        let list = RESPCommand("FUNCTION", "LIST", "WITHCODE")
        let libraries = try await connections.sendAll(before + [list] + after, to: node, lane: .backup)[before.count]
        // Servers before 7.0 have no functions.
        if let error = libraries.error, error.kind != .unknownCommand {
            throw RepairError.backup(.unreadableFunctions(node, errorCode: error.code))
        }
        let codes = (libraries.array ?? []).compactMap { $0["library_code"]?.bytes }
        try file.write(contentsOf: RESPEncoder.encode(codes.map { RESPCommand("FUNCTION", "LOAD", .bytes($0)) }))
        for database in try await connections.databases(of: node, lane: .backup) {
            try file.write(contentsOf: RESPEncoder.encode([RESPCommand("SELECT", .number(database))]))
            // Settings are changed and restored in one write, so that they are restored even if rcdoctor is killed.
            func ask(_ commands: [RESPCommand]) async throws(RepairError) -> [RESPValue] {
                try await pause?.renew()
                let all = try await connections.sendAll(
                    before + commands.flatMap { asking + [$0] } + after,
                    to: node,
                    lane: .backup,
                    database: database,
                    within: .seconds(120)
                )
                let replies = commands.indices.map { all[before.count + $0 * (asking.count + 1) + asking.count] }
                // ASK means that the key has expired or was migrated since the SCAN.
                guard let error = replies.compactMap(\.error).first(where: { $0.kind != .ask }) else { return replies }
                if case .moved = error.kind { throw .backup(.keysInForeignSlot(node)) }
                throw .backup(.unreadableKeys(node, errorCode: error.code))
            }
            if isInCluster, !HiddenKeys.areExpected(clusterInfo: clusterInfo) {
                // A replica of Redis 8.8 leaves the slots that its master imports out of SCAN and DBSIZE, but not INFO.
                let size = RESPCommand("DBSIZE")
                let replies = try await ask([size, RESPCommand("INFO", "keyspace"), size])
                let held = InfoText(replies[1].string ?? "").databases[database] ?? 0
                if let visible = replies.compactMap(\.integer).max(), visible < held {
                    throw RepairError.backup(.keysInForeignSlot(node))
                }
            }
            var cursor = "0"
            repeat {
                if Task.isCancelled { throw RepairError.interrupted }
                let page = try await ask([RESPCommand("SCAN", .text(cursor), "COUNT", .number(Self.scanCount))])[0]
                    .array
                guard let page, page.count == 2, let next = page[0].string,
                    let keys = page[1].array?.compactMap(\.bytes)
                else { throw RepairError.backup(.keysNotListed(node)) }
                cursor = next
                // Big keys are dumped one at a time, because the size of a batch's replies is limited.
                let sizes = try await ask(keys.map { RESPCommand("MEMORY", "USAGE", .bytes($0)) })
                for part in KeyBatch.split(keys, sizes: sizes.map { $0.integer.map(Int.init) }) {
                    let queries = part.keys.flatMap {
                        [RESPCommand("PTTL", .bytes($0)), RESPCommand("DUMP", .bytes($0))]
                    }
                    let commands = Self.commands(part.keys, replies: try await ask(queries))
                    try file.write(contentsOf: RESPEncoder.encode(commands))
                    count += commands.count
                }
            } while cursor != "0"
        }
        try file.write(contentsOf: RESPEncoder.encode([BackupFile.end(keys: count)]))
        return count
    }

    private static func commands(_ keys: [[UInt8]], replies: [RESPValue]) -> [RESPCommand] {
        let now = Int(Date.now.timeIntervalSince1970 * 1000)
        return keys.enumerated().compactMap { index, key in
            guard let left = replies[2 * index].integer, left != -2, let value = replies[2 * index + 1].bytes else {
                return nil
            }
            return RESPCommand(
                "RESTORE",
                .bytes(key),
                .number(left < 0 ? 0 : now.plus(Int(left))),
                .bytes(value),
                "ABSTTL"
            )
        }
    }

    /// Commands that make a node serve reads while its link or its cluster is down, and commands that revert them.
    private func readAccessCommands(isInCluster: Bool) async throws(RepairError) -> (
        before: [RESPCommand], after: [RESPCommand]
    ) {
        var before: [RESPCommand] = []
        var after: [RESPCommand] = []
        var settings = ["replica-serve-stale-data"]
        if isInCluster {
            before.append(RESPCommand("READONLY"))
            settings.append("cluster-allow-reads-when-down")
            var hidden = 0
            do {
                hidden = try await connections.hiddenKeyCount(at: node, lane: .backup)
            } catch {
                Warnings.report("the backup of \(node) may lack keys in slots that the node does not own", error: error)
            }
            if hidden > 0 {
                throw .backup(.hiddenKeys(node, count: hidden))
            }
        }
        for name in settings {
            let reply = try await connections.send(RESPCommand("CONFIG", "GET", .text(name)), to: node, lane: .backup)
            guard reply[name]?.string == "no" else { continue }
            before.append(RESPCommand("CONFIG", "SET", .text(name), "yes"))
            after.append(RESPCommand("CONFIG", "SET", .text(name), "no"))
        }
        return (before, after)
    }
}
