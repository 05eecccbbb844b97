import Foundation
import Platform

/// Restores files from a repair's backups, in reverse order.
package struct FileUndo: Sendable {
    package let restores: [(number: Int, restore: FileRestore)]
    private let journal: Journal

    package init(_ journal: Journal) throws {
        self.journal = journal
        let entries = try journal.entries()
        let undone = Set(entries.filter { $0.event == .undone }.compactMap(\.step))
        var latest: [Int: FileRestore] = [:]
        for entry in entries {
            guard let number = entry.step, let restore = entry.restore, !undone.contains(number) else { continue }
            latest[number] = restore
        }
        restores = latest.sorted { $0.key > $1.key }.map { ($0.key, $0.value) }
    }

    /// Restores the files, and stops at the first one that can't be restored.
    ///
    /// - Parameter report: called for each file with the reason for the failure, or nil on success.
    /// - Returns: whether everything was restored.
    package func run(report: (FileRestore, UndoError?) -> Void) throws -> Bool {
        // Restoring a later edit gives the file a new stamp, which an earlier edit of the same file must accept.
        var stamps: [String: String] = [:]
        for (number, var restore) in restores {
            restore.stamp = stamps[restore.file] ?? restore.stamp
            do {
                try restoreBackup(restore)
            } catch {
                report(restore, error)
                return false
            }
            report(restore, nil)
            if restore.stamp != nil { stamps[restore.file] = FileRestore.stamp(of: restore.file) }
            var entry = journal.entry(.undone)
            entry.step = number
            try journal.append(entry)
        }
        return true
    }

    private func restoreBackup(_ restore: FileRestore) throws(UndoError) {
        if access(restore.backup, F_OK) != 0, errno == ENOENT {
            // A repair that was interrupted before it wrote the backup has not changed the file.
            if restore.stamp == nil { return }
            throw .missingBackup(path: restore.backup)
        }
        if let stamp = restore.stamp, FileRestore.stamp(of: restore.file) != stamp {
            throw .fileChanged(path: restore.file, backup: restore.backup)
        }
        do {
            try SafeFile.write(SafeFile.read(restore.backup), to: restore.file)
        } catch {
            throw .backupNotRestored(path: restore.backup, error: error)
        }
        unlink(restore.backup)
    }
}
