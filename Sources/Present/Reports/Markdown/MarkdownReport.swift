import ClusterModel
import Diagnosis
import Localization
import RuleFormat
import Rules
import Samples

/// The report as Markdown for a ticket or a chat, readable even when it is not rendered.
package struct MarkdownReport {
    private let report: Report
    private let verbose: Bool

    /// - Parameter verbose: adds all evidence, the repair steps and the rules that were not evaluated.
    package init(_ report: Report, verbose: Bool = false) {
        self.report = report
        self.verbose = verbose
    }

    package var text: String {
        let diagnosis = report.diagnosis
        let targets = report.labels[report.source.targets].map(Markdown.escaped).joined(separator: " ")
        var blocks = [
            "# rcdoctor: \(language.name(of: diagnosis.verdict))", Markdown.escaped(report.headline(language)),
            "\(targets), \(report.source.started), rcdoctor \(report.toolVersion)",
        ]
        let answers = AnswerText.all(of: report, in: language).map { text in
            "- **\(text.question): \(text.value)**\(language.localized(", "))\(Markdown.escaped(text.reason))"
        }
        if !answers.isEmpty { blocks.insert(answers.joined(separator: "\n"), at: 2) }
        let inputs = InputList(report, language: language)
        let lines = inputs.entries(namesAll: verbose).map { "\($0.title): \($0.text)" }
        if !lines.isEmpty { blocks.append(list(lines)) }
        if !diagnosis.isFromPastedText, diagnosis.cluster.nodes > 0 { blocks.append(summary) }
        let outlines = report.outlines(in: language, atLeast: verbose ? .full : .name)
        blocks += outlines.filter { $0.detail > .name }.flatMap(problem)
        blocks += notices(outlines.filter { $0.detail == .name })
        blocks += notEvaluated
        if !diagnosis.missingOutputs.isEmpty {
            blocks += [inputs.missingTitle, Markdown.code(diagnosis.missingOutputs.joined(separator: "\n"))]
        }
        blocks += nextStep(after: outlines)
        return blocks.joined(separator: "\n\n") + "\n"
    }

    private var language: Language { report.language }

    private var summary: String {
        let cluster = report.diagnosis.cluster
        let isCluster = cluster.topology == .cluster
        let head =
            isCluster
            ? language.localized("| nodes | responded | masters | replicas | slots served | state |")
            : language.localized("| nodes | responded | masters | replicas | Sentinels | state |")
        return """
            \(head)
            |---|---|---|---|---|---|
            | \(cluster.nodes) | \(cluster.reachable + cluster.refusing) | \(cluster.masters) | \(cluster.replicas) \
            | \(isCluster ? "\(cluster.slotsServed)/16384" : "\(cluster.sentinels)") | \(Markdown.escaped(cluster.state)) |
            """
    }

    private func list(_ items: [String]) -> String { items.map { "- \(Markdown.escaped($0))" }.joined(separator: "\n") }

    private func name(of rule: String, severity: Severity) -> String {
        "\(language.name(of: severity).uppercased()) \(rule)"
    }

    private func problem(_ outline: ProblemOutline) -> [String] {
        let statements = outline.statements
        let heading = name(of: outline.problem.rule.id, severity: outline.problem.severity)
        var blocks = ["## \(Markdown.escaped(heading))", list(statements.map(\.text))]
        let evidence = statements.flatMap(\.evidence).withoutDuplicates.map { "\($0.source): \($0.text)" }
        if !evidence.isEmpty { blocks.append(Markdown.code(evidence.joined(separator: "\n"))) }
        if let basis = outline.basis { blocks.append(Markdown.escaped(basis)) }
        if !outline.clues.isEmpty { blocks += [language.cluesIntroduction, list(outline.clues)] }
        if let impact = outline.impact {
            blocks.append("**\(language.localized("Impact:"))** \(Markdown.escaped(impact))")
        }
        if let size = outline.repairSize {
            blocks.append(language.localized("**Fix:** `\(report.connection.command("fix"))`") + size)
            let steps = outline.repairSteps.map { "\(report.labels[$0.on])  \($0.run)" }
            if verbose { blocks.append(Markdown.code(steps.joined(separator: "\n"))) }
        }
        if case let advice = outline.advice, !advice.isEmpty {
            blocks += [language.localized("**Manual steps:**"), Markdown.code(advice.joined(separator: "\n\n"))]
        }
        if !outline.consequences.isEmpty {
            blocks += [language.localized("**Consequences:**"), list(outline.consequences.flatMap(items))]
        }
        return blocks
    }

    private func items(for consequence: ProblemOutline.Consequence) -> [String] {
        let name = name(of: consequence.rule, severity: consequence.severity)
        let texts = consequence.messages.isEmpty ? Array(consequence.extents.prefix(1)) : consequence.messages
        let witness = consequence.witness.map { language.localized(" (\($0))") } ?? ""
        return (texts.isEmpty ? [name] : texts.map { "\(name): \($0)" }).map { $0 + witness }
    }

    private func notices(_ outlines: [ProblemOutline]) -> [String] {
        let lines = outlines.flatMap { outline in
            let rule = outline.problem.rule
            return ["\(name(of: rule.id, severity: outline.problem.severity)): \(rule.title)"]
                + outline.consequences.flatMap(items)
        }
        return lines.isEmpty ? [] : ["## \(language.localized("Notices"))", list(lines)]
    }

    /// Most rules that were not evaluated don't apply to the deployment, so a short report lists only broken rules.
    private var notEvaluated: [String] {
        let broken = report.diagnosis.outcomes.compactMap { outcome -> String? in
            if case .broken(let reason) = outcome.status { "\(outcome.rule.id): \(reason)" } else { nil }
        }
        let skipped = broken + (verbose ? report.unevaluatedRules(in: language) : [])
        return skipped.isEmpty ? [] : ["## \(language.localized("Not evaluated"))", list(skipped)]
    }

    private func nextStep(after outlines: [ProblemOutline]) -> [String] {
        guard let step = report.closingStep(after: outlines, in: language) else { return [] }
        // The lines after the first may contain commands.
        let lines = report.labels.applied(to: step.text).split(separator: "\n").map(String.init)
        let rest = lines.dropFirst() + [step.command].compactMap(\.self)
        let second = step.alternative.map {
            [Markdown.escaped(report.labels.applied(to: $0.precondition)), Markdown.code($0.command)]
        }
        return ["## \(language.localized("Next step"))"] + lines.prefix(1).map(Markdown.escaped)
            + (rest.isEmpty ? [] : [Markdown.code(rest.joined(separator: "\n"))]) + (second ?? [])
    }
}
