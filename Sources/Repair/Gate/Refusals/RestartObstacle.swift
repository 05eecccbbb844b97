package import ClusterModel
package import Diagnosis
package import Facts
package import Localization
import UserText

/// Why a node would not come back from a restart as it runs now.
package enum RestartObstacle: Refusal {
    case refusedRunningCredentials(AuthenticationRefusal)
    case refusedSavedCredentials(AuthenticationRefusal)
    case unsavedRole(NodeName, master: Endpoint)
    case needsManualSettings(RestartChange, files: [String], values: [(name: String, value: String)])
    case needsManualUsers(RestartChange)
    case mayNotRejoin(RestartChange)
    /// `advice` has the commands that save the configuration, or notes on why there are none.
    case needsSaving(RestartChange, advice: [Instruction])
    case unverified(RestartChange, node: NodeName)
    case unverifiedLine(NodeName, StartupDoubt, place: String, setting: String?)

    package func text(in language: Language) -> String {
        switch self {
        case .refusedRunningCredentials(let refusal):
            return language.sentences([
                language.localized("A restart closes the open connections."), refusal.text(in: language),
            ])
        case .refusedSavedCredentials(let refusal):
            return language.sentences([
                language.localized("A restart loads the saved credentials."), refusal.text(in: language),
            ])
        case .unsavedRole(let node, let master):
            return language.localized("\(node) would restart in its former role. Add this line to its configuration:")
                + "\n  replicaof \(master.host) \(master.port)"
        case .needsManualSettings(let change, let files, let values):
            let advice = language.localized(
                "If the running values are correct, set them in \(language.names(files)) manually:"
            )
            let lines = values.map { "\n  \($0.name) \($0.value.isEmpty ? "\"\"" : $0.value.printable)" }
            return language.sentences([change.text(in: language), advice]) + lines.joined()
        case .needsManualUsers(let change):
            let advice = language.localized(
                "If the running users are correct, copy their lines from ACL LIST into the config file."
            )
            return language.sentences([change.text(in: language), advice])
        case .mayNotRejoin(let change):
            let consequence = language.localized("The node might then fail to start or to rejoin.")
            return language.sentences([change.text(in: language), consequence])
        case .unverified(let change, _):
            let doubt = language.localized(
                "rcdoctor has not read the files, and can't tell whether they have the changes."
            )
            return language.sentences([change.text(in: language), doubt])
        case .unverifiedLine(let node, let doubt, let place, let setting):
            let reason = doubt.text(at: place, setting: setting, in: language)
            return language.localized("rcdoctor can't tell whether \(node) would start again: \(reason).")
        case .needsSaving(let change, let advice):
            let commands = advice.flatMap(\.commands)
            let lead = commands.isEmpty ? [] : [language.localized("If the running values are correct, save them:")]
            let text = language.sentences([change.text(in: language)] + advice.flatMap(\.notes) + lead)
            return ([text] + commands).joined(separator: "\n  ")
        }
    }
}

/// What a restart would or might change, because a server's files differ from its running configuration.
package enum RestartChange: Refusal, Equatable {
    case unsavedSettings(NodeName)
    case unsavedMasterauth(NodeName)
    case unsavedUsers(NodeName)
    case protectiveSettings(NodeName, names: [String])
    case users(NodeName, names: [String])
    case settings(NodeName, names: [String])

    package func text(in language: Language) -> String {
        switch self {
        case .unsavedSettings(let node):
            return language.localized(
                "\(node) has run CONFIG SET, so a restart may revert settings such as maxmemory."
            )
        case .unsavedMasterauth(let node):
            return language.localized(
                "The masterauth of \(node) may not be saved, because the server has run CONFIG SET."
            )
        case .unsavedUsers(let node):
            return language.localized(
                "The ACL users of \(node) were changed at runtime, so a restart may lock clients out."
            )
        case .protectiveSettings(let node, let names):
            return language.localized(
                """
                A restart of \(node) would change \(language.names(names)), because the config file does not have the \
                running configuration.
                """
            )
        case .users(let node, let users):
            let names = language.names(users.map { "\"\($0)\"" })
            return language.localized("A restart of \(node) would add, change or remove these ACL users: \(names).")
        case .settings(let node, let names):
            return language.localized(
                """
                The config file of \(node) differs from the running server. A restart would change \
                \(language.names(names)).
                """
            )
        }
    }
}
