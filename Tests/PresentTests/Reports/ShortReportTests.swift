import Diagnosis
import Localization
import Reports
import RuleFormat
import SampleCluster
import Testing

/// What the default report says, and what it leaves to -v.
@Suite struct ShortReportTests {
    private let style = TerminalStyle(color: false, unicode: true, width: 80)

    private func rule(_ id: String, severity: Severity) -> Rule {
        var rule = SampleRule.rule(id, severity: severity, sql: "SELECT node FROM node WHERE node = '127.0.0.1:9001'")
        rule.title = "A node is full"
        rule.subjects = ["node"]
        rule.message = "The message of \(id) is too long to share a line with the severity and the rule"
        rule.impact = "The impact of \(id)."
        return rule
    }

    private func report(_ rules: [Rule]) throws -> Report {
        var report = try SampleReport.report(SampleReport.healthyStore(), rules: rules)
        report.snapshot = "/state/last.rcd"
        report.mentionsWhy = true
        return report
    }

    private func terminal(_ report: Report, verbose: Bool = false) -> String {
        TerminalReport(report, style: style, verbose: verbose).text
    }

    private func bothFormats(_ report: Report) -> [String] { [terminal(report), MarkdownReport(report).text] }

    @Test("a healthy cluster takes at most 14 lines, with or without notices", arguments: 0...4)
    func healthy(notices: Int) throws {
        let text = terminal(try report((0..<notices).map { rule("a/notice-\($0)", severity: .notice) }))
        #expect(text.count(where: \.isNewline) <= 14, "\(text)")
        #expect(text.ranges(of: "All slots are served").count == 1, "\(text)")
    }

    @Test("-v adds what the short report omits", arguments: ["/state/last.rcd", "1 rule:", "The impact of a/notice."])
    func verbose(detail: String) throws {
        let report = try report([rule("a/notice", severity: .notice)])
        #expect(!terminal(report).contains(detail))
        #expect(terminal(report, verbose: true).contains(detail))
    }

    @Test(
        "beside an error, a lesser problem keeps its impact only if data may be lost",
        arguments: [Severity.notice, .warning],
        [false, true]
    )
    func dataLoss(severity: Severity, warnsOfDataLoss: Bool) throws {
        var lesser = rule("a/lesser", severity: severity)
        lesser.warnsOfDataLoss = warnsOfDataLoss
        for text in bothFormats(try report([rule("a/error", severity: .error), lesser])) {
            #expect(text.contains("\(severity.rawValue.uppercased()) a/lesser"), "\(text)")
            #expect(text.contains("The impact of a/lesser.") == warnsOfDataLoss, "\(text)")
        }
    }

    @Test("a notice keeps its title where the line has no room for it")
    func longNotice() throws {
        var notice = rule("a/notice-with-a-long-name", severity: .notice)
        notice.title = "A node has a setting that is worth a longer description"
        #expect(terminal(try report([notice])).contains("NOTICE \(notice.id)\n  \(notice.title)\n"))
    }

    @Test("a finding whose message is blank has the title of its rule")
    func blankMessage() throws {
        var notice = rule("a/notice", severity: .notice)
        notice.sql = "SELECT node, '' AS detail FROM node WHERE node = '127.0.0.1:9001'"
        notice.message = "{detail}"
        #expect(try report([notice]).diagnosis.findings.map(\.message) == [notice.title])
    }

    @Test("-v begins with the findings, and counts the rules that were not evaluated by reason")
    func unevaluatedRules() throws {
        let unevaluated = (1...3).map { SampleRule.rule("z/unseen-\($0)", sql: "SELECT node FROM slot_keys") }
        let report = try report([rule("a/warning", severity: .warning)] + unevaluated)
        for text in [terminal(report, verbose: true), MarkdownReport(report, verbose: true).text] {
            #expect(text.contains(/(?s)WARNING a.warning.*3 rules: CLUSTER COUNTKEYSINSLOT/), "\(text)")
            #expect(text.ranges(of: "COUNTKEYSINSLOT").count == 1, "\(text)")
        }
    }

    @Test("the next step makes no claim about urgency")
    func urgency() throws {
        var warning = rule("a/warning", severity: .warning)
        warning.harm = .later
        #expect(terminal(try report([warning])).contains("Next step: Follow the advice for "))
        let notice = rule("a/notice", severity: .notice)
        #expect(terminal(try report([notice])).hasSuffix("Next step: Add -v to read the notices.\n"))
    }

    @Test("the next step does not repeat the finding")
    func manualStep() throws {
        var report = try report([rule("a/error", severity: .error)])
        let finding = try #require(report.diagnosis.findings.first)
        report.nextStep = NextStep(finding.manualFixRequest(in: .english) + "\nFree some space.\n  df -h")
        for text in bothFormats(report) {
            #expect(text.ranges(of: "The message of a/error").count == 1, "\(text)")
            #expect(text.contains("Manually fix a/error."), "\(text)")
            #expect(text.contains("  df -h\n"), "\(text)")
        }
    }

    @Test("the sentence that scripts search for stays on one line at any width")
    func unbrokenVerdict() throws {
        let report = try report([rule("a/error", severity: .error)])
        for width in 40...60 {
            let text = TerminalReport(report, style: TerminalStyle(color: false, unicode: true, width: width)).text
            #expect(text.contains("All slots are served."), "\(text)")
        }
    }

    @Test("a repair ends with the remaining problems and the verdict")
    func afterRepair() throws {
        var repaired = try report([])
        repaired.followsRepair = true
        #expect(terminal(repaired) == "All slots are served. No problems found.\n")
        var unrepaired = try report([rule("a/error", severity: .error), rule("a/warning", severity: .warning)])
        unrepaired.followsRepair = true
        #expect(terminal(unrepaired).hasPrefix("ERROR a/error\n"))
        #expect(terminal(unrepaired).contains("The impact of a/warning."))
    }
}
