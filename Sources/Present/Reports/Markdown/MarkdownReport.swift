import ClusterModel
import Diagnosis
import Localization
import RuleFormat
import Rules

/// The report as Markdown for a ticket or a chat, readable even when it is not rendered.
package struct MarkdownReport {
    private let report: Report

    package init(_ report: Report) {
        self.report = report
    }

    package var text: String {
        let diagnosis = report.diagnosis
        let targets = report.labels[report.source.targets].map(Markdown.escaped).joined(separator: " ")
        var blocks = [
            "# rcdoctor: \(language.name(of: diagnosis.verdict))", Markdown.escaped(report.headline(language)),
            "\(targets), \(report.source.started)",
        ]
        let inputs = InputList(report, language: language)
        let lines = inputs.entries().map { "\($0.title): \($0.text)" }
        if !lines.isEmpty { blocks.append(lines.map { "- \(Markdown.escaped($0))" }.joined(separator: "\n")) }
        if !diagnosis.isFromPastedText, diagnosis.cluster.nodes > 0 { blocks.append(summary) }
        blocks += diagnosis.problems.flatMap(problem)
        blocks += notEvaluated
        if !diagnosis.missingOutputs.isEmpty {
            blocks += [inputs.missingTitle, Markdown.code(diagnosis.missingOutputs.joined(separator: "\n"))]
        }
        blocks.append("rcdoctor \(report.toolVersion), \(language.rules(diagnosis.outcomes.count))")
        return blocks.joined(separator: "\n\n") + "\n"
    }

    private var language: Language { report.language }

    private var summary: String {
        let cluster = report.diagnosis.cluster
        let head = language.localized("| nodes | responded | masters | replicas | slots served | state |")
        return """
            \(head)
            |---|---|---|---|---|---|
            | \(cluster.nodes) | \(cluster.reachable + cluster.refusing) | \(cluster.masters) | \(cluster.replicas) \
            | \(cluster.slotsServed)/16384 | \(Markdown.escaped(cluster.state)) |
            """
    }

    private func problem(_ problem: Problem) -> [String] {
        let name = "\(language.name(of: problem.severity).uppercased()) \(problem.rule.id)"
        var blocks = [
            "## \(Markdown.escaped(name))", Markdown.escaped(language.addingFullStop(to: problem.rule.title)),
        ]
        blocks.append(problem.findings.map { "- \(Markdown.escaped($0.message))" }.joined(separator: "\n"))
        if let first = problem.findings.first {
            let proof = first.evidence.map { "\($0.source): \($0.text)" }.joined(separator: "\n")
            if !proof.isEmpty { blocks.append(Markdown.code(proof)) }
            blocks.append("**\(language.localized("Impact:"))** \(Markdown.escaped(first.impact))")
        }
        let fixes = problem.findings.compactMap { report.fixes[$0.id] }
        let steps = fixes.flatMap(\.steps).map { "\(report.labels[$0.on])  \($0.run)" }.withoutDuplicates
        if !steps.isEmpty {
            let command = report.command("fix")
            blocks.append(language.localized("**Fix:** `\(command)` would run"))
            blocks.append(Markdown.code(steps.joined(separator: "\n")))
        }
        for advice in problem.mergedAdvice(from: report, in: language, keepsAll: true) {
            blocks.append(language.localized("**Manual steps:**"))
            blocks.append(Markdown.code(advice.text))
        }
        if !problem.consequences.isEmpty {
            let list = problem.consequences.map { "- \(Markdown.escaped("\($0.rule.id): \($0.message)"))" }
            blocks.append(language.localized("**Consequences:**") + "\n\n" + list.joined(separator: "\n"))
        }
        return blocks
    }

    private var notEvaluated: [String] {
        let skipped = report.diagnosis.outcomes.compactMap { outcome -> String? in
            switch outcome.status {
            case .notEvaluated(let reason), .broken(let reason):
                "- \(Markdown.escaped("\(outcome.rule.id): \(reason)"))"
            case .fired, .clean: nil
            }
        }
        return skipped.isEmpty
            ? [] : ["## \(language.localized("Not evaluated"))", skipped.joined(separator: "\n")]
    }
}
