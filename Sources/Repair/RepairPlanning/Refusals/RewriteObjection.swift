import Gate
import Localization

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
