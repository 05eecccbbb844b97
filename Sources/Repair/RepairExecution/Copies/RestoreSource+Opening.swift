import ClusterModel
import Foundation
import HostAccess
import Keyspace
import Localization
package import Nodes
import Platform
import RepairPlanning

extension RestoreSource {
    /// Opens the backup at a location.
    ///
    /// - Parameters:
    ///   - location: an RDB file, a ``BackupFile``, a directory with a manifest or with RDB files, a directory with the
    ///     saved data files of a node, or `NODE=DIRECTORY` for such a directory on the host of a node.
    ///   - executable: the server that converts a saved AOF to an RDB file.
    /// - Throws: `JournalError` if the backup can't be read, and `CancellationError`.
    package static func open(_ location: String, executable: String?, access: ClusterAccess) async throws
        -> RestoreSource
    {
        if let files = try SavedDataFiles(location: location, access: access) {
            return try await copy(files, from: location, executable: executable)
        }
        let isManifest = FilePath.name(of: location) == BackupManifest.name
        let parent = isManifest ? (location.contains("/") ? FilePath.directory(of: location) : ".") : location
        if let names = try? FileManager.default.contentsOfDirectory(atPath: parent) {
            return try directory(parent, with: names.sorted())
        }
        let head: Data?
        do {
            head = try FileHandle(forReadingFrom: URL(fileURLWithPath: location)).read(upToCount: RDBHeader.length)
        } catch {
            throw JournalError(Language.current.localized("\(location) can't be read: \(SystemReason.of(error))."))
        }
        let isRDB = RDBHeader(Array(head ?? Data())) != nil
        return isRDB ? try RestoreSource([Part(path: location)], at: location) : Self(try BackupFile(path: location))
    }

    private static func directory(_ location: String, with names: [String]) throws -> RestoreSource {
        let language = Language.current
        let prefix = location.hasSuffix("/") ? location : location + "/"
        if names.contains(BackupManifest.name) {
            let manifest = try BackupManifest.read(in: location)
            // The keys of a slot that was migrating, or whose owner was not saved, may be on any master.
            let unowned = manifest.shards.reduce(SlotSet.all) { $0.subtracting($1.slots) }
            let shared = unowned.union(manifest.unsettledSlots ?? SlotSet())
            let parts = manifest.shards.map {
                Part(path: prefix + $0.file, slots: $0.slots.union(shared), sharedSlots: shared, expectedKeys: $0.keys)
            }
            var source = try RestoreSource(parts, at: location, origin: manifest.cluster)
            source.hasGaps = !manifest.gaps.isEmpty
            if source.hasGaps {
                source.warnings.append(
                    language.sentences([language.localized("The backup is INCOMPLETE.")] + manifest.gaps)
                )
            }
            return source
        }
        if names.contains(where: { $0.hasSuffix(BackupDirectory.unfinishedSuffix) }) {
            throw JournalError(language.localized("the backup in \(location) is still running, or was interrupted."))
        }
        let files = names.filter { $0.hasSuffix(".rdb") && !$0.hasPrefix("temp-") }
        guard !files.isEmpty else {
            throw JournalError(language.localized("\(location) contains neither a manifest.json nor an RDB file."))
        }
        var source = try RestoreSource(files.map { Part(path: prefix + $0) }, at: location)
        if names.contains(where: { $0 == "appendonlydir" || $0.hasSuffix(".aof") }) {
            source.warnings.append(language.localized("The AOF in \(location) is not read, and may have later writes."))
        }
        return source
    }

    private static func copy(_ files: SavedDataFiles, from location: String, executable: String?) async throws
        -> RestoreSource
    {
        do {
            let server = executable ?? SavedBackup.defaultExecutable
            let rdb = try await RDBFile(opening: .openRDB(in: files.directory, with: server), in: files.shell)
            var source = try RestoreSource([Part(path: rdb.path)], at: location)
            source.scratchDirectory = rdb.directory
            return source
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
