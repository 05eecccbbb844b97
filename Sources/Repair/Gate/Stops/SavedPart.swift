import Deployment

/// A part of a server's running configuration that a rewrite saves.
package enum SavedPart: CaseIterable, Sendable {
    case settings, users

    /// The commands that change it, as INFO commandstats names them from 7.0 on.
    package var changingCommands: [String] {
        switch self {
        case .settings: RuntimeChanges.settingCommands
        case .users: RuntimeChanges.userCommands
        }
    }
}
