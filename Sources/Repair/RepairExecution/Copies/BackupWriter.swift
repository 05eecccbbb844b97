package import ClusterModel
import Foundation
package import Gate
import Platform
import RESP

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
struct BackupWriter {
    let connections: RepairConnections
    let origin: BackupFile.Origin
    /// Renewed while the keys are read.
    var pause: WritePause?

    private var node: NodeName { origin.node }

    /// - Parameter estimate: the size of the data in memory, in bytes, which serves as an upper bound for the file.
    func save(to path: String, estimate: Int) async throws(RepairError) -> SavedBackup {
        let directory = URL(fileURLWithPath: path).deletingLastPathComponent()
        do { try StateDirectory.create(directory) } catch { throw .backup(.directoryNotCreated(error)) }
        if let shortage = DiskShortage(for: estimate, in: directory.path) {
            throw .backup(.diskFull(directory: directory.path, neededBytes: estimate, freeBytes: shortage.free))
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
        func write(_ commands: [RESPCommand]) throws { try file.write(contentsOf: RESPEncoder.encode(commands)) }
        var encoder = BackupFile.KeyEncoder()
        try write([try BackupFile.start(origin)])
        try await KeyDumper(connections: connections, node: node, pause: pause).read { libraries in
            try write(libraries.map(BackupFile.load(library:)))
        } keys: { keys in
            try write(keys.flatMap { encoder.commands(for: $0) })
        }
        try write([BackupFile.end(keys: encoder.count)])
        return encoder.count
    }
}
