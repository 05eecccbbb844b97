package import Diagnosis
import Foundation
import Localization
package import RuleFormat
import Rules
import UserText

/// A rule explained to a reader, offline.
package struct RuleText {
    private let rule: Rule
    private let example: Finding?
    private let advice: [Instruction]
    private let style: TerminalStyle
    private let verbose: Bool

    /// - Parameter example: what the rule says when it fires; without one, placeholders appear as names in capitals.
    package init(
        _ rule: Rule,
        example: Finding? = nil,
        advice: [Instruction] = [],
        style: TerminalStyle,
        verbose: Bool = false
    ) {
        self.rule = rule
        self.example = example
        self.advice = advice
        self.style = style
        self.verbose = verbose
    }

    package var text: String {
        var text = "\(style.label(rule.severity)) \(style.bold(rule.id.printableLines))\n"
        text += "\(style.language.addingFullStop(to: rule.title).printableLines)\n\n"
        text += paragraph(rule.explain)
        text += finding
        let repairs = (example?.rule ?? rule).fixes.compactMap(describe)
        text += section(style.localized("What to do"), items: repairs + advice.map { [$0].text })
        text += section(style.localized("Not to be confused with"), items: rule.falsePositives)
        text += section(style.localized("Cases"), items: listed(rule.cases.map(\.name)))
        text += section(
            style.localized("Affects"),
            items: listed(rule.breaks + rule.mayCause)
        )
        text += section(
            style.localized("Can be caused by a failure of"),
            items: listed(rule.symptomOf)
        )
        text += section(style.localized("Can be the root cause of"), items: rule.explains)
        text += section(style.localized("References"), items: rule.references)
        guard verbose else { return text }
        text += section(
            style.localized("Parameters (set in .rcdoctor.yaml)"),
            items: rule.allParameters.map { "\($0.name) = \($0.value.literal) \($0.unit): \($0.meaning)" }
        )
        let found = style.localized("The query (rcdoctor facts lists the tables)")
        return text + "\n\(style.bold(found))\n" + rule.queries.map { indented($0.sql) }.joined(separator: "\n")
    }

    /// A finding as a report shows it.
    private var finding: String {
        guard let example else { return section(style.localized("Impact"), items: [filled(rule.impact)]) }
        let entry = { (label: String, content: String) in
            TerminalText.entry(
                label,
                text: content,
                indent: label.isEmpty ? 1 : 2,
                column: label.isEmpty ? 1 : 9,
                width: style.width
            )
        }
        let proof = example.evidence.map { "    \($0.source)  \($0.text)\n" }.joined()
        return "\n\(style.bold(style.localized("Example")))\n" + entry("", example.message)
            + proof.printableLines
            + entry(style.localized("impact"), example.impact)
    }

    /// A template with the values of the example.
    private func filled(_ text: String) -> String {
        guard let template = try? Template(text) else { return text }
        guard let example else { return template.generic }
        return template.filled(with: example.row.replacingCodes(using: rule), in: rule.language)
            .trimmingCharacters(in: .whitespacesAndNewlines)
    }

    private func listed(_ names: [String]) -> [String] { names.isEmpty ? [] : [names.joined(separator: ", ")] }

    private func describe(_ fix: RuleFix) -> String? {
        switch fix {
        case .advice: nil
        case .procedure(_, let title, let risk):
            "\(filled(title)): rcdoctor fix\(rule.fixKind == .choice ? " --only \(rule.id)" : "") (\(style.language.name(of: risk)))"
        case .command(let command):
            "\(filled(command.title)): \(command.run.map(filled).joined(separator: " ")) (\(style.language.name(of: command.risk)))"
        }
    }

    private func section(_ title: String, items: [String]) -> String {
        guard !items.isEmpty else { return "" }
        return "\n\(style.bold(title))\n"
            + items.map { TerminalText.entry("-", text: $0, indent: 2, column: 2, width: style.width) }.joined()
    }

    private func paragraph(_ text: String) -> String {
        TerminalText.wrapped((text.split(separator: "\n").joined(separator: " ")).printableLines, width: style.width)
            .joined(separator: "\n") + "\n"
    }

    private func indented(_ text: String) -> String {
        text.printableLines.split(separator: "\n").map { "  \($0)\n" }.joined()
    }
}
