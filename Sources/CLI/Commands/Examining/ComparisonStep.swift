import ClusterModel
import Deployment
import Diagnosis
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
            The result decides which server is started or promoted, and whether a step may lose data. The plan below \
            assumes the worst.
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
        var texts: [String] = []
        let loaded = needs.filter { $0.settingNames.isEmpty }.map(\.node)
        if !loaded.isEmpty {
            texts.append(style.localized("load a copy of the AOF of \(names(loaded)) in a temporary server"))
        }
        for name in needs.flatMap(\.settingNames).withoutDuplicates {
            let nodes = names(needs.filter { $0.settingNames.contains(name) }.map(\.node))
            texts.append(style.localized("set \(name) to yes on \(nodes), and back to no after each batch of keys"))
        }
        return texts.map { TerminalText.entry("-", text: $0, indent: 2, column: 2, width: style.width) }.joined()
    }

    private func names(_ nodes: [NodeName]) -> String { style.language.names(labels[nodes.sorted()]) }

    private func paragraph(_ text: String) -> String { TerminalText.paragraph(text, indent: 0, width: style.width) }
}
