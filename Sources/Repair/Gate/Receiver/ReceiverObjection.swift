import ClusterModel
package import Localization
import RuleFormat

/// Differences between a holder of keys and their receiver, with the commands that remove them.
///
/// The commands are written only when they are printed, because most verdicts never are.
package struct ReceiverObjection: Refusal {
    package let differences: [ReceiverDifference]
    let remedies: (any Remedies)?

    package func text(in language: Language) -> String {
        let reasons = language.sentences(distinct.map { $0.text(in: language) } + restartNotes(in: language))
        let commands = commands
        guard !commands.isEmpty else { return reasons }
        let request = language.localized("To remove the difference:")
        return ([reasons, request] + commands.map { "  " + $0 }).joined(separator: "\n")
    }

    /// Shell commands, in the order in which they are to run.
    package var commands: [String] {
        distinct.flatMap { remedies?.commands(removing: $0) ?? [] }.withoutDuplicates
    }

    /// Each master that gives slots to a receiver shows the same difference.
    private var distinct: [ReceiverDifference] {
        differences.grouped { [AnyHashable($0.receiver), AnyHashable($0.kind)] }.compactMap(\.first)
    }

    private func restartNotes(in language: Language) -> [String] {
        distinct.flatMap { difference in
            difference.settings.filter(\.needsRestart).map {
                language.localized(
                    "Put \"\($0.name) \($0.value)\" into the config file of \(difference.receiver), and restart that server."
                )
            }
        }
    }

}

extension Gate {
    package func objection(to differences: [ReceiverDifference]) -> ReceiverObjection {
        ReceiverObjection(differences: differences, remedies: remedies)
    }
}
