import ClusterModel
import Diagnosis
import Facts
import Localization
import RuleFormat
import Rules

/// Selects what a report says about one problem; the terminal and Markdown reports only format the selection.
struct ProblemOutline {
    /// How much is said, in ascending order.
    enum Detail: Comparable {
        /// The severity and the rule, with the message or the title.
        case name
        /// The messages, without evidence or advice.
        case message
        /// The messages, the first lines of evidence, the impact and the remedy.
        case essential
        case full
    }

    /// The message of one finding, which may stand for similar findings.
    struct Statement {
        let text: String
        var evidence: [Evidence] = []
    }

    /// The consequences that one rule has found.
    struct Consequence {
        let severity: Severity
        let rule: String
        /// See `extents(of:)`.
        let extents: [String]
        /// Empty unless the report is verbose, or the findings warn of data loss.
        let messages: [String]
        /// The evidence for the link; nil in a short report if the consequence must follow.
        let witness: String?
    }

    let problem: Problem
    let detail: Detail
    let report: Report
    let language: Language

    /// The limit for findings of one rule that have different messages, and for the places in a list.
    private static let maxDistinct = 6
    /// The limit for findings that differ only in nodes and numbers, if one can't stand for the others.
    static let maxSimilar = 3
    private static let maxIfFull = 100

    var statements: [Statement] {
        guard detail > .name else { return [] }
        // Unlike an address, the name of a container may look like any other word.
        let pods = problem.findings.flatMap(\.nodes).map(\.text).compactMap(report.labels.pod)
        let names = Set(pods.flatMap(\.similarityKey))
        let groups = problem.findings.grouped { $0.message.similarityKey.filter { !names.contains($0) } }
        let shown = groups.prefix(detail == .full ? .max : Self.maxDistinct)
        let omitted = groups.dropFirst(shown.count).joined().count
        return shown.flatMap(statements) + (omitted > 0 ? [Statement(text: language.moreLikeIt(omitted))] : [])
    }

    /// The clues to an unknown cause, one line each.
    var clues: [String] { detail > .name ? problem.clues.map { $0.line(in: language) } : [] }

    /// The sentence that marks an inference; nil for an observation.
    var basis: String? { detail > .name ? problem.findings.first?.basisText(in: language) : nil }

    var impact: String? {
        problem.findings.first { detail >= .essential || $0.warnsOfDataLoss }?.impact
    }

    /// The steps of the automatic repair; empty if there is none, or if the remedy is omitted.
    var repairSteps: [FixSummary.Step] { fixes.flatMap(\.steps).withoutDuplicates }

    /// The size and the risk of the automatic repair, as ` (15 steps, disruptive)`.
    var repairSize: String? {
        let count = repairSteps.count
        guard count > 0 else { return nil }
        let risk = fixes.filter(\.available).map(\.risk).max() ?? .safe
        let details = language.list([language.localized("\(count, "step")\(hint: "short")"), language.name(of: risk)])
        return language.localized(" (\(details))")
    }

    /// Whether the next step has all the advice, which is then not repeated.
    var isAdviceInNextStep: Bool {
        let texts = fixes.map(\.advice.text).filter { !$0.isEmpty }
        guard let next = report.nextStep, !texts.isEmpty else { return false }
        return texts.allSatisfy(next.advice.text.contains)
    }

    /// Paragraphs of manual steps, with commands indented by two spaces.
    var advice: [String] {
        guard detail >= .essential, !isAdviceInNextStep else { return [] }
        let all = problem.mergedAdvice(from: report, in: language, keepsAll: detail == .full).map(\.text)
        guard detail < .full, all.count > Self.maxSimilar else { return Array(all.prefix(Self.maxIfFull)) }
        return all.prefix(Self.maxSimilar) + [language.localized("-v shows \(all.count - Self.maxSimilar) more.")]
    }

    /// The most severe consequences come first.
    var consequences: [Consequence] {
        let byRule = problem.consequences.grouped(by: \.rule.id).map { findings in
            let isQuoted = detail == .full || findings.contains(where: \.warnsOfDataLoss)
            return Consequence(
                severity: findings.map(\.severity).max() ?? problem.severity,
                rule: findings[0].rule.id,
                extents: extents(of: findings),
                messages: isQuoted ? statements(for: findings).map(\.text) : [],
                witness: findings.compactMap(\.witness).first { detail == .full || $0 != .necessity }?.text(
                    in: language
                )
            )
        }
        return byRule.sorted { ($1.severity, $0.rule) < ($0.severity, $1.rule) }
    }

