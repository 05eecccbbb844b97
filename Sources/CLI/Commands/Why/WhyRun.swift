import ArgumentParser
import ClusterModel
import ConfigFiles
import Diagnosis
import Examination
import Foundation
import History
import Localization
import Nodes
import RepairPlanning
import Reports
import RuleFormat
import RuleLoading

/// Finds the cause of an error message, for `why` and for a `scan` that was given one.
struct WhyRun {
    private let source: any SourceFlags
    private let client: ClientFlags
    private let flags: ReportFlags
    private let ruleFlags: RuleFlags

    /// How far back the history of a watch is read, seconds.
    private static let span: TimeInterval = 3600

    init(_ source: any SourceFlags, client: ClientFlags, flags: ReportFlags, ruleFlags: RuleFlags) {
        self.source = source
        self.client = client
        self.flags = flags
        self.ruleFlags = ruleFlags
    }

    /// Answers if one of the targets of `scan` is a known message, and then exits as `why` does.
    func answerMessage(among targets: [String]) async throws {
        // No address has a space, and host names are not written in capitals alone.
        let texts = targets.filter { target in
            (target.contains { $0.isWhitespace || !$0.isASCII } || target.allSatisfy(\.isUppercase))
                && !FileManager.default.fileExists(atPath: target)
        }
        for text in texts { try await answerIfKnown(text, targets: targets.filter { $0 != text }) }
    }

    /// Returns only if the text holds no known error message.
    func answerIfKnown(_ text: String, targets: [String]) async throws {
        guard Complaint(text, book: try SymptomBook(ruleFlags)) != nil else { return }
        Output.error("rcdoctor: the input is an error message, so it is passed to rcdoctor why")
        try await answer(text, targets: targets)
    }

    /// Always ends by throwing the exit status.
    func answer(_ text: String, targets: [String], seconds: Double? = nil) async throws {
        guard [.terminal, .json].contains(flags.format) else {
            throw CommandError(
                .usage,
                "why supports only terminal and json. For the scan in other formats, add --report FORMAT=FILE"
            )
        }
        let book = try SymptomBook(ruleFlags)
        let library = try client.namedLibrary(in: book)
        if Self.isAddress(text), !hasSource(targets) {
            Output.error("rcdoctor: specify the error message too: rcdoctor why \"MESSAGE\" \(ShellWord.quoted(text))")
            return try await scanInstead(nil)
        }
        var inputs = source.inputs(targets)
        try inputs.add(pastedWithMessage: text + "\n")
        let sources = hasSource(targets) || inputs.hasPastes ? try await source.sources(targets, inputs: inputs) : nil
        guard var complaint = Complaint(text, book: book) else {
            let next =
                sources != nil
                ? "Running a scan instead."
                : "Pass the complete message with its stack trace, or a symptom such as \"slow\"."
            Output.error("rcdoctor: the text contains no known error message. \(next)")
            let guesses = try Guess.all(for: text, book: book, language: flags.languageFlags.language)
            return try await scanInstead(sources, guesses: guesses)
        }
        complaint.library = library ?? complaint.library
        complaint.user = client.asUser ?? complaint.user
        var inquiry = Inquiry(complaint, book: book, language: flags.languageFlags.language)
        var reports = ReportWriter(flags: flags)
        let answer: Answer
        if var sources {
            let rules = try RuleBook(ruleFlags, language: flags.languageFlags.language)
            sources.complaint = complaint
            sources.client = ClientProbe(complaint, seconds: seconds)
            let examination = try await ExaminationRun.examine(sources, with: rules, allowsUnreachable: true)
            answer = try Self.answer(inquiry, from: examination)
            reports.customOutput = { try render(answer, report: $0) }
            try await reports.write(examination, with: rules, anonymize: source.privacy.anonymize)
        } else {
            inquiry.adviser = try Adviser(language: flags.languageFlags.language).advice(_:row:)
            answer = inquiry.answer()
            Output.result(try render(answer, report: nil))
        }
        let status: ExitStatus = answer.causes(.confirmed).isEmpty ? .incomplete : .findings
        throw ExitCode((InterruptHandler.wasInterrupted ? .interrupted : status).rawValue)
    }

    /// Whether the text is only HOST:PORT; a URI is excluded, because its password must not be printed.
    private static func isAddress(_ text: String) -> Bool {
        text.wholeMatch(of: /(?:[\w.-]{1,253}|\[[0-9a-fA-F:.]+\]):\d{1,5}/) != nil
    }

    private func scanInstead(_ sources: Sources?, guesses: [Guess] = []) async throws {
        if let sources {
            let rules = try RuleBook(ruleFlags, language: flags.languageFlags.language)
            let sources = try client.adding(to: sources, flags: ruleFlags)
            var reports = ReportWriter(flags: flags)
            reports.mentionsWhy = false
            if flags.format == .json {
                reports.customOutput = {
                    try JSONReport.data(nil, guesses: guesses, report: $0, toolVersion: Version.text)
                }
            }
            try await reports.write(
                ExaminationRun.examine(sources, with: rules),
                with: rules,
                anonymize: source.privacy.anonymize
            )
        } else if flags.format == .json {
            Output.result(try JSONReport.data(nil, guesses: guesses, report: nil, toolVersion: Version.text))
        }
        // The guesses come last, where a long report does not push them off the screen.
        if flags.format != .json {
            Output.result(AnswerReport.text(of: guesses, style: ReportWriter(flags: flags).style))
        }
        throw ExitCode((InterruptHandler.wasInterrupted ? ExitStatus.interrupted : .incomplete).rawValue)
    }

    /// Whether anything to examine was given; unlike `scan`, `why` has no default target.
    private func hasSource(_ targets: [String]) -> Bool {
        !targets.isEmpty || !source.local.conf.isEmpty || !source.trafficFlags.files.isEmpty || source.selectsCluster
    }

    private func render(_ answer: Answer, report: Report?) throws -> Data {
        if flags.format == .json { return try JSONReport.data(answer, report: report, toolVersion: Version.text) }
        let style = ReportWriter(flags: flags).style
        return Data(AnswerReport(answer, report: report, style: style, verbose: flags.verbose).text.utf8)
    }

    /// Answers the inquiry, adapts its commands to this connection, and adds recent changes from a watch's history.
    static func answer(_ inquiry: consuming Inquiry, from examination: Examination) throws -> Answer {
        inquiry.adviser = Adviser(examination).advice(_:row:)
        var answer = try inquiry.answer(from: examination.store, diagnosis: examination.diagnosis)
        let events = HistoryCommand.readHistory(of: examination) { try $0.events((Date.now - span)..<Date.now) }
        guard let events else { return answer }
        answer.events += events.filter { $0.kind == .changed }.suffix(5).map {
            Clue(.event, text: $0.text, secondsAgo: Int(-$0.time.timeIntervalSinceNow))
        }
        answer.events.sort { $0.isOlder(than: $1) }
        return answer
    }
}

extension Guess {
    /// The guesses among the symptoms and the stock rules.
    static func all(for text: String, book: SymptomBook, language: Language) throws -> [Guess] {
        try all(
            for: text,
            book: book,
            rules: StockRules.all,
            translations: StockTexts.all(in: .chinese),
            language: language
        )
    }
}
