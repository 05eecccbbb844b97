package import Diagnosis
import Foundation
package import RuleFormat
import Rules

/// A rule explained to a reader, offline.
package struct RuleText {
    private let rule: Rule
    private let example: Finding?
    private let style: TerminalStyle
    private let verbose: Bool

    /// - Parameter example: what the rule says when it fires; without one, placeholders appear as names in capitals.
    package init(_ rule: Rule, example: Finding? = nil, style: TerminalStyle, verbose: Bool = false) {
        self.rule = rule
        self.example = example
        self.style = style
        self.verbose = verbose
    }

    package var text: String {
        var text = "\(style.label(rule.severity)) \(style.bold(TerminalText.clean(rule.id)))\n"
        text += "\(TerminalText.clean(style.language.ended(rule.title)))\n\n"
        text += paragraph(rule.explain)
        text += finding
        text += section(style.either("What to do", "怎么办"), (example?.rule ?? rule).fixes.map(words))
        text += section(style.either("Not to be confused with", "不要混淆"), rule.falsePositives)
        text += section(style.either("Its cases", "各种情形"), listed(rule.cases.map(\.name)))
        text += section(
            style.either("It breaks", "它会破坏"),
            listed(rule.breaks)
        )
        text += section(
            style.either("It can follow from a failure of", "它可能源于以下故障"),
            listed(rule.symptomOf)
        )
        text += section(style.either("It also explains", "它也会引起"), rule.explains)
        text += section(style.either("References", "参考"), rule.references)
        guard verbose else { return text }
        text += section(
            style.either("Parameters, to be set in .rcdoctor.yaml", "参数（在 .rcdoctor.yaml 中设置）"),
            rule.allParameters.map { "\($0.name) = \($0.value.literal) \($0.unit): \($0.meaning)" }
        )
        let found = style.either("The query (rcdoctor facts lists the tables)", "查询（rcdoctor facts 列出各表）")
        return text + "\n\(style.bold(found))\n" + rule.queries.map { indented($0.sql) }.joined(separator: "\n")
    }

    /// A finding as a report shows it.
    private var finding: String {
        guard let example else { return section(style.either("Impact", "影响"), [filled(rule.impact)]) }
        let entry = { (label: String, words: String) in
            TerminalText.entry(
                label,
                words,
                indent: label.isEmpty ? 1 : 2,
                column: label.isEmpty ? 1 : 9,
                width: style.width
            )
        }
        let proof = example.evidence.map { "    \($0.source)  \($0.text)\n" }.joined()
        return "\n\(style.bold(style.either("Example", "示例")))\n" + entry("", example.message)
            + TerminalText.clean(proof)
            + entry(style.either("impact", "影响"), example.impact)
    }

    /// A template with the values of the example.
    private func filled(_ text: String) -> String {
        guard let template = try? Template(text) else { return text }
        guard let example else { return template.generic }
        return template.filled(with: example.row.worded(rule), in: rule.language)
            .trimmingCharacters(in: .whitespacesAndNewlines)
    }

    private func listed(_ names: [String]) -> [String] { names.isEmpty ? [] : [names.joined(separator: ", ")] }

    private func words(_ fix: RuleFix) -> String {
        switch fix {
        case .advice(let text): filled(text)
        case .procedure(_, let title, let risk):
            "\(filled(title)): rcdoctor fix\(rule.fixKind == .choice ? " --only \(rule.id)" : "") (\(style.language.name(of: risk)))"
        case .command(let command):
            "\(filled(command.title)): \(command.run.map(filled).joined(separator: " ")) (\(style.language.name(of: command.risk)))"
        }
    }

    private func section(_ title: String, _ items: [String]) -> String {
        guard !items.isEmpty else { return "" }
        return "\n\(style.bold(title))\n"
            + items.map { TerminalText.entry("-", $0, indent: 2, column: 2, width: style.width) }.joined()
    }

    private func paragraph(_ text: String) -> String {
        TerminalText.wrapped(TerminalText.clean(text.split(separator: "\n").joined(separator: " ")), width: style.width)
            .joined(separator: "\n") + "\n"
    }

    private func indented(_ text: String) -> String {
        TerminalText.clean(text).split(separator: "\n").map { "  \($0)\n" }.joined()
    }
}
