import ClusterModel
import Derivations
import Samples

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

extension NodeSample {
    /// Whether a mark in the script cache can show that the last change was saved; a reset makes the counters ambiguous.
    var canProveSave: Bool {
        guard let details else { return false }
        let user = details.users.first { $0.user == details.user }
        return details.calls(of: ["config|resetstat"]) == 0 && user?.allows("script|load") != false
    }
}
