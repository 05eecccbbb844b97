import Diagnosis
import Examination
import Facts
import Localization
import RuleFormat
import RuleLoading
import Rules
import TestSupport
import Testing

@testable import Reports

/// What the terminal shows for the facts of real faults.
@Suite struct RecordedReportTests {
    private static let chinese = Dictionary(
        uniqueKeysWithValues: StockRules.all.compactMap { rule in
            texts[rule.id].map { (rule.id, rule.translated(by: $0, languageCode: "zh")) }
        }
    )
    private static let texts = StockTexts.all(in: .chinese)

    @Test(
        "the report fits 80 columns, commands aside, and its last screen has a true verdict and the next step",
        arguments: Sweep.of(RecordedCase.names)
    )
    func report(_ name: String) async throws {
        let examination = try await RecordedCase.named(name).examination
        let outcomes = examination.diagnosis.outcomes.filter { !$0.rows.isEmpty }.map {
            RuleOutcome(rule: Self.chinese[$0.rule.id] ?? $0.rule, status: $0.status)
        }
        let english = try report(examination.diagnosis, examination: examination)
        let text = expectFit(english, in: .english)
        expectFit(
            try report(Diagnosis(outcomes: outcomes, store: examination.store), examination: examination),
            in: .chinese
        )
        for mistake in [" 1 time", " 0 s ago", " 1 keys", " 1 nodes", " 1 rules"] {
            #expect(!text.contains(mistake), "\(text)")
        }

        expectEssentials(of: english.diagnosis, in: text)

        let (headline, cluster) = (english.headline(.english), examination.diagnosis.cluster)
        let screen = text.split(separator: "\n", omittingEmptySubsequences: false).suffix(24).joined()
        #expect(screen.filter { $0 != " " }.contains(headline.filter { $0 != " " }), "\(text)")
        #expect(screen.contains("Next step:") == !examination.diagnosis.problems.allSatisfy(\.isAdvisory), "\(text)")
        let isHarmless = headline.contains("ll slots are served") || headline.contains(" is up.")
        if cluster.slotsDown > 0 { #expect(!isHarmless && !text.contains("state: ok"), "\(text)") }
        if examination.diagnosis.unmutedFindings.contains(where: { $0.clientEffect != .unproved }) {
            // All slots may be served although clients of a replica fail, but the verdict must begin with that failure.
            #expect(!isHarmless || headline.lowercased().contains("root cause"), "\(headline)")
        }
        if name.hasPrefix("healthy-") { #expect(!headline.contains("Root cause"), "\(headline)") }
        if examination.kind == .files { #expect(headline.contains("Only files were examined"), "\(headline)") }
        if examination.kind == .capture { #expect(headline.contains("his capture"), "\(headline)") }
    }

    /// The short report names every rule with a finding, and keeps every warning about data loss.
    private func expectEssentials(of diagnosis: Diagnosis, in text: String) {
        let unwrapped = text.filter { !$0.isWhitespace && $0 != "│" }
        for problem in diagnosis.problems {
            #expect(text.contains("\n\(problem.severity.rawValue.uppercased()) \(problem.rule.id)"), "\(text)")
            for consequence in problem.consequences {
                #expect(text.contains(" \(consequence.rule.id)   consequence"), "\(text)")
            }
            let impacts = problem.findings.prefix(1).filter(\.warnsOfDataLoss).map(\.impact)
            let messages = problem.consequences.filter(\.warnsOfDataLoss).prefix(1).map(\.message)
            for warning in impacts + messages {
                #expect(unwrapped.contains(warning.filter { !$0.isWhitespace }), "\(text)")
            }
        }
    }

    private func report(_ diagnosis: Diagnosis, examination: Examination) throws -> Report {
        Report(
            diagnosis: diagnosis,
            source: ReportSource(kind: examination.kind.rawValue, targets: ["10.0.0.11:7000"], started: "", seconds: 1),
            toolVersion: "1.0.0",
            fixes: Examination(
                kind: examination.kind,
                store: examination.store,
                diagnosis: diagnosis,
                sample: examination.sample,
                started: "",
                targets: [],
                seconds: 0
            ).adviceOnly,
            facts: examination.store,
            capture: try CaptureOverview(examination.store)
        )
    }

    @discardableResult
    private func expectFit(_ report: Report, in language: Language) -> String {
        let style = TerminalStyle(color: false, unicode: true, width: 80, language: language)
        let text = TerminalReport(report, style: style).text
        let commands =
            report.fixes.values.flatMap(\.advice).flatMap(\.commands) + ["ACL SETUSER NAME", "frame.number in"]
        for line in text.split(separator: "\n") where TextWidth.of(line) > 80 {
            let isOneWord = line.split(separator: " ").count == 1
            #expect(isOneWord || commands.contains { line.contains($0) }, "\(line)")
        }
        return text
    }
}
