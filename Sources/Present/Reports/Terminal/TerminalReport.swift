import ClusterModel
package import Diagnosis
import Facts
import Localization
import Platform
import RuleFormat
package import Rules
import Samples
import UserText

/// The report for a terminal: the root causes with their consequences, then the verdict and the next step.
package struct TerminalReport {
    private let report: Report
    private let style: TerminalStyle
    private let verbose: Bool

    /// Whether every problem has its advice, for a reader who can't ask for a verbose report.
    package var showsAllAdvice = false

    package init(_ report: Report, style: TerminalStyle, verbose: Bool = false) {
        self.report = report
        self.verbose = verbose
        self.style = style
    }

    package var text: String {
        let isDuringElection = report.nextStep?.waitSeconds != nil && !verbose
        let text = (isDuringElection ? duringElection : overview + problems + traffic + background) + verdict + nextStep
        return String(text.drop(while: \.isNewline))
    }

    private var head: TerminalHead { TerminalHead(report: report, style: style, verbose: verbose) }

    private var overview: String { report.followsRepair && !verbose ? "" : head.text }

    private var details: VerboseDetails { VerboseDetails(report: report, style: style) }

    private var outlines: [ProblemOutline] {
        report.outlines(in: style.language, atLeast: verbose ? .full : showsAllAdvice ? .essential : .name)
    }

    private var problems: String {
        var text = ""
        var followsShortProblem = false
        for outline in outlines {
            let isShort = outline.detail < .essential
            text += (isShort && followsShortProblem ? "" : "\n") + ProblemBlock(outline, style: style).text
            followsShortProblem = isShort
        }
        return text
    }

    /// The log events, and everything that limits the result.
    private var background: String {
        let remarks = verbose ? details.text + saved + leftOut : details.brokenRules + unevaluatedRules
        let notes = silentNodes + mutedAndNotes + recentProblems + remarks + permissions + unexaminedHosts
        // Without a blank line, the notes would look like a part of the last problem.
        let needsGap = !notes.isEmpty && (verbose || report.isCapture || !report.isQuiet)
        return logEvents + (needsGap ? "\n" : "") + notes + missing
    }

    private var traffic: String {
        guard let capture, verbose || report.isCapture && !report.followsRepair else { return "" }
        return capture.tables
    }

    private var hasWarnings: Bool { report.diagnosis.problems.contains { $0.severity >= .warning } }

    private var verdict: String {
        let counts = verbose ? report.counts(style) : ""
        return "\n" + head.headline + report.answerLines(style)
            + (counts.isEmpty ? "" : TerminalText.folded("  " + counts, indent: 2, width: style.width)) + hint
    }

    /// Where to find more, if the report has omitted advice or has found nothing.
    private var hint: String {
        if outlines.contains(where: { $0.detail < .essential && $0.problem.severity == .warning }) {
            return paragraph(style.localized("-v shows all evidence and the advice for warnings."))
        }
        return report.followsRepair ? "" : why
    }

    /// Only the errors, without advice: most of the report will be out of date in a few seconds.
    private var duringElection: String {
        head.title + report.diagnosis.errorSummary(style) + "\n"
            + paragraph(style.localized("Use -v to see all findings."))
    }

    /// The maximum number of unresponsive nodes to name.
    private static let maxSilent = 10

    private var capture: CaptureText? {
        report.capture.map { CaptureText(overview: $0, style: style, verbose: verbose) }
    }

    /// The latest log events of pasted text, where their order often explains the fault.
    private var logEvents: String {
        guard report.diagnosis.isFromPastedText, !verbose, let facts = report.facts,
            let recentEvents = withWarningOnFailure(
                "the events of the logs can't be shown",
                do: { try RecentLogEvents(facts, limit: 6) }
            ), recentEvents.events.count > 1
        else { return "" }
        return "\n" + recentEvents.text(style, labels: report.labels)
    }

    private var notExamined: String { style.localized("not examined") }

    /// Nodes that returned only some replies, or none without a finding that reports it.
    private var silentNodes: String {
        let reported = Set(report.diagnosis.findings.flatMap(\.nodes))
        let silent = report.diagnosis.collection.filter { fact in
            let isFile = CollectorName.files.contains(fact.collector) && fact.status == .unreachable
            let isUncounted = fact.collector == .slotKeys && [.timedOut, .unreachable].contains(fact.status)
            let isHost = fact.collector == .host && fact.status == .unreachable
            return isFile || isUncounted || isHost
                || (fact.collector == .connect && ![.ok, .notAsked].contains(fact.status))
        }
        let unreported = silent.filter { $0.collector != .connect || !reported.contains($0.node) }
        let queries = CollectorName.answeredByNodes + CollectorName.queries
        let unanswered = report.diagnosis.collection.filter { $0.status == .timedOut && queries.contains($0.collector) }
        let firstUnanswered = unanswered.grouped { $0.node }.compactMap(\.first)
        let denied = report.diagnosis.collection.filter { $0.collector != .connect && $0.status == .denied }
        // One line for each command, not for each node.
        let refusals = denied.grouped { $0.collector }.map { facts in
            let first = facts[0]
            let nodes = Set(facts.map(\.node)).count
            let place = nodes > 1 ? style.language.localized("\(nodes, "node")") : report.labels[first.node]
            let command = first.collector.rawValue
            return style.localized("\(command) on \(place): ") + (first.detail ?? "")
        }
        return
            entries(
                notExamined,
                items: (unreported + firstUnanswered).map {
                    report.labels.applied(toError: $0.detail ?? "\($0.node): \($0.status.rawValue)")
                }
            )
            + entries(style.localized("not allowed"), items: refusals)
    }

    /// Lists entries; long lists are truncated unless verbose.
    private func entries(_ title: String, items: [String]) -> String {
        var shown = verbose ? items : Array(items.prefix(Self.maxSilent))
        let left = items.count - shown.count
        if left > 0, let last = shown.indices.last { shown[last] += style.language.andMoreLikeIt(left) }
        return shown.map {
            TerminalText.entry(title, text: $0.printable, indent: 2, column: 14, width: style.width)
        }.joined()
    }

    /// Muted and baseline findings, which are counted (or named with -v), and mutes that no longer apply.
    private var mutedAndNotes: String {
        let diagnosis = report.diagnosis
        var text = ""
        if diagnosis.mutedCount > 0 {
            let count = style.language.muted(diagnosis.mutedCount)
            text += "  \(count)" + (verbose ? ":\n" : " \(style.localized("(-v lists them)"))\n")
        }
        if verbose {
            for finding in diagnosis.findings {
                guard let reason = finding.muteReason else { continue }
                let line = "\(finding.rule.id): \(finding.message) (\(reason))"
                text += entry(style.localized("known"), text: line)
            }
        }
        for note in diagnosis.notes {
            text += entry(style.localized("note"), text: note)
        }
        return text
    }

    private var recentProblems: String {
        let label = style.localized("earlier")
        let events = report.recentProblems
        if verbose || events.isEmpty { return events.map { entry(label, text: $0.text) }.joined() }
        let summary = style.localized("\(events.count, "event") in the last 24 hours")
        return entry(label, text: "\(summary) \(style.localized("(-v lists them)"))")
    }

    /// Why rules were not evaluated on a capture that looks healthy, one line per reason.
    private var unevaluatedRules: String {
        capture == nil || hasWarnings ? "" : details.unevaluated
    }

    private func paragraph(_ text: String) -> String { TerminalText.paragraph(text, indent: 2, width: style.width) }

    private func entry(_ label: String, text: String) -> String {
        TerminalText.entry(label, text: text.printable, indent: 2, column: 15, width: style.width)
    }

    /// Host rules with partial coverage, if more hosts could be examined.
    private var unexaminedHosts: String {
        // The hosts of a cloud service are inaccessible.
        guard report.diagnosis.cluster.service == nil else { return "" }
        let unexamined = report.diagnosis.outcomes.compactMap(\.hosts).filter { $0.seen < $0.all }
        guard let least = unexamined.min(by: { $0.seen < $1.seen }), !report.isCapture else { return "" }
        let collection = report.diagnosis.collection
        let hosts = collection.filter { $0.collector == .host }
        let areAllSeen = !hosts.isEmpty && hosts.allSatisfy { $0.status == .ok }
        if report.hasHosts || areAllSeen || hosts.contains(where: { $0.status == .unreachable }) {
            // --ssh would add nothing. Hosts that refused are listed above; for the others, list what was missing.
            let missing = collection.filter { CollectorName.files.contains($0.collector) && $0.status == .notAsked }
            return entries(
                notExamined,
                items: missing.compactMap { fact in fact.detail.map { "\(report.labels[fact.node]): \($0)" } }
            )
        }
        let count = least.all - least.seen
        let which =
            count == least.all
            ? style.localized("the hosts") : style.localized("\(count) of \(least.all) hosts")
        return entry(
            notExamined,
            text: style.localized("logs, files and kernel settings of \(which) (add --ssh)")
        )
    }

    private var missing: String {
        let commands = report.diagnosis.missingOutputs.map { "    \($0.printable)\n" }
        return commands.isEmpty
            ? "" : "\n  \(InputList(report, language: style.language).missingTitle)\n" + commands.joined()
    }

    /// The suggested ACL command, never wrapped so that it can be copied.
    private var permissions: String {
        guard let line = PermissionsAdvice.line(report.diagnosis) else { return "" }
        let lead = style.localized("For a complete scan, run this on each node, with your ACL user as NAME:")
        return paragraph(lead) + "    \(line)\n"
    }

    private var saved: String {
        report.snapshot.map { "  \(style.localized("saved")) \($0.printable)\n" } ?? ""
    }

    private var nextStep: String {
        report.closingStep(after: outlines, isVerbose: verbose, in: style.language)?
            .text(style, labels: report.labels) ?? ""
    }

    private var why: String {
        guard report.mentionsWhy else { return "" }
        let message = style.localized("If the application still fails:")
        let command = report.connection.command("why", arguments: ["\"MESSAGE\""] + report.connection.targetPlaceholder)
        return "  \(message) \(command.printable)\n"
    }

    /// A note on the user data that was not stored.
    private var leftOut: String {
        let facts = report.diagnosis.leftOut
        guard !facts.isEmpty else { return "" }
        let list = facts.map { $0.count.plural($0.what) }.joined(separator: ", ")
        let note = style.localized("(--include-user-data keeps them)")
        return paragraph("\(style.localized("not saved:")) \(list) \(note)")
    }
}

extension NextStep {
    /// The command is never wrapped, so that it can be copied.
    package func text(_ style: TerminalStyle, labels: NodeLabels) -> String {
        let lead = style.localized("Next step: ")
        let paragraph = TerminalText.paragraph(lead + labels.applied(to: text), indent: 2, width: style.width)
        let second = alternative.map {
            TerminalText.paragraph(labels.applied(to: $0.precondition), indent: 2, width: style.width)
                + "    \($0.command.printable)\n"
        }
        return "\n" + paragraph.dropFirst(2) + (command.map { "    \($0.printable)\n" } ?? "") + (second ?? "")
    }
}
