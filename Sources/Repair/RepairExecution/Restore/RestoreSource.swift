package import ClusterModel
import Foundation
import Keyspace
import Platform
import SavedData

/// The keys and functions that `fix --restore` reads; ``RestoreSourceOpener`` has checked its files.
package struct RestoreSource: Sendable {
    /// An RDB file or a ``BackupFile``, with the slots whose keys belong to the backup.
    struct Part: Sendable {
        let path: String
        let isRDB: Bool
        var slots = SlotSet.all
        /// The directory of a temporary file, which is removed with the last copy of this value.
        var scratchDirectory: ScratchDirectory?
        fileprivate let stamp: FileStamp

        /// Must precede the check of the file.
        init(path: String, isRDB: Bool) {
            self.path = path
            self.isRDB = isRDB
            stamp = FileStamp { stat(path, &$0) }
        }
    }

    /// As the operator has written it.
    package let location: String
    let selection: KeySelection
    var parts: [Part] = []
    /// The cluster that the keys came from, if that is known.
    package internal(set) var origin: ClusterIdentity?
    /// The code of each function library.
    var libraries: [[UInt8]] = []
    /// What the operator should know about the dataset.
    package internal(set) var warnings: [String] = []
    /// Whether the restore is known to lack some data of the original server.
    package private(set) var hasGaps = false

    init(at location: String, selection: KeySelection) {
        self.location = location
        self.selection = selection
    }

    mutating func addGap(_ sentence: String) {
        warnings.append(sentence)
        hasGaps = true
    }

    mutating func add(_ other: RestoreSource) {
        parts += other.parts
        libraries = (libraries + other.libraries).withoutDuplicates
        warnings += other.warnings
        hasGaps = hasGaps || other.hasGaps
        origin = origin ?? other.origin
    }

    /// Reads the selected keys in order, in bounded memory.
    struct Reader {
        private static let batchKeys = 2000

        private let source: RestoreSource
        private var parts: ArraySlice<Part>
        private var current: PartReader?

        init(_ source: RestoreSource) {
            self.source = source
            parts = source.parts[...]
        }

        /// The next keys with their slots, up to a megabyte unless a key is larger; empty at the end.
        ///
        /// - Throws: `RepairError` if the task is cancelled, or if a file has changed since it was checked.
        mutating func nextKeys() throws(RepairError) -> [(key: DumpedKey, slot: Int)] {
            var keys: [(key: DumpedKey, slot: Int)] = []
            var bytes = 0
            while keys.isEmpty, let part = parts.first {
                var isIntact = false
                do {
                    let reader = try current ?? PartReader(part)
                    current = reader
                    while keys.count < Self.batchKeys, bytes < BackupFile.batchBytes {
                        guard let key = try reader.next() else {
                            current = nil
                            parts.removeFirst()
                            break
                        }
                        let slot = HashSlot.of(key: key.name)
                        guard part.slots.contains(slot), source.selection.contains(key.name, inSlot: slot) else {
                            continue
                        }
                        keys.append((key, slot))
                        bytes += key.payload.count
                    }
                    isIntact = part.stamp == FileStamp { fstat(reader.descriptor, &$0) }
                } catch {
                    // The same bytes were readable before.
                }
                if Task.isCancelled { throw .interrupted }
                guard isIntact else { throw .backup(.fileChanged(path: part.path)) }
            }
            return keys
        }
    }
}

/// What shows whether a file has been replaced or written to.
private struct FileStamp: Sendable, Equatable {
    private let values: [Int]

    init(query: (inout stat) -> Int32) {
        var status = stat()
        _ = query(&status)
        values = [
            Int(truncatingIfNeeded: status.st_ino), status.st_size, status.st_mtim.tv_sec, status.st_mtim.tv_nsec,
        ]
    }
}

private final class PartReader {
    let descriptor: Int32
    private var snapshot: RDBReader?
    private var commands: BackupFile.Reader?

    init(_ part: RestoreSource.Part) throws {
        if part.isRDB {
            let file = DumpFile(part.path)
            descriptor = file.descriptor
            snapshot = try RDBReader(isForRestore: true, source: file.read)
        } else {
            let reader = try BackupFile.Reader(path: part.path)
            descriptor = reader.file.fileDescriptor
            commands = reader
        }
    }

    func next() throws -> DumpedKey? {
        while let entry = try commands?.next() {
            if case .key(let key) = entry { return key }
        }
        return try snapshot?.nextWithValue()
    }
}
