import Diagnosis
import Facts
import Localization
import RuleFormat
import Rules

/// Which rules were evaluated, which were not, and the outcome of each query.
struct RulesSection {
    let report: Report

    var html: String {
        var clean = 0
        var fired = 0
        var skipped: [String] = []
        for outcome in report.diagnosis.outcomes {
            switch outcome.status {
            case .clean: clean += 1
            case .fired: fired += 1
            case .notEvaluated(let reason), .broken(let reason):
                skipped.append(
                    "<tr><th scope=\"row\"><code>\(HTML.text(outcome.rule.id))</code></th><td>\(HTML.text(reason))</td></tr>"
                )
            }
        }
        let tally = language.outcomes(
            report.diagnosis.outcomes.count,
            clean: clean,
            fired: fired,
            skipped: skipped.count
        )
        return """
            <section id="rules" aria-labelledby="rules-title">
            <h2 id="rules-title">\(language.localized("Rules"))</h2>
            <p>\(language.addingFullStop(to: tally))</p>
            \(table(language.localized("Not evaluated"), columns: [language.localized("rule"), language.localized("reason")], rows: skipped))
            \(table(
                language.localized("Failed queries"),
                columns: [language.localized("node"), language.localized("query"), language.localized("status"), language.localized("detail")],
                rows: refusals
            ))
            </section>
            """
    }

    private var language: Language { report.language }

    private var refusals: [String] {
        report.diagnosis.collection.filter { $0.status != .ok && $0.status != .unsupported && $0.status != .notAsked }
            .map { fact in
                "<tr><th scope=\"row\">\(HTML.name(report.labels[fact.node]))</th><td>\(HTML.text(fact.collector.rawValue))</td>"
                    + "<td>\(HTML.text(fact.status.rawValue.replacing("_", with: " ")))</td><td>\(HTML.text(fact.detail ?? ""))</td></tr>"
            }
    }

    private func table(_ title: String, columns: [String], rows: [String]) -> String {
        guard !rows.isEmpty else { return "" }
        let head = columns.map { "<th scope=\"col\">\($0)</th>" }.joined()
        return """
            <details><summary>\(title) (\(rows.count))</summary><div class="wide" tabindex="0" role="region" \
            aria-label="\(title)"><table><thead><tr>\(head)</tr></thead><tbody>\(rows.joined(separator: "\n"))</tbody>\
            </table></div></details>
            """
    }
}
