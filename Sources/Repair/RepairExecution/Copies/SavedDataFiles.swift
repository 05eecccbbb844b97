import ClusterModel
import Foundation
import HostAccess
import Keyspace
package import Nodes
import Platform
import RESP
import RepairPlanning

extension BackupFile {
    /// Opens the backup at a location.
    ///
    /// - Parameters:
    ///   - location: a file of keys, a directory with the data files of a node, or `NODE=DIRECTORY` for such a
    ///     directory on the host of a node.
    ///   - executable: the server that converts an AOF in such a directory to an RDB file.
    /// - Throws: `JournalError` if the backup can't be read, and `CancellationError`.
    package static func load(from location: String, executable: String?, access: ClusterAccess) async throws
        -> BackupFile
    {
        guard let files = try SavedDataFiles(location: location, access: access) else {
            return try BackupFile(path: location)
        }
        do {
            let scratch = try ScratchDirectory(inMemory: false)
            let rdb = scratch.path + "/dump.rdb"
            let keys = scratch.path + "/keys"
            try await files.downloadRDB(to: rdb, executable: executable ?? SavedBackup.defaultExecutable)
            try convertRDB(at: rdb, to: keys, source: location)
            unlink(rdb)
            var file = try BackupFile(path: keys)
            file.scratchDirectory = scratch
            return file
        } catch let error as RDBError {
            throw JournalError(
                "the RDB file in \(location) can't be read at byte \(error.offset). Check it with redis-check-rdb."
            )
        } catch let error as ShellError {
            throw JournalError("\(location) can't be read: \(error).")
        } catch let error as UnreadableInputError {
            throw JournalError("\(location) can't be read: \(error.reason).")
        } catch  where !(error is JournalError || error is CancellationError) {
            throw JournalError(
                "\(location) can't be copied to a temporary file: \(SystemReason.of(error)). Set TMPDIR to a "
                    + "directory with enough space."
            )
        }
    }

    /// Writes the keys and functions of an RDB file as a backup, with one key in memory at a time.
    private static func convertRDB(at path: String, to destination: String, source: String) throws {
        let stream = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
        let values = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
        let output = FileHandle(fileDescriptor: try SafeFile.create(destination), closeOnDealloc: true)
        var reader = try RDBReader { read(stream.fileDescriptor, $0.baseAddress, $0.count) }
        reader.keepsLibraries = true
        let origin = Origin(node: NodeName(source), cluster: ClusterIdentity(targets: [], members: []))
        var pending = RESPEncoder.encode([try start(origin)])
        var database = 0
        var count = 0
        while let record = try reader.next() {
            if record.database != database {
                database = record.database
                RESPEncoder.append(RESPCommand("SELECT", .number(database)), to: &pending)
            }
            try values.seek(toOffset: UInt64(reader.value.range.lowerBound))
            let key = Key(
                database: database,
                name: reader.name,
                expiry: record.expiry.map { max($0, 1) } ?? 0,
                payload: DumpPayload.make(
                    type: reader.value.type,
                    value: try values.read(upToCount: reader.value.range.count) ?? Data(),
                    version: reader.header.version
                )
            )
            RESPEncoder.append(key.restoreCommand(), to: &pending)
            count += 1
            if pending.count >= batchBytes {
                try Task.checkCancellation()
                try output.write(contentsOf: pending)
                pending = []
            }
        }
        let libraries = reader.libraries.map { RESPCommand("FUNCTION", "LOAD", .bytes($0)) }
        try output.write(contentsOf: pending + RESPEncoder.encode(libraries + [end(keys: count)]))
    }
}

/// A backup of data files: a directory on the host of a node, with an RDB file or an AOF.
///
/// A temporary server on that host converts an AOF, because it consists of commands, which must not run elsewhere.
private struct SavedDataFiles: Sendable {
    private static let sessionTimeout: Duration = .seconds(86_400)
    private static let idleTimeout: Duration = .seconds(600)

    private var shell = RepairShell()
    private var directory: String

    /// Nil if the location is not such a directory.
    init?(location: String, access: ClusterAccess) throws {
        directory = location
        if FileManager.default.fileExists(atPath: location + "/redis.conf") { return }
        guard let separator = location.firstRange(of: "=/"),
            let node = Endpoint(String(location[..<separator.lowerBound])),
            !FileManager.default.fileExists(atPath: location)
        else { return nil }
        guard let hosts = access.hosts else {
            throw JournalError("\(location) is on the host of \(node). Add --ssh or --via COMMAND.")
        }
        shell = RepairShell(access: hosts, node: node, routes: access.routes)
        directory = "/" + location[separator.upperBound...]
    }

    /// Copies the dataset to a local RDB file.
    func downloadRDB(to path: String, executable: String) async throws {
        let file = FileHandle(fileDescriptor: try SafeFile.create(path), closeOnDealloc: true)
        let transport = try shell.access.command(for: shell.node, routes: shell.routes)
        try await ShellSession.with(transport, within: Self.sessionTimeout, silence: Self.idleTimeout) { session in
            func output(of command: ShellCommand, functions: String = "") async throws -> [UInt8] {
                let reply = try await session.ask([command], functions: functions)[0]
                try Task.checkCancellation()
                guard reply.status == 0 else { throw ShellError(reply.lastLine) }
                return reply.bytes
            }
            _ = try await output(of: .openRDB(in: directory, with: executable), functions: ShellCommand.functions)
            while case let part = try await output(of: .readRDB), !part.isEmpty { try file.write(contentsOf: part) }
        }
    }
}
