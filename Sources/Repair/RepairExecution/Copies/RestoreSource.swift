import ClusterModel
import Keyspace
import Localization
import Platform
package import RepairPlanning

/// The keys and functions that `fix --restore` reads: a ``BackupFile``, or RDB files.
package struct RestoreSource: Sendable {
    /// An RDB file, with the slots whose keys belong to the backup.
    struct Part: Sendable {
        let path: String
        var slots = SlotSet.all
        /// Those of `slots` in which other files may have keys too.
        var sharedSlots = SlotSet()
        /// How many keys a manifest lists for the file.
        var expectedKeys: Int?
    }

    private enum Contents {
        case commands(BackupFile)
        case snapshots([Part])
    }

    /// As the operator has written it.
    let location: String
    /// The cluster that the keys came from, if that is known.
    package private(set) var origin: ClusterIdentity?
    /// The code of each function library.
    private(set) var libraries: [[UInt8]] = []
    /// What the operator should know about keys that the restore can't include.
    package var warnings: [String] = []
    /// Whether the manifest says that keys may be missing.
    package var hasGaps = false
    /// The directory of a temporary file, which is removed with the last copy of this value.
    var scratchDirectory: ScratchDirectory?
    private let contents: Contents

    init(_ file: BackupFile) {
        location = file.path
        origin = file.origin?.cluster
        libraries = file.libraries
        contents = .commands(file)
        guard file.origin == nil else { return }
        warnings.append(
            Language.current.localized(
                "\(location) may be truncated. This can't be checked, because backups from rcdoctor 1.0.0 have no end marker."
            )
        )
    }

    /// Reads each file once, so that a damaged one stops the restore before its first write.
    ///
    /// - Throws: `JournalError` and `CancellationError`.
    init(_ parts: [Part], at location: String, origin: ClusterIdentity? = nil) throws {
        self.location = location
        self.origin = origin
        contents = .snapshots(parts)
        var restoredSlots = SlotSet()
        for part in parts {
            let slots = try check(part).subtracting(part.sharedSlots)
            guard restoredSlots.intersection(slots).isEmpty else {
                throw JournalError(
                    Language.current.localized(
                        """
                        several files in \(location) have keys of the same slots, so they are not the shards of one \
                        dataset. Specify the files to restore, each with its own --restore.
                        """
                    )
                )
            }
            restoredSlots.formUnion(slots)
        }
    }

    /// Collects the libraries of a file, and returns the slots in which it has keys to restore.
    private mutating func check(_ part: Part) throws -> SlotSet {
        let language = Language.current
        let name = scratchName(for: part)
        var slots = SlotSet()
        var (keys, strayKeys) = (0, 0)
        let reader: RDBKeyReader
        do {
            reader = try RDBKeyReader(path: part.path)
            while let key = try reader.next() {
                keys += 1
                let slot = HashSlot.of(key: key.name)
                if part.slots.contains(slot) { slots.insert(slot) } else { strayKeys += 1 }
            }
        } catch let error as RDBError {
            throw JournalError(
                language.localized(
                    "\(name) can't be read at byte \(error.offset). Check the file with redis-check-rdb."
                )
            )
        } catch let error as FileError {
            throw JournalError(language.localized("\(name) can't be read: \(error)."))
        }
        if let expected = part.expectedKeys, expected != keys {
            throw JournalError(
                language.localized("\(name) has \(keys, "key"), but its manifest lists \(expected.grouped).")
            )
        }
        if reader.hasMoreData() {
            throw JournalError(
                language.localized(
                    """
                    \(name) has more data after its RDB part, as an AOF does. Load a copy into a server, and back up \
                    that server.
                    """
                )
            )
        }
        if reader.header.isAOFBase {
            warnings.append(language.localized("\(name) is the base file of an AOF, and lacks the later writes."))
        }
        if strayKeys > 0 {
            warnings.append(
                language.localized(
                    """
                    Leaving out \(strayKeys, "key") in slots that the master of \(name) did not own. To restore such \
                    keys, specify that file.
                    """
                )
            )
        }
        libraries = (libraries + reader.libraries).withoutDuplicates
        return slots
    }

    /// A temporary copy is called by the location of its original.
    private func scratchName(for part: Part) -> String { part.path.hasPrefix(location) ? part.path : location }

    /// Reads the keys in order, in bounded memory.
    struct Reader {
        private static let batchKeys = 1000

        private var commands: BackupFile.Reader?
        private var parts: ArraySlice<Part> = []
        private var snapshot: RDBKeyReader?

        init(_ source: RestoreSource) throws {
            switch source.contents {
            case .commands(let file): commands = try BackupFile.Reader(path: file.path)
            case .snapshots(let all): parts = all[...]
            }
        }

        /// The next keys, up to a thousand or a megabyte; empty at the end.
        mutating func nextKeys() throws -> [BackupFile.Key] {
            var keys: [BackupFile.Key] = []
            var bytes = 0
            while keys.count < Self.batchKeys, bytes < BackupFile.batchBytes, let key = try nextKey() {
                keys.append(key)
                bytes += key.payload.count
            }
            return keys
        }

        private mutating func nextKey() throws -> BackupFile.Key? {
            while let entry = try commands?.next() {
                if case .key(let key) = entry { return key }
            }
            while let part = parts.first {
                let reader = try snapshot ?? RDBKeyReader(path: part.path)
                snapshot = reader
                while let key = try reader.next() {
                    if part.slots.contains(HashSlot.of(key: key.name)) { return key }
                }
                snapshot = nil
                parts.removeFirst()
            }
            return nil
        }
    }
}
