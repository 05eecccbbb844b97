import ClusterModel
import Gate
import Localization

/// Why a password can't be added or retired, or why that change can't be undone.
enum PasswordObstacle: Refusal {
    case unknownSentinelUser(NodeName)
    case unsavableBySentinel
    case managedServer(NodeName)
    case noACL(NodeName)
    case deniedCommands(NodeName)
    case unavailableUser(String, node: NodeName)
    case includedUsers(NodeName, file: String)
    case unfinishedRotation([NodeName], file: String)
    case unknownOldPassword(file: String)
    case undoneByRestart([NodeName])
    case includedPassword(NodeName, setting: String, file: String)
    case undoNeedsOldPassword
    case oldPasswordRetired([NodeName])
    case setByAnotherRun([NodeName])
    case ambiguousOldPassword(user: String, count: Int)
    case differentPassword(file: String)
    /// The new password would let a sync overwrite data.
    case mayLoseData(steps: [RepairStep])

    func text(in language: Language) -> String {
        switch self {
        case .unknownSentinelUser(let sentinel):
            language.localized(
                "rcdoctor can't determine the auth-user of Sentinel \(sentinel). Add --ssh to read its file."
            )
        case .unsavableBySentinel:
            language.localized(
                "Most versions of Sentinel can't save a password with spaces or quotes. Choose another password."
            )
        case .managedServer(let node):
            language.localized("\(node) is a managed server. Change its password through the provider.")
        case .noACL(let node):
            language.localized(
                "\(node) is older than Redis 6.0, and can't accept two passwords. Upgrade the server first."
            )
        case .deniedCommands(let node):
            language.localized(
                "\(node) rejected CONFIG GET or ACL LIST. Use --user with a user that may run CONFIG and ACL."
            )
        case .unavailableUser(let user, let node):
            language.localized(
                "The user \"\(user)\" is missing or disabled on \(node). Enable the user, or select another with --for."
            )
        case .includedUsers(let node, let file):
            language.localized(
                """
                \(node) loads users from the included file \(file), which CONFIG REWRITE can't update. Move the users \
                to the main config file or to an aclfile.
                """
            )
        case .unfinishedRotation(let nodes, let file):
            language.localized(
                """
                The change to the password in \(file) is not yet complete on \(language.names(nodes)). Run the command \
                without --retire first.
                """
            )
        case .unknownOldPassword(let file):
            language.localized(
                "No server accepts the password in \(file): the user has different passwords. Check that file."
            )
        case .undoneByRestart(let nodes):
            language.localized(
                """
                A restart would undo the change on \(language.names(nodes)), because the settings come from a command \
                line, or from a read-only or generated file. Put the new password in that startup configuration. Once \
                all applications use the new password, restart one node at a time.
                """
            )
        case .includedPassword(let node, let setting, let file):
            language.localized(
                """
                \(node) loads \(setting) from the included file \(file), which CONFIG REWRITE can't update. Put the \
                new password there before you retire the old one.
                """
            )
        case .undoNeedsOldPassword:
            language.localized("The undo needs the old password. Specify it with --old-password-file.")
        case .oldPasswordRetired(let nodes):
            language.localized(
                """
                The old password is not valid on \(language.names(nodes)). If you removed it with --retire, undo that \
                removal first.
                """
            )
        case .setByAnotherRun(let nodes):
            language.localized(
                """
                Another run of rcdoctor password has set the new password on \(language.names(nodes)), so undoing only \
                this run would break authentication. Undo the other run first.
                """
            )
        case .ambiguousOldPassword(let user, let count):
            language.localized(
                """
                The user \"\(user)\" has \(count, "password") besides the new one, and rcdoctor can't identify the \
                old one. Specify the password to remove with --old-password-file.
                """
            )
        case .differentPassword(let file):
            language.localized(
                """
                The password in \(file) is not the one that this change has set. Use the file with which you began the \
                change. If a restart has removed the new password from the servers, begin a new change.
                """
            )
        case .mayLoseData(let steps):
            (steps.compactMap(\.impact.dataAtRisk) + [
                language.localized("Repair the replication with rcdoctor fix first.")
            ])
            .joined(separator: "\n")
        }
    }
}
