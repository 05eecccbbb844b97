package import Examination
import Gate
package import Nodes
import RepairPlanning

/// Compares the backups of a repair with the data that the servers have afterwards.
///
/// The gate's verdict at the time of the backup decides whether writes were lost, because clients keep changing the
/// live data. The live data can only clear a backup, if every key is still there.
package struct BackupReview: Sendable {
    /// The backups that may have lost writes, although that is not known.
    package private(set) var undecided: [SavedBackup] = []

    /// - Parameter examination: the state after the repair; the backups that need no restore are marked in it.
    /// - Throws: `JournalError` if a journal can't be read.
    package init(of journals: [Journal], in examination: inout Examination, access: ClusterAccess) async throws {
        for backup in try Self.discardedDatasets(in: journals) where backup.loss != .nothing {
            let plan = await Self.compare(backup, with: examination, access: access)
            let isNothingMissing = plan.map { $0.keys.missing + $0.libraries.missing == 0 } ?? false
            let isIdentical = isNothingMissing && plan?.different == 0
            // A rolled-back migration loses whole keys, and clients keep changing the others.
            let isPresent = backup.slots == nil ? isIdentical : isNothingMissing
            let known = examination.backups.firstIndex { $0.location == backup.location }
            if isPresent, let known {
                BackupRecords().markRestored(backup.location, slots: nil, in: examination)
                examination.backups[known].isRestored = true
            }
            // If all keys are present despite a certain loss, the missing writes were pings or deletions.
            let isInDoubt = backup.loss == .certain ? isPresent : !isIdentical && (known == nil || isPresent)
            if isInDoubt { undecided.append(backup) }
        }
    }

    /// The backups in the journals, without those of replicas that were promoted afterwards with the same data.
    private static func discardedDatasets(in journals: [Journal]) throws -> [SavedBackup] {
        var saved: [(step: RepairStep, backup: SavedBackup)] = []
        for entries in try journals.map({ try $0.entries() }) {
            let steps = Dictionary(uniqueKeysWithValues: zip(1..., entries.compactMap(\.plan).flatMap(\.steps)))
            for entry in entries {
                guard let step = entry.step.flatMap({ steps[$0] }) else { continue }
                if let backup = entry.backup {
                    // A step saves a master again if clients have written to it before the pause.
                    saved.removeAll { $0.step == step && $0.backup.node == backup.node }
                    saved.append((step, backup))
                } else if entry.event == .verified, step.action.replacesMaster {
                    let promoted = step.postconditions.filter { $0.kind == .isMaster }.map(\.node)
                    saved.removeAll { $0.step.action == .saveCopy && promoted.contains($0.backup.node) }
                }
            }
        }
        return saved.map(\.backup)
    }

    /// Compares a backup with the masters; nil if that fails, or if the backup is too costly to read.
    private static func compare(_ backup: SavedBackup, with examination: Examination, access: ClusterAccess) async
        -> RestorePlan?
    {
        let opener = RestoreSourceOpener(
            selection: KeySelection(slots: backup.slots),
            converter: DatasetConverter(server: nil, target: nil, access: access)
        )
        guard backup.keys != nil || backup.slots != nil, let source = try? await opener.open(backup.location) else {
            return nil
        }
        let restore = BackupRestore(source, conflict: .keep, access: access, examination: examination)
        let plan = try? await restore.compare()
        await restore.close()
        return plan
    }
}
