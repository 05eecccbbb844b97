import Diagnosis
import Localization
import RuleFormat
import Rules

/// The problems, worst first, each with its evidence, impact, remedy and consequences.
struct FindingsSection {
    let report: Report

    /// After the first finding of a problem, this many are listed; the rest is folded.
    private static let listed = 3
    private static let maxCount = 200

    var html: String {
        let problems = report.diagnosis.problems
        let body =
            problems.isEmpty
            ? "<p class=\"nothing \(report.diagnosis.verdict.rawValue)\">\(emptyMessage)</p>"
            : problems.map(article).joined(separator: "\n")
        return """
            <section id="findings" aria-labelledby="findings-title">
            <div class="row"><h2 id="findings-title">\(language.localized("Findings"))</h2>\
            \(problems.isEmpty ? "" : filter(problems))</div>
            \(body)
            </section>
            """
    }

    private var language: Language { report.language }

    private var emptyMessage: String {
        if report.isUnevaluatedCapture { return language.capturesAreNotEvaluated }
        return report.diagnosis.verdict == .incomplete ? language.nothingFoundButIncomplete : language.noProblems
    }

    private func filter(_ problems: [Problem]) -> String {
        let present = Severity.allCases.reversed().filter { severity in problems.contains { $0.severity == severity } }
        let boxes = present.map { severity in
            let name = severity.rawValue
            return """
                <label><input type="checkbox" class="severity-box" value="\(name)" checked> \
                \(language.name(of: severity)) <span class="count">\(report.diagnosis.count(severity))</span></label>
                """
        }
        return """
            <form class="filter" hidden role="search" aria-label="\(language.localized("Filter the findings"))">
            <label><span class="unseen">\(language.localized("Search"))</span><input type="search" id="search" \
            placeholder="\(language.localized("Search findings"))"></label>
            \(boxes.joined())
            <button type="button" id="open-all" data-close="\(language.localized("Collapse all"))">\
            \(language.localized("Expand all"))</button>
            <output id="shown" aria-live="polite" data-words="\(language.localized("{n} of {all} shown"))"></output>
            </form>
            """
    }

    private func article(_ problem: Problem) -> String {
        guard let first = problem.findings.first else { return "" }
        let severity = problem.severity.rawValue
        let basis = first.basisText(in: language).map { "<p>\(HTML.text($0))</p>" } ?? ""
        var body = """
            \(evidence(first))\(others(problem.findings.dropFirst()))\(basis)\(clues(problem))
            <p><strong>\(language.localized("Impact:"))</strong> \(HTML.text(first.impact))</p>
            \(remedy(problem))
            \(consequences(problem))
            <details><summary>\(language.localized("Why this happens"))</summary><p>\(HTML.text(problem.rule.explain.split(separator: "\n").joined(separator: " ")))</p></details>
            """
        // A notice must not take as much room as the problems that need attention.
        if problem.severity == .notice {
            body = "<details><summary>\(language.localized("Details"))</summary>\(body)</details>"
        }
        return """
            <article class="problem \(severity)" data-severity="\(severity)">
            <h3><span class="label">\(language.name(of: problem.severity))</span> \(HTML.text(problem.rule.title)) \
            <code class="rule">\(HTML.text(problem.rule.id))</code></h3>
            <p class="message">\(HTML.text(first.message))</p>\(body)
            </article>
            """
    }

    /// The remaining findings of a problem, each with its evidence collapsed.
    private func others(_ findings: ArraySlice<Finding>) -> String {
        let items = findings.prefix(Self.maxCount).map { finding in
            let message = HTML.text(finding.message)
            return finding.evidence.isEmpty
                ? "<p>\(message)</p>" : "<details><summary>\(message)</summary>\(evidence(finding))</details>"
        }
        guard findings.count > Self.listed else { return items.joined() }
        let more = findings.count > items.count ? "<p>\(language.moreLikeIt(findings.count - items.count))</p>" : ""
        return "<details><summary>\(language.moreLikeIt(findings.count))</summary>\(items.joined())\(more)</details>"
    }

