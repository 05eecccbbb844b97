import Foundation
import Localization
import RepairPlanning
import Rules

extension [RepairStep] {
    /// The sentence that precedes the prompt for these steps.
    func question(labels: NodeLabels = NodeLabels()) -> String {
        let language = Language.current
        let nodes = Set(map { labels[$0.node] }).sorted()
        let names = nodes.count > 3 ? language.localized("\(nodes.count, "node")") : language.names(nodes)
        return language.localized("\(count, "step") will change \(names).")
    }
}

extension ConfirmationPolicy.Decision {
    /// Prompts the user if necessary, and throws unless the change is confirmed.
    ///
    /// - Returns: whether there was a prompt.
    @discardableResult
    func ask(_ question: String) throws -> Bool {
        let language = Language.current
        switch self {
        case .confirmed: return false
        case .needsYes:
            try prompt(question, word: ConfirmationPolicy.plainWord, hint: language.localized("Add --yes."))
        case .needsAddresses(let word):
            let hint = language.localized("Review the steps, then add --confirm \(word) to the command.")
            try prompt(question, word: word, hint: hint)
        case .destructiveNotAllowed(let word):
            throw CommandError(
                .fixFailed,
                localized:
                    """
                    this plan has steps that may lose data. To allow them, add --allow destructive. In a script, also \
                    add --confirm \(word) to the command. Nothing was changed.
                    """
            )
        case .wrongWord(let given, let required):
            throw CommandError(
                .fixFailed,
                localized:
                    """
                    --confirm \(given) does not match this plan, which requires --confirm \(required) instead. \
                    Nothing was changed.
                    """
            )
        }
        return true
    }

    /// - Parameter hint: how to confirm without a terminal.
    private func prompt(_ question: String, word: String, hint: String) throws {
        guard Prompt.isPossible else {
            throw CommandError(
                .fixFailed,
                localized: "confirmation is required, but there is no terminal. \(hint) Nothing was changed."
            )
        }
        let request = Language.current.localized("Type \(word) to continue, or no to stop:")
        if Prompt.receives(word, to: question, request: request) { return }
        throw CommandError(.fixFailed, localized: "not confirmed. Nothing was changed.")
    }
}

/// A question on the terminal.
enum Prompt {
    static var isPossible: Bool { isatty(STDIN_FILENO) == 1 }

    /// Whether the operator types the word; allows three tries, in case of typos.
    static func receives(_ word: String, to question: String, request: String) -> Bool {
        Output.error(question)
        for _ in 1...3 {
            Output.error(request)
            guard let answer = readLine()?.trimmingCharacters(in: .whitespaces).lowercased() else { break }
            if answer == word.lowercased() { return true }
            if ["n", "no", "q", "quit"].contains(answer) { break }
        }
        return false
    }
}