    /// Alternative descriptions of what is affected, the longest first: the places, or the number of nodes.
    private func extents(of findings: [Finding]) -> [String] {
        let places = language.shortList(of: findings.compactMap(place).withoutDuplicates)
        let nodes = findings.compactMap(\.nodes.first).withoutDuplicates
        let count = nodes.count > 1 ? language.localized("\(nodes.count, "node")") : ""
        return [places, count].filter { !$0.isEmpty }
    }

    private var fixes: [FixSummary] { detail < .essential ? [] : problem.findings.compactMap { report.fixes[$0.id] } }

    /// Lists the first of several similar findings, and only the places of the others.
    private func statements(for similar: [Finding]) -> [Statement] {
        let listsAll = detail == .full || similar.count <= Self.maxSimilar && !differOnlyInPlace(similar)
        let listed = similar.prefix(listsAll ? Self.maxIfFull : 1)
        let omitted = similar.dropFirst(listed.count)
        return listed.map { finding in
            let suffix = finding.id == listed.last?.id ? mention(of: omitted, after: finding) : ""
            return Statement(text: finding.message + suffix, evidence: evidence(for: finding))
        }
    }

    /// Whether a list of places can stand for the findings; the amounts of data at risk are never omitted.
    private func differOnlyInPlace(_ findings: [Finding]) -> Bool {
        Set(findings.compactMap(place)).count == findings.count && !findings.contains(where: \.warnsOfDataLoss)
    }

    private func mention(of omitted: ArraySlice<Finding>, after listed: Finding) -> String {
        guard !omitted.isEmpty else { return "" }
        let places = omitted.compactMap(place).withoutDuplicates
        guard places.contains(where: { $0 != place(of: listed) }) else { return language.andMoreLikeIt(omitted.count) }
        let names = places.prefix(Self.maxDistinct) + (places.count > Self.maxDistinct ? ["..."] : [])
        return language.localized(" (\(language.tally(language.moreLikeIt(omitted.count), parts: Array(names))))")
    }

    private func evidence(for finding: Finding) -> [Evidence] {
        if detail == .full { return finding.additionalEvidence }
        guard detail == .essential, finding.id == problem.findings.first?.id else { return [] }
        return finding.mainEvidence
    }

    /// The file or the node that the message is about.
    private func place(of finding: Finding) -> String? {
        let file = [finding.row["file"]?.text].compactMap(\.self)
        return (file + report.labels[finding.nodes] + finding.nodes.map(\.text)).first { finding.message.contains($0) }
    }
}

extension Finding {
    /// The sentence that says what an inference rests on; nil for an observation.
    func basisText(in language: Language) -> String? {
        restsOn.map {
            rule.basis == .inferredCause
                ? language.localized("The cause is inferred from \($0).")
                : language.localized("This is inferred from \($0).")
        }
    }
}

extension Clue {
    /// The age as a phrase such as `5 s ago`; nil if the clue has no time.
    func age(in language: Language) -> String? {
        secondsAgo.map { language.localized("\(Formatter.duration(Int64($0), in: language)) ago") }
    }

    /// The text, followed by the age if that is known.
    func line(in language: Language) -> String {
        guard let age = age(in: language) else { return text }
        return text + language.localized(" (\(age))")
    }
}

extension Language {
    /// The sentences that introduce the clues of a problem.
    var cluesIntroduction: String { localized("The cause is unknown. These facts may explain it:") }
}

extension Report {
    /// The problems of a scan; those that can wait are shortened, so that the others stay on the screen.
    func outlines(in language: Language, atLeast minimum: ProblemOutline.Detail) -> [ProblemOutline] {
        diagnosis.problems.map {
            ProblemOutline(problem: $0, detail: max(minimum, detail(of: $0)), report: self, language: language)
        }
    }

    private func detail(of problem: Problem) -> ProblemOutline.Detail {
        let warnsOfDataLoss = problem.findings.contains(where: \.warnsOfDataLoss)
        // A repair ends with all that is left to do, including the optional repairs of warnings.
        let defersWarnings = !followsRepair && diagnosis.problems.contains { $0.severity >= .error }
        return switch problem.severity {
        case .critical, .error: .essential
        case .warning: defersWarnings && !warnsOfDataLoss ? .message : .essential
        case .notice: warnsOfDataLoss ? .message : .name
        }
    }
}
