import Localization

/// A command that a server is known to refuse.
struct RefusedCommand: Refusal, Hashable {
    /// In upper case, with a subcommand if the other subcommands may work.
    let name: String
    /// Whether only rcdoctor's user lacks the permission; otherwise the command is renamed or disabled.
    let isDenied: Bool

    func text(in language: Language) -> String {
        isDenied
            ? language.localized("This step needs \(name), which rcdoctor's user is not allowed to run.")
            : language.localized("This step needs \(name), which is disabled on the server.")
    }
}
