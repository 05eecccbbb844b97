import ClusterModel
package import Localization

/// The edits of a file that CONFIG REWRITE or ACL SAVE would erase.
package struct UnloadedEdits: Refusal, Equatable {
    /// Each finding repeats the list, which would otherwise grow with the square of the number of users.
    static let maxListed = 20

    let node: NodeName
    let path: String
    let edits: [ConfigEdits.Difference]
    /// The lines that the repair changes, and that the operator has to save instead.
    let unsaved: [ConfigEntry]

    package func text(in language: Language) -> String {
        let reason = language.localized(
            """
            rcdoctor will not rewrite \(path), because it may contain edits that \(node) has not loaded: \
            \(edits.list(in: language)).
            """
        )
        guard !unsaved.isEmpty else { return reason }
        let entries = unsaved.map(\.description).joined(separator: ", ")
        return reason
            + language.localized(
                """
                 Apply or remove those edits and repeat the command, or edit the file manually so that these entries \
                match the running server: \(entries).
                """
            )
    }
}

extension [ConfigEdits.Difference] {
    /// The entries with their line numbers.
    func list(in language: Language) -> String {
        let listed = prefix(UnloadedEdits.maxListed).map { edit in
            edit.line.map { language.localized("\(edit.entry) (line \($0))") }
                ?? language.localized("\(edit.entry) (not in the file)")
        }.joined(separator: ", ")
        return count > UnloadedEdits.maxListed ? language.localized("\(listed) and further entries") : listed
    }
}

/// Why advice leaves out CONFIG REWRITE or ACL SAVE.
enum RewriteObjection: Refusal {
    case ephemeralFile(SettingOrigin, rewrite: Action)
    case noConfigFile
    case unreadFile
    case commandLinePassword
    case harmedSetting(String)
    case pendingEdits(UnloadedEdits)

    func text(in language: Language) -> String {
        switch self {
        case .ephemeralFile(let origin, let rewrite):
            origin.reminder(for: rewrite)
        case .noConfigFile:
            language.localized("The server has no config file, so a restart undoes this change.")
        case .unreadFile:
            language.localized(
                "A restart undoes this change. Also make it in the server's file, or scan with --ssh for the command."
            )
        case .commandLinePassword:
            language.localized(
                """
                Also make this change in the config file. CONFIG REWRITE would copy a password from the command line \
                into that file.
                """
            )
        case .harmedSetting(let name):
            language.localized(
                "Also make this change in the config file. Don't use CONFIG REWRITE, which would save \(name) wrongly."
            )
        case .pendingEdits(let edits):
            edits.text(in: language)
        }
    }
}