    private func evidence(_ finding: Finding) -> String {
        guard !finding.evidence.isEmpty else { return "" }
        let rows = finding.evidence.map {
            "<tr><th scope=\"row\">\(HTML.text($0.source))</th><td>\(HTML.text($0.text))</td></tr>"
        }
        return
            "<table class=\"evidence\" aria-label=\"\(language.localized("Evidence"))\"><tbody>\(rows.joined())</tbody></table>"
    }

    private func clues(_ problem: Problem) -> String {
        guard !problem.clues.isEmpty else { return "" }
        let items = problem.clues.map { "<li>\(HTML.text($0.line(in: language)))</li>" }
        return "<p>\(language.cluesIntroduction)</p><ul>\(items.joined())</ul>"
    }

    private func remedy(_ problem: Problem) -> String {
        let fixes = problem.findings.compactMap { report.fixes[$0.id] }
        var seen: Set<[String]> = []
        let steps = fixes.flatMap(\.steps).filter { seen.insert([$0.on, $0.run]).inserted }
        var html = ""
        if !steps.isEmpty {
            let risk = language.name(of: fixes.filter { !$0.steps.isEmpty }.map(\.risk).max() ?? .safe)
            let rows = steps.map {
                "<tr><th scope=\"row\">\(HTML.text(report.labels[$0.on]))</th><td>\(HTML.text($0.run))</td></tr>"
            }
            let summary =
                steps.count == 1
                ? language.localized("Show the step")
                : language.localized("Show the \(steps.count) steps")
            html = """
                <h4>\(language.localized("Repair (\(risk))"))</h4>\
                \(Self.copyable("\(report.repairCommand) --apply", in: language))\
                <details><summary>\(summary)</summary><table class="evidence">\(rows.joined())</table></details>
                """
        }
        let texts = problem.mergedAdvice(from: report, in: language, keepsAll: true).map {
            $0.map(self.html(of:)).joined()
        }
        if let first = texts.first { html += "<h4>\(language.localized("What to do"))</h4>\(first)" }
        if texts.count > 1 {
            html +=
                "<details><summary>\(language.moreLikeIt(texts.count - 1))</summary>\(texts.dropFirst().joined())</details>"
        }
        return html
    }

    private func html(of step: Instruction) -> String {
        // Plain-text advice keeps its line breaks.
        let tag = step.text.contains("\n") ? "pre" : "p"
        return "<\(tag)>\(HTML.text(step.text))</\(tag)>"
            + step.notes.map { "<p class=\"note\">\(HTML.text($0))</p>" }.joined()
            + (step.commands.isEmpty ? "" : Self.copyable(step.commands.joined(separator: "\n"), in: language))
    }

    /// A block of commands whose Copy button stays hidden unless the page's script runs.
    static func copyable(_ commands: String, in language: Language) -> String {
        """
        <div class="copy"><pre tabindex="0">\(HTML.text(commands))</pre>\
        <button type="button" class="copy-button" hidden>\(language.localized("Copy"))</button></div>
        """
    }

    private func consequences(_ problem: Problem) -> String {
        guard !problem.consequences.isEmpty else { return "" }
        let list = problem.consequences.sorted { ($1.severity, $0.rule.id) < ($0.severity, $1.rule.id) }.prefix(
            Self.maxCount
        ).map { finding in
            let witness = finding.witness.map { language.localized(" (\($0.text(in: language)))") } ?? ""
            return """
                <li><span class="label \(finding.severity.rawValue)">\(language.name(of: finding.severity))</span> \
                \(HTML.text(finding.message + witness)) <code class="rule">\(HTML.text(finding.rule.id))</code></li>
                """
        }
        return """
            <details open class="consequences"><summary>\(language.consequences(problem.consequences.count))</summary>\
            <ul>\(list.joined())</ul></details>
            """
    }
}
