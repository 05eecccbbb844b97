import ArgumentParser
import Diagnosis
import Examination
import Foundation
import Reports
import RuleFormat
import RuleLoading
import Samples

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
        var report = try makeReport(on: examination)
        var anonymized: Examination?
        if anonymize { anonymized = try await PseudonymFile.anonymize(examination, with: book.examiner) }
        let snapshotWriter = SnapshotWriter(save: flags.save)
        report.snapshot = try snapshotWriter.write(examination, hidden: anonymized, fixes: report.fixes)
        if let anonymized {
            try writeFiles(of: Report(anonymized))
        } else {
            try writeFiles(of: report)
        }
        try printResult(report)
        if anonymize { try printAnonymizedPaths() }
    }

    /// Throws the exit code for this diagnosis, unless that code is 0.
    func exit(_ diagnosis: Diagnosis) throws {
        if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
        let hasFailingFinding = diagnosis.unmutedFindings.contains { $0.severity >= flags.failOn }
        if hasFailingFinding { throw ExitCode(ExitStatus.findings.rawValue) }
        if diagnosis.verdict == .incomplete { throw ExitCode(ExitStatus.incomplete.rawValue) }
    }

    private func makeReport(on examination: Examination) throws -> Report {
        var report = try Report(examination)
        report.servers = examination.listedServers
        if let nextStep { report.nextStep = nextStep }
        report.recentProblems = PastProblem.recent(for: examination, in: flags.languageFlags.language)
        let isLive = report.source.kind == "live"
        let hasError = examination.diagnosis.unmutedFindings.contains { $0.severity >= .error }
        report.mentionsWhy = mentionsWhy && isLive && !hasError
        return report
    }

    private func writeFiles(of report: Report) throws {
        var report = report
        report.language = flags.languageFlags.language
        for (format, path) in try flags.files() {
            try ReportFile.write(render(report, as: format, style: fileStyle), to: path)
        }
    }

    private func printResult(_ report: Report) throws {
        var report = report
        report.language = flags.languageFlags.language
        report.followsRepair = followsRepair
        if let customOutput {
            Output.result(try customOutput(report))
        } else if flags.format == .terminal {
            Output.result(terminalText(of: report, style: style))
        } else {
            Output.result(try render(report, as: flags.format, style: style))
        }
    }

    private func printAnonymizedPaths() throws {
        var paths = try flags.files().map(\.path)
        if let snapshotPath = flags.save { paths.insert(snapshotPath, at: 0) }
        Output.progress("anonymized: \(paths.joined(separator: ", ")). The report above shows the real names.")
    }

    /// The style of a terminal report that is written to a file.
    private var fileStyle: TerminalStyle {
        TerminalStyle(color: false, unicode: true, width: 100, language: flags.languageFlags.language)
    }

    var style: TerminalStyle { flags.languageFlags.style(color: flags.color) }

    private func render(_ report: Report, as format: ReportFlags.Format, style: TerminalStyle) throws -> Data {
        switch format {
        case .json: try JSONReport.data(report)
        case .jsonl: try JSONLinesReport.data(report)
        case .html: Data(try HTMLReport(report).text.utf8)
        case .markdown: Data(MarkdownReport(report, verbose: flags.verbose).text.utf8)
        case .sarif: try SARIFReport.data(report)
        case .junit: Data(JUnitReport(report).text.utf8)
        case .prometheus: Data(PrometheusReport(report).text.utf8)
        case .terminal: Data(TerminalText.guarded(terminalText(of: report, style: style)).utf8)
        }
    }

    private func terminalText(of report: Report, style: TerminalStyle) -> String {
        flags.brief
            ? BriefReport(report, style: style).text : TerminalReport(report, style: style, verbose: flags.verbose).text
    }
}
