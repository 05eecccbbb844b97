/// An aggregated summary of a server log of any length.
package struct LogSummary: Sendable {
    /// Lines, empty ones left out.
    package private(set) var lines = 0
    /// Lines without a prefix that belong to no banner, crash report or multi-line message.
    package private(set) var unparsed = 0
    /// Of the last line that has one.
    package private(set) var format: LogLine.Format?
    /// Time of the last line that has one.
    package private(set) var end: LogTime?
    /// The pid of the server that wrote last, not of its children.
    package private(set) var processID: Int?
    /// The version that the last start announced.
    package private(set) var version: String?
    private var kinds: [LogEventKind: LogEvent] = [:]
    private var known: [String: LogEventKind] = [:]
    /// The last warning of the server itself; if that only refers to the line before, it begins with that line.
    private var warning: (message: String, line: Int, time: LogTime)?
    /// Servers that it followed, or that followed it.
    package private(set) var partners: Set<Endpoint> = []
    package private(set) var timeline = LogTimeline()
    /// Whether unprefixed lines continue the previous message.
    private var continues = false
    /// Whether the previous line announced the place of a crash.
    private var expectsCrashSite = false
    /// The parts of a config file error, which takes three lines.
    private var refusal = ConfigRefusal()

    /// - Parameter isTail: the text begins somewhere within the log, so its first line may be half a line.
    package init(_ text: String, isTail: Bool = false) {
        text.forEachLine { number, line in
            if isTail, number == 1, LogLine(line) == nil { return }
            consume(line, number: number)
        }
        known = [:]
        addLastWord()
        for kind in Array(kinds.keys) { kinds[kind]?.finish(end: end) }
    }

    /// A server that exits by itself says why in its last warning, and there are many reasons.
    private mutating func addLastWord() {
        let unexpected: [LogEventKind] = [.other, .saveFailed, .aofRewriteFailed, .forkFailed]
        guard let warning, unexpected.contains(where: { kinds[$0]?.line == warning.line }),
            !kinds.values.contains(where: { $0.line > warning.line })
        else { return }
        let isStarting = kinds[.started]?.line ?? 0 > kinds[.ready]?.line ?? 0
        guard isStarting || ["fatal", "exiting", "aborting"].contains(where: warning.message.lowercased().contains)
        else { return }
        kinds[.lastWord] = LogEvent(.lastWord)
        kinds[.lastWord]?.add(warning.message, number: warning.line, level: .warning, at: warning.time)
    }

    /// In the order of the last line of each.
    package var events: [LogEvent] { kinds.values.sorted { $0.line < $1.line } }

    package subscript(_ kind: LogEventKind) -> LogEvent? { kinds[kind] }

    private mutating func consume(_ bytes: Bytes, number: Int) {
        lines += 1
        guard let line = LogLine(bytes) else { return consumeHeadless(bytes, number: number) }
        format = line.format
        end = line.time
        if line.role != .child {
            processID = line.processID
            if line.level == .warning {
                let reason = warning?.line == number - 1 && Self.refersBack(line.message) ? warning?.message : nil
                warning = (reason.map { "\($0) " + line.message } ?? line.message, number, line.time)
            }
        }
        // `Redis version=8.2.3, bits=64, …, just started`
        if line.message.hasSuffix(", just started") {
            version = String(line.message.drop { $0 != "=" }.dropFirst().prefix { $0.isNumber || $0 == "." })
        }
        let kind = kind(of: line.message)
        timeline.add(line, event: kind, number: number)
        // A banner follows the start, and some messages begin with a newline.
        continues = kind == .crash || line.message.isEmpty
        kinds[kind, default: LogEvent(kind)].add(line.message, number: number, level: line.level, at: line.time)
    }

    private static func refersBack(_ message: String) -> Bool {
        ["heck logs", "heck server logs", "heck the server logs", "loading ACLs"].contains(where: message.holds)
    }

    /// The banner, crash reports, and what a server says before it has a log.
    private mutating func consumeHeadless(_ bytes: Bytes, number: Int) {
        let text = bytes.text
        defer { expectsCrashSite = text == "EIP:" }
        if refusal.consume(text) {
            guard let words = refusal.words else { return }
            kinds[.refusedDirective, default: LogEvent(.refusedDirective)].add(
                words,
                number: number,
                level: nil,
                at: end
            )
        } else if let site = crashSite(in: text) {
            kinds[.crashSite, default: LogEvent(.crashSite)].add(site, number: number, level: nil, at: end)
        } else if let kind = LogPatterns.kind(of: text) {
            kinds[kind, default: LogEvent(kind)].add(text, number: number, level: nil, at: end)
            continues = true
        } else if !continues, !isArt(bytes) {
            unparsed += 1
        }
    }

    /// The function in `redis-server *:6379(ACLLoadFromFile+0x8dd)[0x55fbebdd99fd]`.
    private func crashSite(in text: String) -> String? {
        guard expectsCrashSite, let bracket = text.lastIndex(of: "(") else { return nil }
        let function = text[bracket...].dropFirst().prefix { $0.isLetter || $0.isNumber || $0 == "_" }
        return function.isEmpty ? nil : "fatal signal in \(function)"
    }

    /// A line of the banner: it begins with a blank, or holds no letter and no digit.
    private func isArt(_ bytes: Bytes) -> Bool {
        if let first = bytes.first, [UInt8(ascii: " "), UInt8(ascii: "("), UInt8(ascii: "\t")].contains(first) {
            return true
        }
        return !bytes.contains { byte in
            (0x30...0x39).contains(byte) || (0x41...0x5A).contains(byte) || (0x61...0x7A).contains(byte) || byte > 0x7F
        }
    }

    private mutating func kind(of message: String) -> LogEventKind {
        // A server in a loop says the same few things a million times.
        if let kind = known[message] { return kind }
        let kind = LogPatterns.kind(of: message) ?? .other
        if let partner = LogPatterns.partner(in: message) { partners.insert(partner) }
        if known.count < 4096 { known[message] = kind }
        return kind
    }
}
