package import ClusterModel
import Localization
import Platform
package import RepairPlanning

/// Why a step can't be undone, or what its undo has broken.
package enum UndoError: Error {
    case fileChanged(path: String, backup: String)
    case oldPasswordUnknown(command: [CommandWord])
    case wouldLoseKeys(NodeName)
    case settingChanged(name: String, command: [CommandWord])
    case refusedValue(SettingObstacle, command: [CommandWord])
    case mayLoseData(Gate.Verdict)
    case harm([Regression])
    case missingBackup(path: String)
    case backupNotRestored(path: String, error: any Error)
}

extension UndoError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .fileChanged(let path, let backup):
            "\(path) has changed since the repair. Compare it with \(backup) and restore it manually"
        case .oldPasswordUnknown(let command):
            "the old password is not in the journal. Set it manually: \(command.shown), then CONFIG REWRITE"
        case .wouldLoseKeys(let node):
            "undoing this step would lose the keys on \(node)"
        case .settingChanged(let name, let command):
            "\(name) has been changed since the step ran. To restore the original value anyway, run "
                + "\(command.shown)"
        case .refusedValue(let obstacle, let command):
            "the original value is not safe. \(obstacle) To restore that value anyway, run \(command.shown)"
        case .mayLoseData(let verdict):
            "undoing this step is not safe. \(verdict.warning(in: .current))"
        case .harm(let regressions):
            "the step was undone, but this caused a new problem: \(regressions.summary). Run rcdoctor fix"
        case .missingBackup(let path):
            "the backup \(path) is missing"
        case .backupNotRestored(let path, let error):
            "\(path) can't be restored: \(SystemReason.of(error))"
        }
    }
}
