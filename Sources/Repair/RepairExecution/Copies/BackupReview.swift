package import Examination
package import Nodes
import RepairPlanning

/// Decides which backups of a repair hold writes that the servers have lost.
///
/// The gate's verdict at the time of the backup decides, because clients keep changing the live data. The live data
/// can only clear a backup, if every key is still there with the same value.
package struct BackupReview: Sendable {
    /// The backups that have writes which the remaining dataset lacked.
    package private(set) var withLostWrites: [SavedBackup] = []
    /// The backups for which that can't be decided.
    package private(set) var undecided: [SavedBackup] = []

    /// - Parameter examination: the state after the repair; nil if no node could be examined.
    /// - Throws: `JournalError` if a journal can't be read.
    package init(of journals: [Journal], in examination: Examination?, access: ClusterAccess) async throws {
        for backup in try Self.discardedDatasets(in: journals) where backup.loss != .nothing {
            let isPresent = await Self.isPresent(backup, in: examination, access: access)
            // If all keys are present, the missing writes were pings or deletions.
            if backup.loss == .certain, !isPresent {
                withLostWrites.append(backup)
            } else if backup.loss == .certain || !isPresent {
                undecided.append(backup)
            }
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

    /// Whether the masters have every key of a backup with the same value; false if they can't be compared.
    private static func isPresent(_ backup: SavedBackup, in examination: Examination?, access: ClusterAccess) async
        -> Bool
    {
        guard let examination, backup.keys != nil, let file = try? BackupFile(path: backup.path) else { return false }
        let restore = BackupRestore(file, conflict: .keep, access: access, examination: examination)
        let tally = try? await restore.compare()
        await restore.close()
        return tally?.missing == 0 && tally?.different == 0
    }
}
