import ClusterModel
import Derivations
import Diagnosis
import Examination
import Localization
import RepairPlanning
import Reports
import RuleFormat
import Rules

/// A comparison of datasets that does more than read: what a dry run says about it, and its confirmation.
struct ComparisonStep: Sendable {
    private let needs: [ComparisonNeed]
    private let labels: NodeLabels
    private let style: TerminalStyle

    init(_ needs: [ComparisonNeed], labels: NodeLabels, style: TerminalStyle) {
        self.needs = needs
        self.labels = labels
        self.style = style
    }

    /// Why the plan may change, and how.
    var announcement: String {
        let lead = style.localized("With --apply, rcdoctor first compares some datasets. To read them, it has to:")
        let stakes = style.localized(
            """
            The result decides which server has the newest data, and so which one is started or promoted, and whether a \
            step may lose data. Until then, the plan assumes that each dataset may have writes that the others lack.
            """
        )
        return paragraph(lead) + actions + paragraph(stakes) + "\n"
    }

    /// Shows the step, and returns whether the options or the operator confirm it.
    ///
    /// - Parameter target: the first address of the cluster, which `--confirm` names for a disruptive plan.
    func confirm(with policy: ConfirmationPolicy, target: String?) -> Bool {
        let request = ConfirmationRequest(risk: .disruptive, target: target, endangeredNodes: [])
        let isConfirmed = [policy.routineDecision, policy.decision(on: request)].contains(.confirmed)
        guard isConfirmed || !policy.skipsPrompt && Prompt.isPossible else { return false }
        let lead = style.localized(
            "First step: compare the datasets, to find the newest. To read them, rcdoctor has to:"
        )
        Output.result(paragraph(lead) + actions + "\n")
        if isConfirmed { return true }
        let word = ConfirmationPolicy.plainWord
        return Prompt.receives(
            word,
            to: style.localized("Meanwhile, clients can read old data from these nodes. No key is changed."),
            request: style.localized("Type \(word) to continue, or no to plan without the comparison:")
        )
    }

    private var actions: String {
        needs.map { need in
            let node = labels[need.node]
            let text =
                switch need {
                case .temporaryServer: style.localized("load a copy of the AOF of \(node) in a temporary server")
                case .settings(_, let names):
                    style.localized(
                        "set \(style.language.names(names)) to yes on \(node), and back to no after each batch of keys"
                    )
                }
            return TerminalText.entry("-", text: text, indent: 2, column: 2, width: style.width)
        }.joined()
    }

    private func paragraph(_ text: String) -> String { TerminalText.paragraph(text, indent: 0, width: style.width) }
}
