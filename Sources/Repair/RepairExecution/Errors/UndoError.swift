package import Gate
import Localization
import Platform

/// Why a step can't be undone.
package enum UndoError: Error {
    case fileChanged(path: String, backup: String)
    case mayLoseData(Gate.Verdict)
    case missingBackup(path: String)
    case backupNotRestored(path: String, error: any Error)
}

extension UndoError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .fileChanged(let path, let backup):
            "\(path) has changed since the repair. Compare it with \(backup) and restore it manually"
        case .mayLoseData(let verdict):
            "undoing this step is not safe. \(verdict.warning(in: .current))"
        case .missingBackup(let path):
            "the backup \(path) is missing"
        case .backupNotRestored(let path, let error):
            "\(path) can't be restored: \(SystemReason.of(error))"
        }
    }
}
