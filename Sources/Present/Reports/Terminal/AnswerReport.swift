import ClusterModel
import Diagnosis
import Facts
import Localization
import RuleFormat
import Rules
package import Symptoms

/// The answer of `why` at a terminal: what is confirmed, what happened, what is open, and what is ruled out.
package struct AnswerReport {
    private let answer: Answer
    /// Nil if nothing was examined.
    private var report: Report?
    private let style: TerminalStyle
    private let verbose: Bool
    /// Possible causes beyond this number are listed only by name.
    private static let maxOpen = 3

    package init(_ answer: Answer, report: Report?, style: TerminalStyle, verbose: Bool = false) {
        self.answer = answer
        self.report = report
        // An answer does not print the next step of the scan, so its problems must show their advice.
        self.report?.nextStep = nil
        self.style = style
        self.verbose = verbose
    }

    package var text: String {
        let head = report.map { TerminalHead(report: $0, style: style, verbose: verbose).title + "\n" } ?? ""
        return summary + head + symptomDetails + connectionFailure + confirmed + urgent + load
            + (leadsWithObservations ? "" : observations) + gaps + events + open
            + ruledOut + "\n" + footer
    }

    /// The measured cause or a statement that the servers are not at fault, followed by notable observations.
    private var summary: String {
        var sentence = answer.causes(.confirmed).first?.summary
        if answer.causes(.confirmed).isEmpty, answer.complaint.symptom.measures == .load,
            let busiest = answer.load.first,
            answer.coversAllNodes, answer.load.allSatisfy(\.isIdleAndQuick),
            busiest.seconds >= 2
        {
            let worst = (answer.load.map(\.worstMilliseconds).max() ?? 0) + 1
            sentence = style.localized(
                """
                The servers were not slow during the \(busiest.seconds) s measurement. They were at most \
                \(busiest.busyPercent)% busy and replied to every PING within \(worst) ms.
                """
            )
        }
        let text = (sentence.map(bold) ?? "") + (leadsWithObservations ? observations : "")
        return text.isEmpty ? "" : text + "\n"
    }

    /// Observations come first only if there is nothing more important to say.
    private var leadsWithObservations: Bool { answer.causes(.confirmed).isEmpty && urgent.isEmpty }

    private var observations: String {
        // The observations would repeat a measured cause.
        guard verbose || answer.causes.allSatisfy({ $0.summary == nil }) else { return "" }
        return answer.observations.map { entry(style.localized("observed"), text: $0) }.joined()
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
        guard let first = answer.load.first, verbose || answer.complaint.symptom.measures == .load else { return "" }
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
        text += list(style.localized("settings"), items: answer.settings)
        return text + list(style.localized("also seen"), items: complaint.others.map(\.name))
    }

    /// The connection error, if no node could be examined and no cause is confirmed.
    private var connectionFailure: String {
        guard let diagnosis = report?.diagnosis, diagnosis.cluster.reachable == 0, answer.causes(.confirmed).isEmpty,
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

    private var confirmed: String {
        var shown: Set<String> = []
        var text = ""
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
            for problem in new {
                text += "\n" + block(problem)
            }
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

    private var events: String {
        let lines =
            answer.events.map { event in
                let time = event.secondsAgo.map { Formatter.duration(Int64($0), in: style.language) }
                return entry(
                    time.map { style.localized("\($0) ago") } ?? style.localized("earlier"),
                    text: event.text
                )
            } + (report?.recentProblems ?? []).map { entry(style.localized("watch"), text: $0.text) }
        return section(style.localized("Recent events"), blocks: lines)
    }

    private var ruledOut: String {
        let causes = answer.causes(.ruledOut)
        guard verbose else { return list(style.localized("ruled out"), items: causes.map(\.name)) }
        let blocks = causes.map { cause in
            TerminalText.entry(style.cross, text: cause.title, indent: 2, column: 2, width: style.width)
                + evidence(cause.evidence)
        }
        return section(style.localized("Ruled out by this scan"), blocks: blocks)
    }

    private var open: String {
        let causes = answer.causes(.open)
        // Once a cause is confirmed, the others matter only if there is evidence for them.
        let likely = causes.filter { answer.causes(.confirmed).isEmpty || !$0.evidence.isEmpty }
        let shown = verbose ? causes : Array(likely.prefix(Self.maxOpen))
        let brief = causes.dropFirst(shown.count).map(\.name)
        var blocks = shown.enumerated().map { index, cause in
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
        if !brief.isEmpty {
            let note = style.localized(" (-v shows how to check them)")
            blocks.append(entry(style.localized("others"), text: brief.joined(separator: ", ") + note))
        }
        if shown.isEmpty { return section(style.localized("Possible causes, without evidence"), blocks: blocks) }
        let title =
            answer.causes(.confirmed).isEmpty
            ? style.localized("Possible causes, most likely first") : style.localized("Other possible causes")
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

    private var footer: String {
        guard let report else {
            let message = style.localized(
                "No server was examined. To test these causes, add the address that the application uses:"
            )
            return TextWrap.lines(message, width: style.width - 2).map { "  \($0)\n" }.joined()
                + "    rcdoctor why \"MESSAGE\" HOST:PORT\n"
        }
        let confirmed = answer.causes(.confirmed)
        let related = confirmed.flatMap { problems(of: $0) }
        let others = answer.otherProblems
        var text =
            confirmed.isEmpty && urgent.isEmpty ? "  \(style.localized("No cause is confirmed."))\n" : ""
        if !others.isEmpty {
            let named = others.prefix(3).map { "\($0.rule.id) (\(style.language.name(of: $0.severity)))" }
            let more = others.count > 3 ? ", \(style.ellipsis)" : ""
            let scan = report.command("scan")
            let note = style.localized("; \(scan) shows them")
            text += entry(style.localized("also found"), text: named.joined(separator: ", ") + more + note)
        }
        // The cause is repeated, because the top of a long answer scrolls off the screen.
        if let title = confirmed.first.flatMap({ problems(of: $0).first?.findings.first?.rule.title })
            ?? confirmed.first?.title
        {
            let verdict =
                confirmed.first?.summary ?? style.language.addingFullStop(to: style.localized("Root cause: \(title)"))
            text += (text.isEmpty ? "" : "\n") + bold(verdict)
        }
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

    private func entry(_ label: String, text: String) -> String {
        TerminalText.entry(label, text: text, indent: 2, column: 11, width: style.width)
    }

    private func clean(_ text: String) -> String { TerminalText.clean(text) }
}
