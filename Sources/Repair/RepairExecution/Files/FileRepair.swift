import ClusterModel
import Foundation
package import Gate
import Platform

/// Carries out file edits: each is journaled, the file is backed up, and an atomic rename replaces it.
package struct FileRepair: Sendable {
    private let journal: Journal

    package init(journal: Journal) {
        self.journal = journal
    }

    /// Applies the edits in order, and reports each with its number (from 1) and the path of its backup.
    ///
    /// - Throws: `JournalError` at the first file that can't be changed. Earlier files stay changed; undo restores
    ///   them.
    package func run(_ edits: [FileStep], report: (Int, FileStep, _ backup: String) -> Void) throws {
        for (index, step) in edits.enumerated() {
            let backup = try apply(step, number: index + 1)
            report(index + 1, step, backup)
        }
        try journal.append(journal.entry(.finished))
    }

    private func apply(_ step: FileStep, number: Int) throws -> String {
        let old = try Self.read(step.file)
        var new = old
        new.data = try FileEditor.edited(old.data, step: step, source: step.source.map(Self.read)?.data ?? Data())
        var entry = journal.entry(.begin)
        entry.step = number
        entry.rule = step.rule
        entry.node = NodeName(step.file)
        entry.run = step.summary
        let backup = Self.backupName(step.file)
        entry.restore = FileRestore(file: step.file, backup: backup)
        try journal.append(entry)
        do {
            try SafeFile.write(old, to: backup)
            try SafeFile.write(new, to: step.file)
        } catch {
            // Otherwise an undo would restore the backup over later edits.
            unlink(backup)
            throw JournalError(
                "\(step.file) was not changed, because a file can't be created in its directory: \(SystemReason.of(error))."
            )
        }
        var done = journal.entry(.done)
        done.step = number
        done.restore = FileRestore(file: step.file, backup: backup, stamp: FileRestore.stamp(of: step.file))
        try journal.append(done)
        return backup
    }

    private static func read(_ path: String) throws -> SafeFile.Contents {
        do {
            return try SafeFile.read(path)
        } catch {
            throw JournalError("cannot read \(path): \(SystemReason.of(error)). The file was not changed.")
        }
    }

    private static func backupName(_ file: String) -> String {
        let stamp = Date.now.formatted(.iso8601.dateSeparator(.omitted).timeSeparator(.omitted))
        var name = "\(file).before-\(stamp)"
        var count = 1
        while FileManager.default.fileExists(atPath: name) {
            count += 1
            name = "\(file).before-\(stamp)-\(count)"
        }
        return name
    }
}

/// How a changed file is restored.
package struct FileRestore: Sendable, Hashable, Codable {
    package let file: String
    package let backup: String
    /// The file as this repair left it: inode, size and time of the last change; nil before that.
    package var stamp: String?

    /// Distinguishes a file from any later version of it.
    static func stamp(of path: String) -> String? {
        var info = stat()
        guard stat(path, &info) == 0 else { return nil }
        return "\(info.st_ino) \(info.st_size) \(info.st_mtim.tv_sec).\(info.st_mtim.tv_nsec)"
    }
}
