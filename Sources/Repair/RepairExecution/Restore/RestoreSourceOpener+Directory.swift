import ClusterModel
import Foundation
import Keyspace
import Localization
import Platform
import SavedData

/// A directory does not hold exactly one dataset, so the operator has to select its files.
package struct DatasetChoice: Error, CustomStringConvertible {
    package let description: String
    /// Each with a sentence that introduces it, and the values for `--restore`.
    package let alternatives: [(title: String, locations: [String])]
}

extension RestoreSourceOpener {
    func add(_ directory: SavedDirectory, to source: inout RestoreSource) async throws {
        if let listing = directory.listing { return try add(listing, otherwise: directory.dumps, to: &source) }
        let files = directory.aofs.map(\.path) + directory.dumps
        guard let first = files.first else {
            throw JournalError(language.localized("\(source.location) contains neither an RDB file nor an AOF."))
        }
        guard directory.rivals.isEmpty else { throw severalDatasets(files + directory.rivals, in: source) }
        if files.count == 1 { return try await addFile(first, to: &source) }
        if let aof = directory.aofs.first, let dump = directory.dumps.first, files.count == 2 {
            return try await addEither(aof, or: dump, to: &source)
        }
        guard directory.aofs.isEmpty else { throw severalDatasets(files, in: source) }
        var restoredSlots = SlotSet()
        var histories: Set<String> = []
        for path in files {
            let (check, slots) = try await addDump(path, named: path, to: &source)
            let isNewHistory = check.header?.position.map { histories.insert($0.id).inserted } ?? true
            guard isNewHistory, restoredSlots.intersection(slots).isEmpty, check.header?.isAOFBase != true else {
                throw severalDatasets(files, in: source)
            }
            restoredSlots.formUnion(slots)
        }
        let names = language.list(files.map(FilePath.name))
        source.warnings.append(language.localized("Using these files as the shards of one dataset: \(names)."))
        guard let range = Self.implausibleGap(in: restoredSlots), selection.overlaps(range) else { return }
        source.addGap(
            language.localized(
                "No file in \(source.location) has keys of the slots \(range), so a shard seems to be missing."
            )
        )
    }

    /// The longest range without keys, if hashing would leave such a range less than once in a billion times.
    private static func implausibleGap(in occupied: SlotSet) -> SlotSet? {
        guard let range = SlotSet.all.subtracting(occupied).ranges.max(by: { $0.count < $1.count }) else { return nil }
        let count = Double(occupied.count)
        let chance = (count + 1) * pow(1 - Double(range.count) / Double(HashSlot.count), count)
        return chance < 1e-9 ? SlotSet(range: range) : nil
    }

    private func severalDatasets(_ files: [String], in source: RestoreSource) -> DatasetChoice {
        DatasetChoice(
            description: language.localized("the files in \(source.location) are not the shards of one dataset."),
            alternatives: files.map { (language.localized("To restore \($0):"), [$0]) }
        )
    }

    // MARK: - A backup with a listing

    private func add(_ listing: BackupListing, otherwise files: [String], to source: inout RestoreSource) throws {
        var mismatches = listing.mismatches
        var dumps: [CheckedDump] = []
        var ownedSlots = SlotSet()
        for shard in listing.shards where !mismatches.contains(where: { $0.path == shard.path }) {
            let slots = shard.slots.union(listing.sharedSlots)
            guard selection.overlaps(slots) else { continue }
            let dump = try CheckedDump(shard.path, slots: slots, computesDigest: shard.hasDigest)
            let occupied = dump.occupiedSlots.union(dump.straySlots)
            if let mismatch = listing.mismatch(of: shard, in: dump.check, withKeysIn: occupied) {
                mismatches.append(mismatch)
                continue
            }
            // Outside a cluster, each master has all slots.
            guard ownedSlots.intersection(shard.slots).subtracting(listing.sharedSlots).isEmpty else {
                throw severalDatasets(listing.shards.map(\.path), in: source)
            }
            ownedSlots.formUnion(shard.slots)
            dumps.append(dump)
        }
        mismatches.removeAll { !selection.overlaps($0.slots) }
        guard mismatches.isEmpty else {
            let usable = listing.shards.isEmpty ? files : dumps.map(\.part.path)
            let lines = mismatches.map { "\n  \($0.path): \($0.text(in: language))" }.joined()
            throw DatasetChoice(
                description: language.localized("\(source.location) is incomplete or damaged.\(lines: lines)"),
                alternatives: usable.isEmpty ? [] : [(language.localized("To restore only these files:"), usable)]
            )
        }
        source.origin = listing.origin
        if !listing.gaps.isEmpty {
            source.addGap(language.sentences([language.localized("The backup is INCOMPLETE.")] + listing.gaps))
        }
        for dump in dumps { try add(dump, named: dump.part.path, to: &source) }
    }

