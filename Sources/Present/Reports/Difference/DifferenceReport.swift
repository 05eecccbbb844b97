import ClusterModel
package import Diagnosis
package import Facts
import Localization
import RuleFormat
package import Rules
import UserText

/// The diff of two snapshots for the terminal.
package struct DifferenceReport {
    private let difference: Difference
    private let style: TerminalStyle
    private let verbose: Bool

    package init(_ difference: Difference, style: TerminalStyle, verbose: Bool = false) {
        self.difference = difference
        self.style = style
        self.verbose = verbose
    }

    /// Which scans are compared.
    package func heading(before: SnapshotMetadata, after: SnapshotMetadata) -> String {
        style.localized("Comparing  \(before.summary)\n     with  \(after.summary)\n\n").printableLines
    }

    package var text: String {
        guard !difference.isEmpty else {
            let same = difference.unchangedFindings.count
            let also =
                same == 0
                ? ""
                : style.localized(" \(same, "finding") unchanged.")
            return style.green(style.localized("No differences.")) + also + "\n"
        }
        var text = ""
        for change in difference.changes { text += entry(change) }
        if !difference.changes.isEmpty { text += "\n" }
        text += findings(style.localized("new"), findings: difference.newFindings)
        text += findings(style.localized("resolved"), findings: difference.resolvedFindings)
        if verbose { text += findings(style.localized("unchanged"), findings: difference.unchangedFindings) }
        let new = difference.newFindings.count
        let lost = difference.resolvedFindings.count
        let same = difference.unchangedFindings.count
        let counts = [
            style.localized("\(difference.changes.count, "change")"),
            style.localized("findings: \(new) new, \(lost) resolved, \(same) unchanged"),
        ]
        return text + "  " + counts.joined(separator: "   ") + "\n"
    }

    private func entry(_ change: Difference.Change) -> String {
        TerminalText.entry(
            change.kind.rawValue,
            text: change.describe(style, labels: difference.labels),
            indent: 2,
            column: 15,
            width: style.width
        )
    }

    /// One line for each rule; all findings in verbose mode.
    private func findings(_ word: String, findings: [Finding]) -> String {
        findings.grouped { verbose ? $0.id : $0.rule.id }.map { group in
            let more = group.count > 1 ? style.language.andMoreLikeIt(group.count - 1) : ""
            let first = group[0]
            return TerminalText.entry(
                word,
                text:
                    "\(style.language.name(of: first.severity).uppercased()) \(first.rule.id): \(first.message)\(more)",
                indent: 2,
                column: 15,
                width: style.width
            )
        }.joined()
    }
}

extension Difference.Change {
    /// What changed, as a sentence.
    ///
    /// - Parameter labels: those of both scans, since an address may have passed to another pod in between.
    package func describe(_ style: TerminalStyle, labels: (before: NodeLabels, after: NodeLabels)) -> String {
        func shown(_ value: String?, labels: NodeLabels) -> String {
            guard let value else { return style.localized("(none)") }
            return value.isEmpty ? "\"\"" : kind == .master ? labels[value] : value
        }
        let hasLeft = kind == .member && after == nil
        // Name at most three nodes.
        let some = (hasLeft ? labels.before : labels.after)[nodes].prefix(3).joined(separator: ", ")
        let names =
            nodes.count > 3 ? style.localized("\(nodes.count) nodes (\(some), …)") : some
        switch (before, after) {
        case (nil, let after?) where kind == .member:
            return style.localized("\(names) joined as \(after)")
        case (_?, nil) where kind == .member: return style.localized("\(names) is no longer a member")
        case (_, _) where kind == .restart: return style.localized("\(names) was restarted")
        case (_, "set") where kind == .password:
            return style.localized("\(name ?? "") was set on \(names)")
        case (_, "not set") where kind == .password:
            return style.localized("\(name ?? "") was removed from \(names)")
        case (let before, let after):
            let subject = name.map { style.localized("\($0) on \(names)") } ?? names
            return
                "\(subject): \(shown(before, labels: labels.before)) \(style.arrow) \(shown(after, labels: labels.after))"
        }
    }
}
