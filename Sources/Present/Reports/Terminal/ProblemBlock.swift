import ClusterModel
package import Diagnosis
import Facts
import Localization
import RuleFormat
import Rules

/// Formats one problem for a terminal: its findings and evidence, impact, remedy and consequences.
package struct ProblemBlock {
    private let problem: Problem
    private let report: Report
    private let style: TerminalStyle
    private let verbose: Bool
    /// The number of distinct findings of one rule that are listed; the rest are only counted.
    private static let shown = 6
    /// The limit for findings that differ only in nodes and numbers.
    fileprivate static let shownAlike = 3
    private static let shownIfVerbose = 100

    package init(_ problem: Problem, in report: Report, style: TerminalStyle, verbose: Bool) {
        self.verbose = verbose
        self.problem = problem
        self.report = report
        self.style = style
    }

    package var text: String {
        if problem.isAdvisory, !verbose { return advisory }
        var text = problem.title(style)
        // Unlike an address, the name of a container may look like any other word.
        let names = Set(
            problem.findings.flatMap(\.nodes).map(\.text).compactMap(report.labels.pod).flatMap(\.similarityKey)
        )
        let groups = problem.findings.grouped { $0.message.similarityKey.filter { !names.contains($0) } }
        for (index, alike) in groups.prefix(verbose ? .max : Self.shown).enumerated() {
            text += findings(alike, isFirst: index == 0)
        }
        if !verbose, groups.count > Self.shown {
            text += "  \(style.language.moreLikeIt(groups.dropFirst(Self.shown).joined().count))\n"
        }
        if let impact = problem.findings.first?.impact { text += entry(style.localized("impact"), text: impact) }
        return text + remedy + consequences
    }

    /// One line for each finding; the message gets a line of its own if both don't fit.
    private var advisory: String {
        let plainTitle = "\(style.language.name(of: problem.severity)) \(problem.rule.id)  "
        return problem.findings.map { finding in
            let message = TerminalText.clean(finding.message)
            guard TextWidth.of(plainTitle + message) <= style.width else { return finding.summary(style) }
            return problem.title(style).dropLast() + "  \(message)\n"
        }.joined()
    }

    /// Formats similar findings: evidence for the first only and, if there are many, just the locations of the rest.
    private func findings(_ alike: [Finding], isFirst: Bool) -> String {
        let listed = verbose ? Self.shownIfVerbose : alike.count <= Self.shownAlike ? alike.count : 1
        var text = ""
        for (index, finding) in alike.prefix(listed).enumerated() {
            let count = verbose ? .max : index > 0 ? 0 : isFirst ? Int.max : 1
            // Skip evidence that the message already quotes.
            let proof = finding.evidence.filter {
                !(finding.message.hasPrefix($0.source) && finding.message.hasSuffix($0.text))
            }
            text += line(finding.message, indent: 2) + evidence(proof.prefix(count))
        }
        let rest = alike.dropFirst(listed)
        guard !rest.isEmpty else { return text }
        var nodes = rest.compactMap(place).withoutDuplicates
        if nodes == alike.prefix(1).compactMap(place) { nodes = [] }
        let names = nodes.prefix(Self.shown) + (nodes.count > Self.shown ? [style.ellipsis] : [])
        let more = style.language.moreLikeIt(rest.count)
        return text + line(names.isEmpty ? more : style.language.tally(more, parts: Array(names)), indent: 2)
    }

    /// The file or the node that the message is about.
    private func place(_ finding: Finding) -> String? {
        ([finding.row["file"]?.text].compactMap(\.self) + report.labels[finding.nodes] + finding.nodes.map(\.text))
            .first {
                finding.message.contains($0)
            }
    }

    private func evidence(_ lines: ArraySlice<Evidence>) -> String {
        let limit = min(42, style.width / 2)
        let width = lines.map { TextWidth.of($0.source) }.filter { $0 <= limit }.max() ?? 0
        let longestWord = { (text: String) in text.split(separator: " ").map { TextWidth.of($0) }.max() ?? 0 }
        return lines.map { proof in
            let source = TerminalText.clean(proof.source)
            // What does not fit its column gets a line of its own.
            if TextWidth.of(source) > width || longestWord(proof.text) > style.width - width - 6 {
                return line(source, indent: 4) + line(proof.text, indent: 6)
            }
            return TerminalText.entry(source, text: proof.text, indent: 4, column: width + 2, width: style.width)
        }.joined()
    }

    private var remedy: String {
        let own = problem.findings.compactMap { report.fixes[$0.id] }
        let steps = Set(own.flatMap(\.steps)).count
        let label = style.localized("fix")
        var text = ""
        if steps > 0 {
            let risk = own.filter(\.available).map(\.risk).max() ?? .safe
            let details = [style.language.localized("\(steps, "step")\(hint: "short")"), style.language.name(of: risk)]
                .joined(separator: style.localized(", "))
            text += entry(label, text: report.command("fix") + style.localized(" (\(details))"))
        }
        let pending = own.map(\.advice.text).filter { !$0.isEmpty }
        if let next = report.nextStep, !pending.isEmpty, pending.allSatisfy(next.advice.text.contains) {
            return text
                + entry(
                    text.isEmpty ? label : style.localized("also"),
                    text: style.localized("see the next step below")
                )
        }
        let advice = problem.mergedAdvice(from: report, in: style.language, keepsAll: verbose)
        for paragraph in advice.prefix(verbose ? Self.shownIfVerbose : Self.shownAlike) {
            text += entry(text.isEmpty ? label : style.localized("also"), text: paragraph.text)
        }
        if !verbose, case let left = advice.count - Self.shownAlike, left > 0 {
            text += entry("", text: style.localized("-v shows \(left) more."))
        }
        return text
    }

    private var consequences: String {
        let groups = Dictionary(grouping: problem.consequences, by: \.rule.id)
            .sorted { ($1.value[0].severity, $0.key) < ($0.value[0].severity, $1.key) }
        guard !groups.isEmpty else { return "" }
        var text = "  \(style.trunk)\n"
        for (index, group) in groups.enumerated() {
            let mark = index == groups.count - 1 ? style.corner : style.branch
            let findings = group.value
            let more = findings.count > 1 ? style.language.andMoreLikeIt(findings.count - 1) : ""
            let id = TerminalText.clean(findings[0].rule.id)
            text += "  \(mark) \(style.label(findings[0].severity)) \(id)   \(style.localized("consequence"))\n"
            text += line(findings[0].message + more, indent: 6, trunk: index < groups.count - 1)
        }
        return text
    }

    private func line(_ text: String, indent: Int, trunk: Bool = false) -> String {
        let start =
            trunk
            ? "  " + style.trunk + String(repeating: " ", count: indent - 3) : String(repeating: " ", count: indent)
        return TerminalText.wrapped(TerminalText.clean(text), width: style.width - indent)
            .map { start + $0 + "\n" }.joined()
    }

    private func entry(_ label: String, text: String) -> String {
        TerminalText.entry(label, text: text, indent: 2, column: 9, width: style.width)
    }
}

extension Problem {
    fileprivate func title(_ style: TerminalStyle) -> String {
        "\(style.label(severity)) \(style.bold(TerminalText.clean(rule.id)))\n"
    }
}

extension Finding {
    /// The severity, the rule and the message, without evidence or advice.
    package func summary(_ style: TerminalStyle) -> String {
        "\(style.label(severity)) \(style.bold(TerminalText.clean(rule.id)))\n"
            + TerminalText.paragraph(message, indent: 2, width: style.width)
    }
}

extension Diagnosis {
    /// The rule and the first messages of each problem that leads to an error, without evidence or advice.
    package func errorSummary(_ style: TerminalStyle) -> String {
        problems.filter { $0.severity >= .error }.map { problem in
            let messages = problem.findings.prefix(ProblemBlock.shownAlike).map {
                TerminalText.paragraph($0.message, indent: 2, width: style.width)
            }
            return "\n" + problem.title(style) + messages.joined()
        }.joined()
    }
}