    // MARK: - The data directory of a server

    /// Takes the dataset that has every key of the other one with the same value, unless it is known to be older.
    ///
    /// The times alone decide nothing: a server may have started without loading the older file.
    private func addEither(_ aof: SavedAOF, or dump: String, to source: inout RestoreSource) async throws {
        var alternatives = [(language.localized("To restore the RDB file:"), [dump])]
        if aof.isWhole {
            alternatives.insert(
                (language.localized("To restore the AOF, which a server with appendonly yes loads:"), [aof.path]),
                at: 0
            )
        }
        let both = language.localized("\(source.location) has an AOF and an RDB file.")
        var fromAOF = RestoreSource(at: aof.path, selection: selection)
        var fromDump = RestoreSource(at: dump, selection: selection)
        let savedAt: Int?
        let difference: KeyFingerprints.Difference
        let counts: (aof: Int, dump: Int)
        do {
            try await addFile(aof.path, to: &fromAOF)
            savedAt = try await addDump(dump, named: dump, to: &fromDump).check.header?.created
            let (aofKeys, dumpKeys) = (try fingerprints(of: fromAOF), try fingerprints(of: fromDump))
            difference = aofKeys.difference(from: dumpKeys, at: ServerClock.localTime)
            counts = (aofKeys.count, dumpKeys.count)
        } catch  where !Task.isCancelled {
            let reason = language.localized("They can't be compared: \("\(error)")")
            throw DatasetChoice(description: language.sentences([both, reason]), alternatives: alternatives)
        }
        // Copying can only make the AOF seem newer, whereas the time in an RDB file stays.
        let isAOFOlder = aof.modificationTime.flatMap { time in savedAt.map { time < $0 } } ?? false
        let aofHasAll = difference.onlyInSecond == 0 && difference.changed == 0
        let dumpHasAll = difference.onlyInFirst == 0 && difference.changed == 0
        let takesAOF = aofHasAll && (dumpHasAll || !isAOFOlder || counts.dump == 0)
        guard takesAOF || dumpHasAll && (isAOFOlder || counts.aof == 0) else {
            let figures = language.localized(
                """
                Their keys differ: \(difference.onlyInFirst) only in the AOF, \(difference.onlyInSecond) only in the \
                RDB file, \(difference.changed) with other values.
                """
            )
            throw DatasetChoice(description: language.sentences([both, figures]), alternatives: alternatives)
        }
        let (taken, other) = takesAOF ? (fromAOF, fromDump) : (fromDump, fromAOF)
        source.warnings.append(language.localized("Using \(taken.location), which has all keys of \(other.location)."))
        source.add(taken)
    }

    private func fingerprints(of source: RestoreSource) throws -> KeyFingerprints {
        var fingerprints = KeyFingerprints()
        var reader = RestoreSource.Reader(source)
        while case let keys = try reader.nextKeys(), !keys.isEmpty {
            for (key, _) in keys { try fingerprints.add(key) }
        }
        if selection.isEverything { fingerprints.add(libraries: source.libraries) }
        return fingerprints
    }
}
