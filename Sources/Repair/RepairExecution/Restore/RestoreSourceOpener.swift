import ClusterModel
import Foundation
import Keyspace
import Localization
import Platform
import SavedData

/// Finds the one dataset at a location, and reads each of its files once, so that no fault shows after a write.
package struct RestoreSourceOpener: Sendable {
    let selection: KeySelection
    let converter: DatasetConverter

    var language: Language { .current }

    package init(selection: KeySelection, converter: DatasetConverter) {
        self.selection = selection
        self.converter = converter
    }

    /// - Parameter location: an RDB file, an AOF, a ``BackupFile``, a directory with any of them, or `NODE=DIRECTORY`
    ///   for the backup of a repair on the host of a node.
    /// - Throws: `JournalError`, ``DatasetChoice`` and `CancellationError`.
    package func open(_ location: String) async throws -> RestoreSource {
        var source = RestoreSource(at: location, selection: selection)
        do {
            if let file = try await converter.copy(fromHostIn: location) {
                try await addDump(file.path, in: file.directory, named: location, to: &source)
            } else if let directory = SavedDirectory.path(for: location) {
                try await add(try SavedDirectory(directory), to: &source)
            } else if FileTree().isFile(location) {
                try await addFile(location, to: &source)
            } else {
                // A pipe can be read only once.
                guard let pipe = FileHandle(forReadingAtPath: location) else {
                    throw FileError.system(location, code: errno)
                }
                let scratch = try ScratchDirectory(inMemory: false)
                try await addFile(try scratch.write([], then: pipe, as: "input"), in: scratch, to: &source)
            }
        } catch let error as FileError {
            throw JournalError(language.addingFullStop(to: error.description))
        } catch let error as UnreadableInputError {
            throw JournalError(language.localized("\(location) can't be read: \(error)."))
        }
        return source
    }

    /// Recognizes a file by its contents.
    func addFile(_ path: String, in scratch: ScratchDirectory? = nil, to source: inout RestoreSource) async throws {
        let name = scratch == nil ? path : source.location
        if path.hasSuffix(SavedAOF.manifestSuffix) {
            return try await add(SavedAOF(path: path), named: name, to: &source)
        }
        let baseWarning = language.localized("\(name) is the base file of an AOF, and lacks the later writes.")
        let head = try FileTree().read(path, part: .start(RDBHeader.length))
        if RDBHeader(head) != nil || head.starts(with: RDBHeader.compressionEnvelope.magic) {
            let check = try await addDump(path, in: scratch, named: name, to: &source).check
            guard check.header?.isAOFBase == true, path.hasSuffix(".rdb"), !check.hasCommands else { return }
            source.warnings.append(baseWarning)
            return
        }
        var part = RestoreSource.Part(path: path, isRDB: false)
        part.scratchDirectory = scratch
        let isAOF = SavedAOF.beginsWithCommands(head) || path.hasSuffix(".aof") && !BackupFile.hasStartMark(head)
        let file: BackupFile
        do {
            file = try BackupFile(path: path)
        } catch  where isAOF {
            if path.hasSuffix(".base.aof") { source.warnings.append(baseWarning) }
            if path.hasSuffix(".incr.aof") {
                source.addGap(language.localized("\(name) is only one part of an AOF, and lacks the earlier writes."))
            }
            return try await add(SavedAOF(path: path), named: name, to: &source)
        }
        source.parts.append(part)
        source.origin = file.origin?.cluster
        source.libraries = file.libraries
        guard file.origin == nil else { return }
        source.warnings.append(
            language.localized(
                "\(name) may be truncated. This can't be checked, because backups from rcdoctor 1.0.0 have no end marker."
            )
        )
    }

    private func add(_ aof: SavedAOF, named name: String, to source: inout RestoreSource) async throws {
        if let problem = aof.problem { throw JournalError(language.localized("\(name) can't be read: \(problem).")) }
        let disk = FileTree()
        let filled = try aof.parts.filter { try disk.status($0).size > 0 || $0.hasSuffix(".rdb") }
        guard let last = filled.last else { return }
        // A server takes an empty base file for a dataset without keys.
        if let base = filled.first, try disk.status(base).size == 0 {
            throw JournalError(language.localized("\(base) is empty."))
        }
        if aof.hasManifest, filled.count == 1, last.hasSuffix(".rdb") {
            try await addDump(last, named: last, to: &source)
            return
        }
        let (file, losses) = try await converter.convert(aof, named: name)
        try await addDump(file.path, in: file.directory, named: name, to: &source)
        // A repair has copied its backup whole, so only a crash can have cut a command, which was not acknowledged.
        let isFromRepair = FilePath.parts(last).contains { $0.hasPrefix(SavedDirectory.repairPrefix) }
        if losses.contains(.truncatedEnd), !isFromRepair {
            source.addGap(language.localized("\(name) ends within a command, so later writes may be missing."))
        }
        if losses.contains(.rejectedCommands) {
            source.addGap(
                language.localized("The server has rejected some commands of \(name), so writes may be missing.")
            )
        }
    }

    /// An RDB file that was read to its end.
    struct CheckedDump {
        var part: RestoreSource.Part
        let check: RDBCheck
        /// The slots of `part` in which the file has keys, and the others.
        var occupiedSlots = SlotSet()
        var straySlots = SlotSet()
        var strayKeys = 0

        init(_ path: String, slots: SlotSet = .all, computesDigest: Bool = false) throws {
            part = RestoreSource.Part(path: path, isRDB: true)
            part.slots = slots
            var keysBySlot = [Int](repeating: 0, count: HashSlot.count)
            check = try RDBCheck(path: path, computesDigest: computesDigest, isForRestore: true) {
                keysBySlot[HashSlot.of(key: $0)] += 1
            }
            let occupied = SlotSet(slots: keysBySlot.indices.filter { keysBySlot[$0] > 0 })
            occupiedSlots = occupied.intersection(slots)
            straySlots = occupied.subtracting(slots)
            strayKeys = straySlots.reduce(0) { $0 + keysBySlot[$1] }
        }
    }

    /// - Returns: the check of this file, and the slots in which its dataset has keys.
    @discardableResult
    func addDump(
        _ path: String,
        in scratch: ScratchDirectory? = nil,
        named name: String,
        to source: inout RestoreSource
    )
        async throws -> (check: RDBCheck, slots: SlotSet)
    {
        var dump = try CheckedDump(path)
        dump.part.scratchDirectory = scratch
        guard dump.check.hasCommands else {
            try add(dump, named: name, to: &source)
            return (dump.check, dump.occupiedSlots)
        }
        var loaded = RestoreSource(at: name, selection: selection)
        try await add(SavedAOF(path: path), named: name, to: &loaded)
        source.add(loaded)
        return (dump.check, .all)
    }

    func add(_ dump: CheckedDump, named name: String, to source: inout RestoreSource) throws {
        if let error = dump.check.error {
            throw JournalError(
                error.isUnknownFormat
                    ? language.localized(
                        """
                        \(name) has a format that this rcdoctor does not know, so it is not verified. Update rcdoctor, \
                        or start a server of the version that wrote it with a copy of the file.
                        """
                    ) : language.localized("\(name) can't be read: \(error). Check the file with redis-check-rdb.")
            )
        }
        guard !dump.check.hasMoreData else {
            throw JournalError(language.localized("\(name) has other data after its end, such as a second RDB file."))
        }
        if !dump.check.hasChecksum, dump.check.sha256 == nil {
            // A server does not look inside a payload with a valid checksum, and may crash when it reads the key.
            var reader = try RDBReader(isForRestore: true, source: DumpFile(dump.part.path).read)
            while let key = try reader.nextWithValue() {
                guard !DumpPayload.isWellFormed(key.payload) else { continue }
                throw JournalError(
                    language.localized("\(name) has a damaged value. Check the file with redis-check-rdb.")
                )
            }
            source.warnings.append(
                language.localized("\(name) has no checksum, so damage inside a value would go unnoticed.")
            )
        }
        if dump.strayKeys > 0 {
            source.warnings.append(
                language.localized(
                    """
                    Leaving out \(dump.strayKeys, "key") in slots that the master of \(name) did not own. To restore \
                    such keys, specify that file.
                    """
                )
            )
        }
        if selection.isEverything, !dump.check.moduleData.isEmpty {
            source.addGap(
                language.localized(
                    """
                    \(name) has module data that belongs to no key (\(language.list(dump.check.moduleData))), such as \
                    the definitions of indexes. It can't be restored to a running server, so create it again.
                    """
                )
            )
        }
        source.parts.append(dump.part)
        source.libraries = (source.libraries + dump.check.libraries).withoutDuplicates
    }
}
