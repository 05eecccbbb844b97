import ClusterModel
package import Diagnosis
import Facts
import Localization
import RuleFormat
import Rules
import UserText

/// The answer of `why` at a terminal: the confirmed or possible causes, then the verdict and the next step.
///
/// Problems are printed as in a scan. Verbose mode adds what does not fit on one screen.
package struct AnswerReport {
    private static let maxOpen = 5
    /// Further possible causes are listed only while their section fits into this many lines.
    private static let maxOpenLines = 16
    /// The limit for events and for unrelated problems.
    private static let maxItems = 4

    private let answer: Answer
    /// Nil if nothing was examined.
    private var report: Report?
    private let style: TerminalStyle
    private let verbose: Bool
    /// Whether events and checks appear beside a confirmed cause, for a reader who can't add `-v`.
    package var keepsDetails = false

    package init(_ answer: Answer, report: Report?, style: TerminalStyle, verbose: Bool = false) {
        self.answer = answer
        self.report = report
        // An answer does not print the next step of the scan, so its problems must show their advice.
        self.report?.nextStep = nil
        self.style = style
        self.verbose = verbose
    }

    /// The guesses for a text that was not recognized, each with the command that follows it up.
    package static func text(of guesses: [Guess], style: TerminalStyle) -> String {
        let items = guesses.map { guess in
            let command = guess.kind == .symptom ? "why \(guess.name) HOST:PORT" : "explain \(guess.name)"
            let text = "\(guess.title)\n  rcdoctor \(command)"
            return TerminalText.entry("?", text: text, indent: 2, column: 2, width: style.width)
        }
        let title = style.localized("Guesses from the words of the text, without evidence")
        return items.isEmpty ? "" : "\n\(style.bold(title))\n" + items.joined()
    }

    package var text: String {
        let head = report.map { TerminalHead(report: $0, style: style, verbose: verbose).title } ?? ""
        let urgent = section(
            style.localized("The scan found a critical problem that may be the root cause"),
            answer.urgentProblem.map { [block($0)] } ?? []
        )
        let open = openBlocks
        let title =
            isConfirmed
            ? style.localized("Other possible causes") : style.localized("Possible causes, most likely first")
        return head + symptom + confirmed + urgent + dataLoss + measurement + clues + section(title, open)
            + remarks(listedCauses: open.count) + footer
    }

    private var isConfirmed: Bool { answer.causes.first?.status == .confirmed }
    private var isMeasured: Bool { answer.causes.contains { $0.summary != nil } }
    private var showsDetails: Bool { verbose || keepsDetails || !isConfirmed }
    private var labels: NodeLabels { report?.labels ?? NodeLabels() }

    private var symptom: String {
        let complaint = answer.complaint
        let untested = style.localized(" (advice is based on its source code and is untested)")
        let details: [String?] = [
            complaint.slot.map { style.localized("slot \($0)") },
            complaint.address.map {
                "\($0)" + (labels.pod(of: $0.description).map { style.localized(" (\($0))") } ?? "")
            } ?? complaint.host,
            complaint.user.map { style.localized("user \($0)") },
            complaint.command.map { style.localized("command \($0)") },
            complaint.timeoutMilliseconds.map { style.localized("timeout \($0) ms") },
        ]
        return entry(style.localized("symptom"), [answer.titles.first])
            + entry(
                style.localized("library"),
                [complaint.library.map { $0.title + ($0.testedVersion == nil ? untested : "") }]
            )
            + entry(style.localized("details"), details)
            + entry(style.localized("settings"), showsDetails ? answer.settings : [])
            + answer.titles.dropFirst().map { entry(style.localized("also seen"), [$0]) }.joined()
            + entry(style.localized("error"), [connectionFailure])
    }

    /// The connection error, if no node could be examined and no cause is confirmed.
    private var connectionFailure: String? {
        guard let diagnosis = report?.diagnosis, diagnosis.cluster.reachable == 0, !isConfirmed,
            let first = diagnosis.collection.first(where: { $0.collector == .connect && $0.status != .ok }),
            let detail = first.detail
        else { return nil }
        let hint = first.status == .denied ? style.localized(" (set REDISCLI_AUTH, or use --askpass)") : ""
        return (detail.contains(first.node.text) ? "" : "\(first.node): ") + detail + hint
    }

    /// The problems that have a confirming finding, as their cause or consequence; the verdict states a measured one.
    private func problems(of cause: Answer.Cause) -> [Problem] {
        let ids = Set(cause.findings.map(\.id))
        return (cause.summary == nil ? report?.diagnosis.problems ?? [] : []).filter { problem in
            (problem.findings + problem.consequences).contains { ids.contains($0.id) }
        }
    }

    /// The confirmed causes to print, each with the problems that no earlier cause has.
    private var confirmedCauses: [(cause: Answer.Cause, problems: [Problem])] {
        var shown: Set<String> = []
        return answer.causes(.confirmed).compactMap { cause in
            let all = problems(of: cause)
            let new = all.filter { shown.insert($0.rule.id).inserted }
            // Once a measurement has identified the cause, omit the less specific candidates.
            let isVague = !verbose && cause.summary == nil && answer.causes.first?.summary != nil
            let isOmitted = isVague && cause.findings.allSatisfy { $0.severity < .critical }
            return isOmitted || new.isEmpty && !all.isEmpty ? nil : (cause, new)
        }
    }

    private var printedProblems: [Problem] {
        confirmedCauses.flatMap(\.problems) + [answer.urgentProblem].compactMap(\.self)
    }

    private var confirmed: String {
        confirmedCauses.map { cause, problems in
            let label = style.localized("CONFIRMED")
            let column = TextWidth.of(label) + 1
            let title = TerminalText.wrapped(cause.title.printableLines, width: style.width - column).map(
                style.bold
            )
            .joined(separator: "\n" + String(repeating: " ", count: column))
            let own = paragraphs(cause.evidence, indent: 4) + entry(style.localized("fix"), [cause.fix.map(advice)])
            return "\n\(style.painted(label, as: .critical)) \(title)\n" + (problems.isEmpty ? own : "")
                + options(of: cause, indent: 2) + problems.map(block).joined(separator: "\n")
        }.joined()
    }

    /// The problems that can lose data and are not printed as a cause; these are never only counted.
    private var dataLossProblems: [Problem] {
        let printed = printedProblems.map(\.rule.id)
        return (report?.diagnosis.problems ?? []).filter {
            !printed.contains($0.rule.id) && ($0.findings + $0.consequences).contains(where: \.warnsOfDataLoss)
        }
    }

    private var dataLoss: String {
        let blocks = dataLossProblems.compactMap { problem in
            verbose || problem.rule.harm == .loss
                ? block(problem)
                : (problem.findings + problem.consequences).first(where: \.warnsOfDataLoss)?.summary(style)
        }
        return section(style.localized("The scan also found a risk of data loss"), blocks)
    }

    private var measurement: String {
        let showsLoad = verbose || answer.complaint.symptom.measures == .load && !isMeasured
        let lines = answer.load.prefix(verbose ? .max : showsLoad ? 3 : 0).map { node in
            entry(labels[node.node], [node.text(in: style.language, maxParts: verbose ? .max : 4)])
        }
        let quoted = possibleCauses.compactMap(\.evidence.first?.text)
        let observations = answer.observations.filter {
            verbose || !isMeasured && !quoted.contains(where: $0.hasPrefix)
        }
        return section(style.localized("Server load, measured for \(answer.load.first?.seconds ?? 0) s"), lines)
            + observations.map { entry(style.localized("observed"), [$0]) }.joined()
            + section(style.localized("Limits of the measurement"), answer.gaps.map { item("-", $0) })
    }

    private var clues: String {
        guard showsDetails else { return "" }
        let printed = Set(printedProblems.flatMap(\.clues))
        let events = answer.events.filter { !printed.contains($0) }.suffix(verbose ? .max : Self.maxItems).map {
            entry($0.age(in: style.language) ?? style.localized("earlier"), [$0.text])
        }
        let watched = (report?.recentProblems ?? []).map { entry(style.localized("watch"), [$0.text]) }
        let others = answer.clues.filter { !printed.contains($0) }.prefix(verbose ? .max : Self.maxItems / 2)
        return section(style.localized("Recent events"), events + watched)
            + section(
                style.localized("Other facts that may explain the symptom"),
                others.map { item("-", $0.line(in: style.language)) }
            )
    }

    /// The open causes, without those that would only repeat the findings of a confirmed answer.
    private var possibleCauses: [Answer.Cause] {
        let printed = isConfirmed ? printedProblems + dataLossProblems : []
        let explained = Set(printed.flatMap { $0.findings + $0.consequences }.map(\.id))
        return answer.causes(.open).filter {
            $0.support.isEmpty || !$0.support.allSatisfy { explained.contains($0.id) }
        }
    }

    private var openBlocks: [String] {
        guard showsDetails else { return [] }
        let seen = possibleCauses.filter { verbose || !$0.wasNotSeen || $0.isImplied }
        let blocks = (seen.isEmpty ? possibleCauses : seen).prefix(verbose ? .max : Self.maxOpen).enumerated().map {
            index,
            cause in
            let check = advice(verbose ? cause.check : Array(cause.check.prefix(1)))
            let fix = cause.fix.flatMap { cause.isImplied && $0 != cause.check ? advice($0) : nil }
            return item("\(index + 1).", cause.title) + paragraphs(cause.evidence.prefix(verbose ? .max : 1), indent: 5)
                + entry(style.localized("check"), [check], indent: 5, column: 7)
                + entry(style.localized("fix"), [fix], indent: 5, column: 7) + options(of: cause, indent: 5)
        }
        let fitting = blocks.indices.last { blocks[...$0].joined().count(where: \.isNewline) <= Self.maxOpenLines }
        return verbose ? blocks : Array(blocks.prefix((fitting ?? 0) + 1))
    }

    /// What is not among the causes: in full in verbose mode, and otherwise as titles and counts.
    private func remarks(listedCauses: Int) -> String {
        let printed = dataLossProblems.map(\.rule.id)
        let others = answer.otherProblems.filter { !printed.contains($0.rule.id) }
        let notFound = answer.causes(.ruledOut)
        if verbose {
            let blocks = notFound.map { item(style.cross, $0.title) + paragraphs($0.evidence, indent: 4) }
            return section(style.localized("Not found by this scan"), blocks)
                + section(style.localized("Other problems"), others.compactMap { $0.findings.first?.summary(style) })
        }
        let likely = showsDetails ? [] : possibleCauses.filter { $0.support.contains { $0.severity >= .error } }
        let serious = others.filter { $0.severity >= .error }.prefix(Self.maxItems)
        let (causes, problems) = (possibleCauses.count - listedCauses - likely.count, others.count - serious.count)
        let counts = [
            causes > 0 ? style.localized("\(causes, "more possible cause")") : nil,
            notFound.isEmpty ? nil : style.localized("\(notFound.count, "cause") not found"),
            problems > 0 ? style.localized("\(problems, "other problem")") : nil,
        ]
        let titles = serious.map { $0.rule.title + style.localized(" (\(style.language.name(of: $0.severity)))") }
        let text =
            likely.map { entry(style.localized("possible"), [$0.title]) }.joined()
            + titles.map { entry(style.localized("also found"), [$0]) }.joined()
            + entry(style.localized("-v shows"), counts)
        return text.isEmpty ? "" : "\n" + text
    }

    /// The conclusion; nil if it would only repeat a heading.
    private var verdict: String? {
        if isConfirmed, let cause = answer.causes.first {
            guard let problem = problems(of: cause).first else { return cause.summary }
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

    private var footer: String {
        guard let report else {
            let message = style.localized(
                "No server was examined. To test these causes, add the address that the application uses:"
            )
            return "\n" + TerminalText.paragraph(message, indent: 2, width: style.width)
                + "    rcdoctor why \"MESSAGE\" HOST:PORT\n"
        }
        let lines = verdict.map { TerminalText.wrapped($0.printableLines, width: style.width) } ?? []
        let related = answer.causes(.confirmed).flatMap(problems).flatMap(\.findings)
        let canRepair = related.contains { report.fixes[$0.id]?.available == true }
        return (lines.isEmpty ? "" : "\n") + lines.map { style.bold($0) + "\n" }.joined()
            + (canRepair ? report.dryRunStep(in: style.language)?.text(style, labels: labels) ?? "" : "")
    }

    /// The address in the application's message is evidence, so it is not replaced.
    private func advice(_ steps: [Instruction]) -> String {
        labels.excludingAddresses(in: [answer.complaint.address?.description ?? ""]).applied(to: steps).text
    }

    private func block(_ problem: Problem) -> String {
        report.map { ProblemBlock(problem, in: $0, style: style, verbose: verbose).text } ?? ""
    }

    private func options(of cause: Answer.Cause, indent: Int) -> String {
        cause.options.map { entry((answer.complaint.library?.name ?? "") + ":", [$0], indent: indent, column: 0) }
            .joined()
    }

    private func paragraphs(_ evidence: some Sequence<Evidence>, indent: Int) -> String {
        evidence.map { TerminalText.paragraph("\($0.source): \($0.text)", indent: indent, width: style.width) }.joined()
    }

    private func section(_ title: String, _ blocks: [String]) -> String {
        blocks.isEmpty ? "" : "\n\(style.bold(title))\n" + blocks.joined()
    }

    private func item(_ mark: String, _ text: String) -> String { entry(mark, [text], column: mark.count + 1) }

    /// A label with a list of texts; empty if there are none.
    private func entry(_ label: String, _ texts: [String?], indent: Int = 2, column: Int = 11) -> String {
        let text = texts.compactMap(\.self).joined(separator: ", ")
        return text.isEmpty
            ? "" : TerminalText.entry(label, text: text, indent: indent, column: column, width: style.width)
    }
}

extension NodeLoad {
    fileprivate func text(in language: Language, maxParts: Int) -> String {
        let names = [
            "expiry": language.localized("expiry"), "eviction": language.localized("eviction"),
            "network": language.localized("network"), "waiting": language.localized("waiting"),
            "rest": language.localized("other"),
        ]
        let shares = parts.prefix(maxParts).map { "\(names[$0.name] ?? $0.name) \($0.percent)%" }
        let rate = Int64(commandsPerSecond).grouped
        return language.localized("\(busyPercent)% busy, \(rate) commands/s, slowest PING \(worstMilliseconds) ms")
            + (busyPercent < 2 ? "" : "; " + shares.joined(separator: ", "))
    }
}
