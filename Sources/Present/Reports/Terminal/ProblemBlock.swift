import ClusterModel
package import Diagnosis
import Localization
import RuleFormat
import UserText

/// Formats one problem for a terminal: its findings and evidence, impact, remedy and consequences.
package struct ProblemBlock {
    private let outline: ProblemOutline
    private let style: TerminalStyle

    /// A problem that is the subject of its report, and so has its evidence and remedy at any severity.
    package init(_ problem: Problem, in report: Report, style: TerminalStyle, verbose: Bool) {
        let detail: ProblemOutline.Detail = verbose ? .full : problem.isAdvisory ? .name : .essential
        self.init(
            ProblemOutline(problem: problem, detail: detail, report: report, language: style.language),
            style: style
        )
    }

    init(_ outline: ProblemOutline, style: TerminalStyle) {
        self.outline = outline
        self.style = style
    }

    package var text: String {
        guard outline.detail > .name else { return name + consequences }
        var text = problem.title(style) + "\n"
        for statement in outline.statements {
            text += line(statement.text, indent: 2) + evidence(statement.evidence)
        }
        if let basis = outline.basis { text += line(basis, indent: 2) }
        text += clues
        if let impact = outline.impact { text += entry(style.localized("impact"), text: impact) }
        return text + remedy + consequences
    }

    private var problem: Problem { outline.problem }

    /// The severity and the rule, with the message or the title; a title that does not fit gets a line of its own.
    private var name: String {
        let start = problem.title(style)
        let messages = problem.findings.count == 1 ? problem.findings.map(\.message) : []
        let endings = (messages + [problem.rule.title]).map { "  " + $0 }
        guard let ending = firstFitting(endings, after: start) else {
            return start + "\n" + line(problem.rule.title, indent: 2)
        }
        return start + ending + "\n"
    }

    /// The first of the endings that fits on the rest of the line.
    private func firstFitting(_ endings: [String], after start: String) -> String? {
        let room = style.width - TextWidth.withoutColours(start)
        return endings.map(\.printable).first { TextWidth.of($0) <= room }
    }

    private func evidence(_ lines: [Evidence]) -> String {
        let limit = min(42, style.width / 2)
        let width = lines.map { TextWidth.of($0.source) }.filter { $0 <= limit }.max() ?? 0
        let longestWord = { (text: String) in text.split(separator: " ").map { TextWidth.of($0) }.max() ?? 0 }
        return lines.map { proof in
            let source = proof.source.printable
            // What does not fit its column gets a line of its own.
            if TextWidth.of(source) > width || longestWord(proof.text) > style.width - width - 6 {
                return line(source, indent: 4) + line(proof.text, indent: 6)
            }
            return TerminalText.entry(source, text: proof.text, indent: 4, column: width + 2, width: style.width)
        }.joined()
    }

    /// The clues that fit into `Clue.limit` lines, or all clues in a verbose report.
    private var clues: String {
        guard !outline.clues.isEmpty else { return "" }
        var text = line(style.language.cluesIntroduction, indent: 2)
        var linesLeft = outline.detail == .full ? Int.max : Clue.limit
        for clue in outline.clues {
            let item = TerminalText.entry("-", text: clue, indent: 2, column: 2, width: style.width)
            let lineCount = item.count(where: \.isNewline)
            guard lineCount <= linesLeft else { continue }
            text += item
            linesLeft -= lineCount
        }
        return text
    }

    private var remedy: String {
        let repair = outline.repairSize.map { outline.report.connection.command("fix") + $0 }
        let pointer = outline.isAdviceInNextStep ? style.localized("see the next step below") : nil
        return ([repair, pointer].compactMap(\.self) + outline.advice).enumerated().map { index, paragraph in
            entry(index == 0 ? style.localized("fix") : style.localized("also"), text: paragraph)
        }.joined()
    }

    private var consequences: String {
        let consequences = outline.consequences
        let label = style.localized("consequence")
        return consequences.enumerated().map { index, consequence in
            let isLast = index == consequences.count - 1
            let name = "\(style.label(consequence.severity)) \(consequence.rule.printable)"
            let start = "  \(isLast ? style.corner : style.branch) \(name)   \(label)"
            let endings = consequence.messages.isEmpty ? consequence.extents.map { style.localized(" (\($0))") } : []
            let details = consequence.messages + [consequence.witness].compactMap(\.self)
            return start + (firstFitting(endings, after: start) ?? "") + "\n"
                + details.map { line($0, indent: 6, trunk: !isLast) }.joined()
        }.joined()
    }

    private func line(_ text: String, indent: Int, trunk: Bool = false) -> String {
        let start =
            trunk
            ? "  " + style.trunk + String(repeating: " ", count: indent - 3) : String(repeating: " ", count: indent)
        return TerminalText.wrapped(text.printable, width: style.width - indent)
            .map { start + $0 + "\n" }.joined()
    }

    private func entry(_ label: String, text: String) -> String {
        TerminalText.entry(label, text: text, indent: 2, column: 9, width: style.width)
    }
}

extension Problem {
    fileprivate func title(_ style: TerminalStyle) -> String {
        "\(style.label(severity)) \(style.bold(rule.id.printable))"
    }
}

extension Finding {
    /// The severity, the rule and the message, without evidence or advice.
    package func summary(_ style: TerminalStyle) -> String {
        "\(style.label(severity)) \(style.bold(rule.id.printable))\n"
            + TerminalText.paragraph(message, indent: 2, width: style.width)
    }
}

extension Diagnosis {
    /// The rule and the first messages of each problem that leads to an error, without evidence or advice.
    package func errorSummary(_ style: TerminalStyle) -> String {
        problems.filter { $0.severity >= .error }.map { problem in
            let messages = problem.findings.prefix(ProblemOutline.maxSimilar).map {
                TerminalText.paragraph($0.message, indent: 2, width: style.width)
            }
            return "\n" + problem.title(style) + "\n" + messages.joined()
        }.joined()
    }
}
