package import ClusterModel
package import Deployment
package import Localization

/// The edits of a file that CONFIG REWRITE or ACL SAVE would erase.
package struct UnloadedEdits: Refusal, Equatable {
    /// Each finding repeats the list, which would otherwise grow with the square of the number of users.
    package static let maxListed = 20

    package let node: NodeName
    package let path: String
    package let edits: [ConfigEdits.Difference]
    /// The lines that the repair changes, and that the operator has to save instead.
    package var unsaved: [ConfigEntry]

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
