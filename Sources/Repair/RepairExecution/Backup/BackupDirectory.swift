import Foundation
import Localization
import Platform
package import SavedData

/// The directory that a backup is being written to.
///
/// Each file has a suffix until the backup ends, and the manifest loses its suffix last. So whatever a killed backup
/// leaves behind includes such a file.
package struct BackupDirectory: Sendable {
    package let path: String
    private let isNew: Bool

    /// Creates the directory or takes an empty one, which no other backup can then take.
    ///
    /// - Throws: `JournalError` if the directory has files, or can't be written to.
    package init(claiming path: String) throws {
        let names = try? FileManager.default.contentsOfDirectory(atPath: path)
        self.path = path
        isNew = names == nil
        let language = Language.current
        // A file system of its own has this directory.
        guard names?.allSatisfy({ $0 == "lost+found" }) != false else {
            throw JournalError(
                language.localized("\(path) is not empty, and a backup never replaces files. Specify a new directory.")
            )
        }
        do {
            try SafeFile.createDirectory(path, mode: 0o700)
            close(try SafeFile.create(unfinishedPath(of: BackupManifest.name)))
        } catch {
            throw JournalError(language.localized("\(path) can't be written to: \(SystemReason.of(error))."))
        }
    }

    func unfinishedPath(of name: String) -> String { "\(path)/\(name)\(BackupManifest.unfinishedSuffix)" }

    /// Writes the manifest, and gives the files their names.
    ///
    /// - Throws: `JournalError`.
    package func finish(with manifest: BackupManifest) throws {
        do {
            try SafeFile.write(manifest.json(), to: unfinishedPath(of: BackupManifest.name), mode: 0o600)
            for name in manifest.shards.map(\.file) + [BackupManifest.name] {
                try SafeFile.rename(unfinishedPath(of: name), to: name)
            }
        } catch {
            throw JournalError(Language.current.localized("\(path) can't be written to: \(SystemReason.of(error))."))
        }
    }

    /// Removes the unfinished files, and the directory if it was created for them.
    package func abandon() {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        for name in names where name.hasSuffix(BackupManifest.unfinishedSuffix) { unlink("\(path)/\(name)") }
        if isNew { rmdir(path) }
    }
}
