import Foundation
import Localization
import RepairPlanning
import Reports
import RuleFormat
import Rules

/// Asks the user to confirm a change.
///
/// Safe and disruptive steps are confirmed with `yes`. Destructive steps need `--allow destructive`, and are confirmed
/// with the addresses of their nodes.
///
/// `--yes` never covers destructive steps. A script can pass the expected word with `--confirm`: `yes` for safe steps,
/// the cluster's first address for disruptive ones. A plan that now needs a different word is refused.
///
/// Each `ask` throws unless the change is confirmed, and returns whether it prompted the user.
struct PlanConfirmation {
    let yes: Bool
    var allowDestructive = false
    var confirm: String?

    @discardableResult
    func ask(_ steps: [RepairStep], target: String?, labels: NodeLabels = NodeLabels()) throws -> Bool {
        let language = Language.current
        let nodes = Set(steps.map { labels[$0.node] }).sorted()
        let names = nodes.count > 3 ? language.localized("\(nodes.count, "node")") : language.names(nodes)
        return try ask(
            language.localized("\(steps.count, "step") will change \(names)."),
            risk: steps.map(\.risk).max() ?? .safe,
            word: Self.word(for: steps, target: target)
        )
    }

    /// - Parameter word: the value that `--confirm` must have.
    @discardableResult
    func ask(_ question: String, risk: Risk, word: String) throws -> Bool {
        if risk == .destructive, !allowDestructive {
            throw CommandError(
                .fixFailed,
                localized:
                    """
                    this plan has steps that may lose data. To allow them, add --allow destructive. In a script, also \
                    add --confirm \(word) to the command. Nothing was changed.
                    """
            )
        }
        if let confirm {
            guard confirm == word else {
                throw CommandError(
                    .fixFailed,
                    localized:
                        """
                        --confirm \(confirm) does not match this plan, which requires --confirm \(word) instead. \
                        Nothing was changed.
                        """
                )
            }
            return false
        }
        return try ask(question, word: risk == .destructive ? word : "yes")
    }

    /// Asks for `yes`, before files are edited or a repair is undone.
    @discardableResult
    func ask(_ question: String) throws -> Bool { try ask(question, word: "yes") }

    /// Allows three tries, in case of typos.
    private func ask(_ question: String, word: String) throws -> Bool {
        if word == "yes", yes || confirm == word { return false }
        guard isatty(STDIN_FILENO) == 1 else {
            let hint =
                word == "yes"
                ? Language.current.localized("Add --yes.")
                : Language.current.localized("Review the steps, then add --confirm \(word) to the command.")
            throw CommandError(
                .fixFailed,
                localized: "confirmation is required, but there is no terminal. \(hint) Nothing was changed."
            )
        }
        Output.error(question)
        for _ in 1...3 {
            Output.error(Language.current.localized("Type \(word) to continue, or no to stop:"))
            guard let answer = readLine()?.trimmingCharacters(in: .whitespaces) else { break }
            if answer.lowercased() == word.lowercased() { return true }
            if ["n", "no", "q", "quit"].contains(answer.lowercased()) { break }
        }
        throw CommandError(.fixFailed, localized: "not confirmed. Nothing was changed.")
    }

    /// Returns the value that `--confirm` must have for these steps.
    static func word(for steps: [RepairStep], target: String?) -> String {
        switch steps.map(\.risk).max() ?? .safe {
        case .safe, .manual: "yes"
        case .disruptive: target ?? "yes"
        case .destructive:
            Set(steps.filter { $0.risk == .destructive }.map(\.node)).sorted().joined(separator: ",")
        }
    }
}
