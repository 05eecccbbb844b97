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
            let server = executable ?? SavedBackup.defaultExecutable
            let rdb = try await RDBFile(opening: .openRDB(in: files.directory, with: server), in: files.shell)
            let keys = rdb.directory.path + "/keys"
            try convert(rdb, to: keys, source: location)
            rdb.remove()
            var file = try BackupFile(path: keys)
            file.scratchDirectory = rdb.directory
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

    /// Writes the keys and functions of an RDB file as a backup.
    private static func convert(_ rdb: RDBFile, to destination: String, source: String) throws {
        let output = FileHandle(fileDescriptor: try SafeFile.create(destination), closeOnDealloc: true)
        let origin = Origin(node: NodeName(source), cluster: ClusterIdentity(targets: [], members: []))
        var pending = RESPEncoder.encode([try start(origin)])
        var encoder = KeyEncoder()
        let libraries = try rdb.readKeys { key in
            for command in encoder.commands(for: key) { RESPEncoder.append(command, to: &pending) }
            guard pending.count >= batchBytes else { return }
            try output.write(contentsOf: pending)
            pending = []
        }
        let ending = libraries.map(load(library:)) + [end(keys: encoder.count)]
        try output.write(contentsOf: pending + RESPEncoder.encode(ending))
    }
}

/// A backup of data files: a directory on the host of a node, with an RDB file or an AOF.
///
/// A temporary server on that host converts an AOF, because it consists of commands, which must not run elsewhere.
private struct SavedDataFiles: Sendable {
    private(set) var shell = RepairShell()
    private(set) var directory: String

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
}
