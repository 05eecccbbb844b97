import ClusterModel
package import Diagnosis
import Facts
import Localization
import RuleFormat
import Rules

/// The answer of `why` at a terminal: the confirmed or possible causes, then the verdict and the next step.
///
/// Once a cause is confirmed, the settings, events and checks that help to find one appear only in verbose mode.
package struct AnswerReport {
    private let answer: Answer
    /// Nil if nothing was examined.
    private var report: Report?
    private let style: TerminalStyle
    private let verbose: Bool
    /// Whether settings, events and checks appear beside a confirmed cause, for a reader who can't add `-v`.
    package var keepsDetails = false
    /// Possible causes beyond this number are only counted.
    private static let maxOpen = 3
    /// Unrelated problems beyond this number are only counted.
    private static let maxOtherProblems = 3

    package init(_ answer: Answer, report: Report?, style: TerminalStyle, verbose: Bool = false) {
        self.answer = answer
        self.report = report
        // An answer does not print the next step of the scan, so its problems must show their advice.
        self.report?.nextStep = nil
        self.style = style
        self.verbose = verbose
    }

    package var text: String {
        let head = report.map { TerminalHead(report: $0, style: style, verbose: verbose).title } ?? ""
        let sections = [
            head, symptomDetails, connectionFailure, confirmed, urgent, dataLoss, load, observations, gaps, events,
            clues, open, ruledOut, remarks, footer,
        ]
        return sections.joined()
    }

    private var isConfirmed: Bool { !answer.causes(.confirmed).isEmpty }

    private var showsDetails: Bool { verbose || keepsDetails || !isConfirmed }

    /// Whether a measurement has identified the cause.
    private var isMeasured: Bool { answer.causes.contains { $0.summary != nil } }

    /// The conclusion; nil if it would only repeat a heading.
    private var verdict: String? {
        if let cause = answer.causes(.confirmed).first {
            guard cause.summary == nil, let problem = problems(of: cause).first else { return cause.summary }
            let sentences = style.language.explanation(titled: problem.rule.title, of: problem)
            return style.language.sentences(sentences.map(style.language.addingFullStop))
        }
        guard answer.complaint.symptom.measures == .load, let busiest = answer.load.first, answer.coversAllNodes,
            answer.load.allSatisfy(\.isIdleAndQuick), busiest.seconds >= 2
        else { return answer.urgentProblem == nil ? style.localized("No cause is confirmed.") : nil }
        let worst = (answer.load.map(\.worstMilliseconds).max() ?? 0) + 1
        return style.localized(
            """
            The servers were not slow during the \(busiest.seconds) s measurement. They were at most \
            \(busiest.busyPercent)% busy and replied to every PING within \(worst) ms.
            """
        )
    }

    private var observations: String {
        // The observations would repeat a measured cause.
        guard verbose || !isMeasured else { return "" }
        let quoted = showsDetails ? listedCauses.flatMap(\.evidence).map(\.text) : []
        return answer.observations.filter { !quoted.contains($0) }
            .map { entry(style.localized("observed"), text: $0) }.joined()
    }

    private var gaps: String {
        section(
            style.localized("Limits of the measurement"),
            blocks: answer.gaps.map { TerminalText.entry("-", text: $0, indent: 2, column: 2, width: style.width) }
        )
    }

    private func name(ofPart part: String) -> String {
        switch part {
        case "expiry": style.localized("expiry")
        case "eviction": style.localized("eviction")
        case "network": style.localized("network")
        case "waiting": style.localized("waiting")
        case "rest": style.localized("other")
        default: part
        }
    }

    private var load: String {
        guard let first = answer.load.first, verbose || answer.complaint.symptom.measures == .load && !isMeasured else {
            return ""
        }
        let lines = answer.load.prefix(verbose ? .max : 3).map { node in
            let parts = node.parts.prefix(verbose ? .max : 4).map {
                "\(name(ofPart: $0.name)) \($0.percent)%"
            }
            let rate = Int64(node.commandsPerSecond).grouped
            let figures = style.localized(
                "\(node.busyPercent)% busy, \(rate) commands/s, slowest PING \(node.worstMilliseconds) ms"
            )
            return entry(
                clean(labels[node.node]),
                text: figures + (node.busyPercent < 2 ? "" : "; " + parts.joined(separator: ", "))
            )
        }
        return section(style.localized("Server load, measured for \(first.seconds) s"), blocks: lines)
    }

    private var symptomDetails: String {
        let complaint = answer.complaint
        var text = entry(style.localized("symptom"), text: complaint.symptom.title.text(in: style.language))
        if let library = complaint.library {
            let untested = style.localized(" (advice is based on its source code and is untested)")
            text += entry(
                style.localized("library"),
                text: library.title + (library.testedVersion == nil ? untested : "")
            )
        }
        let details: [String?] = [
            complaint.slot.map { style.localized("slot \($0)") },
            complaint.address.map {
                "\($0)" + (labels.pod(of: $0.description).map { style.localized(" (\($0))") } ?? "")
            } ?? complaint.host,
            complaint.user.map { style.localized("user \($0)") },
            complaint.command.map { style.localized("command \($0)") },
            complaint.timeoutMilliseconds.map { style.localized("timeout \($0) ms") },
        ]
        text += list(style.localized("details"), items: details.compactMap { $0 })
        if showsDetails { text += list(style.localized("settings"), items: answer.settings) }
        return text
            + entries(style.localized("also seen"), texts: complaint.others.map { $0.title.text(in: style.language) })
    }

    /// The connection error, if no node could be examined and no cause is confirmed.
    private var connectionFailure: String {
        guard let diagnosis = report?.diagnosis, diagnosis.cluster.reachable == 0, !isConfirmed,
            let first = diagnosis.collection.first(where: { $0.collector == .connect && $0.status != .ok }),
            let detail = first.detail
        else { return "" }
        let hint = style.localized(" (set REDISCLI_AUTH, or use --askpass)")
        let summary = (detail.contains(first.node.text) ? "" : "\(first.node): ") + detail
        return entry(style.localized("error"), text: summary + (first.status == .denied ? hint : ""))
    }

    /// The problems that have a confirming finding, as its cause or its consequence.
    private func problems(of cause: Answer.Cause) -> [Problem] {
        let ids = Set(cause.findings.map(\.id))
        return (report?.diagnosis.problems ?? []).filter { problem in
            (problem.findings + problem.consequences).contains { ids.contains($0.id) }
        }
    }

    /// The confirmed causes to print, each with the problems that no earlier cause has.
    private var confirmedCauses: [(cause: Answer.Cause, problems: [Problem])] {
        var shown: Set<String> = []
        var causes: [(cause: Answer.Cause, problems: [Problem])] = []
        for cause in answer.causes(.confirmed) {
            let new = problems(of: cause).filter { shown.insert($0.rule.id).inserted }
            // Skip a cause that is already shown as a consequence of an earlier cause.
            if !cause.findings.isEmpty, new.isEmpty { continue }
            // Once a measurement has identified the cause, omit the less specific candidates.
            if !verbose, cause.summary == nil, answer.causes.first?.summary != nil,
                cause.findings.allSatisfy({ $0.severity < .critical })
            {
                continue
            }
            if cause.summary != nil, let line = cause.evidence.first, !shown.insert(line.source + line.text).inserted {
                continue
            }
            causes.append((cause, new))
        }
        return causes
    }

    private var confirmed: String {
        var text = ""
        for (cause, problems) in confirmedCauses {
            let label = style.localized("CONFIRMED")
            let column = TextWidth.of(label) + 1
            let title = TerminalText.wrapped(clean(cause.title), width: style.width - column).map(style.bold)
                .joined(separator: "\n" + String(repeating: " ", count: column))
            text += "\n\(style.painted(label, as: .critical)) \(title)\n"
            if cause.findings.isEmpty {
                text += evidence(cause.evidence)
                text += cause.fix.map { entry(style.localized("fix"), text: advice($0)) } ?? ""
            }
            text += options(cause, indent: 2)
            text += problems.map(block).joined(separator: "\n")
        }
        return text
    }

    private var urgent: String {
        guard let problem = answer.urgentProblem else { return "" }
        return section(
            style.localized("The scan found a critical problem that may be the root cause"),
            blocks: [block(problem)]
        )
    }

    /// The problems that can lose data and are not printed as a cause; these are never only counted.
    private var dataLossProblems: [Problem] {
        let printed = confirmedCauses.flatMap(\.problems).map(\.rule.id)
        return (report?.diagnosis.problems ?? []).filter { problem in
            !printed.contains(problem.rule.id) && problem.rule.id != answer.urgentProblem?.rule.id
                && (problem.findings + problem.consequences).contains(where: \.warnsOfDataLoss)
        }
    }

    private var dataLoss: String {
        let blocks = dataLossProblems.compactMap { problem in
            verbose || problem.rule.harm == .loss
                ? block(problem)
                : (problem.findings + problem.consequences).first(where: \.warnsOfDataLoss)?.summary(style)
        }
        return section(style.localized("The scan also found a risk of data loss"), blocks: blocks)
    }

    /// The clues that are printed below a problem.
    private var printedClues: Set<Clue> {
        let printed = confirmedCauses.flatMap(\.problems) + [answer.urgentProblem].compactMap(\.self)
        return Set(printed.flatMap(\.clues))
    }

    private var events: String {
        guard showsDetails else { return "" }
        let printed = printedClues
        let events = answer.events.filter { !printed.contains($0) }.map { event in
            entry(event.age(in: style.language) ?? style.localized("earlier"), text: event.text)
        }
        let watched = (report?.recentProblems ?? []).map { entry(style.localized("watch"), text: $0.text) }
        return section(style.localized("Recent events"), blocks: events + watched)
    }

    private var clues: String {
        guard showsDetails else { return "" }
        let printed = printedClues
        let items = answer.clues.filter { !printed.contains($0) }.map {
            TerminalText.entry("-", text: $0.line(in: style.language), indent: 2, column: 2, width: style.width)
        }
        return section(style.localized("Other facts that may explain the symptom"), blocks: items)
    }

    private var ruledOut: String {
        guard verbose else { return "" }
        let blocks = answer.causes(.ruledOut).map { cause in
            TerminalText.entry(style.cross, text: cause.title, indent: 2, column: 2, width: style.width)
                + evidence(cause.evidence)
        }
        return section(style.localized("Ruled out by this scan"), blocks: blocks)
    }

    /// The open causes, without those that would only repeat the findings of a confirmed answer.
    private var possibleCauses: [Answer.Cause] {
        let printed = confirmedCauses.flatMap(\.problems) + (isConfirmed ? dataLossProblems : [])
        let explained = Set(printed.flatMap { $0.findings + $0.consequences }.map(\.id))
        return answer.causes(.open).filter { cause in
            cause.suggestingFindings.isEmpty || !cause.suggestingFindings.allSatisfy { explained.contains($0.id) }
        }
    }

    /// The possible causes to print; beside a confirmed cause, only those with evidence of their own.
    private var listedCauses: [Answer.Cause] {
        guard !verbose else { return possibleCauses }
        let likely = possibleCauses.filter { cause in
            !isConfirmed || cause.suggestingFindings.contains { $0.severity >= .error }
                || !isMeasured && !cause.isImplied && !cause.evidence.isEmpty
        }
        return Array(likely.prefix(Self.maxOpen))
    }

    private var open: String {
        guard showsDetails else { return "" }
        let blocks = listedCauses.enumerated().map { index, cause in
            TerminalText.entry(
                "\(index + 1).",
                text: cause.title,
                indent: index < 9 ? 2 : 1,
                column: 3,
                width: style.width
            )
                + evidence(cause.evidence, indent: 5)
                + steps(for: cause)
                + options(cause, indent: 5)
        }
        let title =
            isConfirmed
            ? style.localized("Other possible causes") : style.localized("Possible causes, most likely first")
        return section(title, blocks: blocks)
    }

    /// How to check a possible cause, and its fix if the message names the cause.
    private func steps(for cause: Answer.Cause) -> String {
        var parts = [(label: style.localized("check"), text: advice(cause.check))]
        if cause.isImplied, let fix = cause.fix, fix.text != cause.check.text {
            parts.append((style.localized("fix"), advice(fix)))
        }
        return parts.filter { !$0.text.isEmpty }.map {
            TerminalText.entry($0.label, text: $0.text, indent: 5, column: 7, width: style.width)
        }
        .joined()
    }

    /// The titles of further causes and of unrelated problems, and the counts of what only verbose mode shows.
    private var remarks: String {
        let printed = dataLossProblems.map(\.rule.id)
        let others = answer.otherProblems.filter { !printed.contains($0.rule.id) }
        guard !verbose else {
            let summaries = others.compactMap { $0.findings.first?.summary(style) }
            return section(style.localized("Other problems"), blocks: summaries)
        }
        let serious = others.filter { $0.severity >= .error }.prefix(Self.maxOtherProblems)
        let titles = serious.map { $0.rule.title + style.localized(" (\(style.language.name(of: $0.severity)))") }
        let causeCount = possibleCauses.count - listedCauses.count
        let ruledOutCount = answer.causes(.ruledOut).count
        let problemCount = others.count - serious.count
        let omitted = [
            causeCount > 0 ? style.localized("\(causeCount, "more possible cause")") : nil,
            ruledOutCount > 0 ? style.localized("\(ruledOutCount) ruled out") : nil,
            problemCount > 0 ? style.localized("\(problemCount, "other problem")") : nil,
        ]
        let text =
            entries(style.localized("possible"), texts: showsDetails ? [] : listedCauses.map(\.title))
            + entries(style.localized("also found"), texts: titles)
            + list(style.localized("-v shows"), items: omitted.compactMap(\.self))
        return text.isEmpty ? "" : "\n" + text
    }

    private var footer: String {
        guard let report else {
            let message = style.localized(
                "No server was examined. To test these causes, add the address that the application uses:"
            )
            return "\n" + TextWrap.lines(message, width: style.width - 2).map { "  \($0)\n" }.joined()
                + "    rcdoctor why \"MESSAGE\" HOST:PORT\n"
        }
        let related = answer.causes(.confirmed).flatMap { problems(of: $0) }
        var text = verdict.map { "\n" + bold($0) } ?? ""
        if related.flatMap(\.findings).contains(where: { report.fixes[$0.id]?.available == true }) {
            text += report.dryRunStep(in: style.language)?.text(style, labels: labels) ?? ""
        }
        return text
    }

    private func bold(_ sentence: String) -> String {
        TerminalText.wrapped(clean(sentence), width: style.width).map { style.bold($0) + "\n" }.joined()
    }

    private var labels: NodeLabels { report?.labels ?? NodeLabels() }

    /// The address in the application's message is evidence, so it is not replaced.
    private func advice(_ steps: [Instruction]) -> String {
        labels.excludingAddresses(in: [answer.complaint.address?.description ?? ""]).applied(to: steps).text
    }

    private func block(_ problem: Problem) -> String {
        report.map { ProblemBlock(problem, in: $0, style: style, verbose: verbose).text } ?? ""
    }

    private func options(_ cause: Answer.Cause, indent: Int) -> String {
        guard let library = answer.complaint.library else { return "" }
        return cause.options.map {
            TerminalText.entry(library.name + ":", text: $0, indent: indent, column: 0, width: style.width)
        }.joined()
    }

    private func evidence(_ lines: [Evidence], indent: Int = 4) -> String {
        lines.flatMap { TerminalText.wrapped(clean("\($0.source): \($0.text)"), width: style.width - indent) }
            .map { String(repeating: " ", count: indent) + $0 + "\n" }.joined()
    }

    private func section(_ title: String, blocks: [String]) -> String {
        blocks.isEmpty ? "" : "\n\(style.bold(title))\n" + blocks.joined()
    }

    private func list(_ label: String, items: [String]) -> String {
        items.isEmpty ? "" : entry(label, text: items.joined(separator: ", "))
    }

    private func entries(_ label: String, texts: [String]) -> String { texts.map { entry(label, text: $0) }.joined() }

    private func entry(_ label: String, text: String) -> String {
        TerminalText.entry(label, text: text, indent: 2, column: 11, width: style.width)
    }

    private func clean(_ text: String) -> String { TerminalText.clean(text) }
}
