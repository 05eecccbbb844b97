import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Foundation
import Nodes
import Platform
import Reports
import RuleFormat
import RuleLoading

/// Prints a report and writes the files that were asked for.
struct ReportWriter {
    let flags: ReportFlags
    /// Prints something else in place of the report; files are not affected.
    var customOutput: ((Report) throws -> Data)?
    /// Whether a clean scan of running nodes ends with a pointer to `rcdoctor why`.
    var mentionsWhy = true
    /// Replaces the next step that follows from the state of the nodes.
    var nextStep: NextStep?
    /// Whether the report follows the output of a repair, which has named the deployment.
    var followsRepair = false

    /// Saves what was examined, and reports it.
    ///
    /// - Parameter anonymize: whether written files use pseudonyms; the terminal always shows the real names.
    func write(_ examination: Examination, with book: RuleBook, anonymize: Bool = false) async throws {
        var report = try Report(examination)
        report.samples = examination.sample.nodes
        report.nextStep = nextStep ?? report.nextStep
        report.recentProblems = PastProblem.recent(for: examination, in: flags.languageFlags.language)
        report.mentionsWhy =
            mentionsWhy && report.source.kind == "live"
            && examination.diagnosis.unmutedFindings.allSatisfy { $0.severity < .error }
        let anonymized = anonymize ? try await PseudonymFile.anonymize(examination, with: book.examiner) : nil
        report.snapshot = try SnapshotWriter(save: flags.save).write(
            examination,
            hidden: anonymized,
            fixes: report.fixes
        )
        try write(report, inFiles: anonymized.map { try Report($0) })
        guard anonymize else { return }
        let paths = try [flags.save].compactMap { $0 } + flags.files().map { $0.1 }
        Output.progress("anonymized: \(paths.joined(separator: ", ")). The report above shows the real names.")
    }

    /// Exits with the status for this diagnosis.
    func exit(_ diagnosis: Diagnosis) throws {
        if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
        if diagnosis.unmutedFindings.contains(where: { $0.severity >= flags.failOn }) {
            throw ExitCode(ExitStatus.findings.rawValue)
        }
        if diagnosis.verdict == .incomplete { throw ExitCode(ExitStatus.incomplete.rawValue) }
    }

    private func write(_ report: Report, inFiles shared: Report?) throws {
        var report = report
        var shared = shared ?? report
        report.language = flags.languageFlags.language
        shared.language = flags.languageFlags.language
        for (format, path) in try flags.files() {
            try ReportFile.write(data(shared, format: format, style: plainStyle), to: path)
        }
        report.followsRepair = followsRepair
        Output.result(try customOutput?(report) ?? data(report, format: flags.format, style: style))
    }

    /// The style of a terminal report that is written to a file.
    private var plainStyle: TerminalStyle {
        TerminalStyle(color: false, unicode: true, width: 100, language: flags.languageFlags.language)
    }

    var style: TerminalStyle { flags.languageFlags.style(color: flags.color) }

    private func data(_ report: Report, format: ReportFlags.Format, style: TerminalStyle) throws -> Data {
        switch format {
        case .json: try JSONReport.data(report)
        case .jsonl: try JSONLinesReport.data(report)
        case .html: Data(try HTMLReport(report).text.utf8)
        case .markdown: Data(MarkdownReport(report, verbose: flags.verbose).text.utf8)
        case .sarif: try SARIFReport.data(report)
        case .junit: Data(JUnitReport(report).text.utf8)
        case .prometheus: Data(PrometheusReport(report).text.utf8)
        case .terminal where flags.brief: Data(BriefReport(report, style: style).text.utf8)
        case .terminal: Data(TerminalReport(report, style: style, verbose: flags.verbose).text.utf8)
        }
    }
}
