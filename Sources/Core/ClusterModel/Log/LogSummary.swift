/// The reader of server logs: one pass gives counts by kind, a timeline, the warnings, and the faults at the end.
package struct LogSummary: Sendable {
    /// The number of non-empty lines.
    package private(set) var lines = 0
    /// Lines without a prefix that belong to no banner, crash report or multi-line message.
    package private(set) var unparsed = 0
    /// The format of the last prefixed line.
    package private(set) var format: LogLine.Format?
    /// Time of the first line that has one.
    package private(set) var start: LogTime?
    /// Time of the last line that has one.
    package private(set) var end: LogTime?
    /// The pid of the server that wrote last, not of its children.
    package private(set) var processID: Int?
    /// The version that was logged at the last startup.
    package private(set) var version: String?
    /// The message that shows a failed write to the AOF, unless a complete rewrite or a restart followed.
    package var aofWriteFailure: String? { aofWrites.failure?.sanitized }
    private var aofWrites = AOFWriteHistory()
    private var kinds: [LogEventKind: LogEvent] = [:]
    /// A cache of parsed messages, since a server in a retry loop repeats the same few.
    private var messageCache: [String: LogMessage] = [:]
    /// The last warning of the server itself, not of its children.
    private var lastWarning: LogRecord?
    private var previousText = ""
    private var state = LogState()
    private var requests = LogRequests()
    private var warningGroups = LogWarnings()
    /// A crash report holds memory, commands and keys.
    private var isInCrashReport = false
    package private(set) var timeline = LogTimeline()
    /// Whether unprefixed lines continue the previous message.
    private var continues = false
    /// Whether the previous line announced the place of a crash.
    private var expectsCrashSite = false
    /// The parts of a config file error, which takes three lines.
    private var refusal = ConfigRefusal()

    /// - Parameter isTail: the text begins somewhere within the log, so its first line may be half a line.
    package init(_ text: String, isTail: Bool = false) {
        text.forEachRawLine { number, _, line in
            if isTail, number == 1, LogLine(line[...]) == nil { return }
            consume(line[...], number: number)
        }
        messageCache = [:]
        recordFatalWarning()
        for kind in Array(kinds.keys) { kinds[kind]?.finish(end: end) }
    }

    /// Records a final warning as the fatal error if the log ends before the server is ready.
    private mutating func recordFatalWarning() {
        let startLine = kinds[.started]?.line ?? 0
        let readyLine = kinds[.ready]?.line ?? 0
        guard let lastWarning, [.other, .saveFailed, .aofRewriteFailed, .forkFailed].contains(lastWarning.kind),
            !kinds.values.contains(where: { $0.line > lastWarning.line }),
            startLine > readyLine
        else { return }
        kinds[.fatalError, default: LogEvent(.fatalError)].add(lastWarning)
    }

    package var identity: LogIdentity { state.identity }

    /// The master that the server replicates from at the end of the log.
    package var master: Endpoint? { identity.isReplica ? state.master : nil }

    /// The faults that are unresolved at the end of the log, for use when the server cannot be queried.
    package var faults: [StatedFault] { state.faults(at: end) }

    /// The lines that are not known to be harmless, the latest first.
    package var warnings: [LogWarning] { warningGroups.list(state: state, end: end) }

    /// In the order of the last line of each.
    package var events: [LogEvent] { kinds.values.sorted { $0.line < $1.line } }

    package subscript(_ kind: LogEventKind) -> LogEvent? { kinds[kind] }

    private mutating func consume(_ bytes: RawBytes, number: Int) {
        lines += 1
        guard let line = LogLine(bytes) else { return consumeUnprefixed(bytes, number: number) }
        format = line.format
        start = start ?? line.time
        end = line.time
        var message = parsedMessage(line.message)
        if message.kind == .fatalError, message.hasReasonInPreviousLine, let lastWarning, lastWarning.line == number - 1
        {
            message = LogMessage("\(lastWarning.message.sanitized) \(message.text)", kind: .fatalError)
        }
        // Valkey 9.1.0 logs the same line for each slot of an atomic migration, whose keys are safe on the target.
        if message.kind == .slotKeysDeleted, followsExport(line: number) {
            message = LogMessage(line.message, kind: .slotsExported)
        }
        previousText = line.message
        let record = LogRecord(
            message: message,
            line: number,
            time: line.time,
            level: line.level,
            role: line.writer.role
        )
        if line.writer != .child {
            processID = line.processID
            if line.level == .warning { lastWarning = record }
        }
        if message.kind == .version { version = message.version }
        // A banner follows the start, and some messages begin with a newline.
        continues = message.kind == .crash || line.message.isEmpty
        add(record)
    }

    private mutating func parsedMessage(_ text: String) -> LogMessage {
        if let known = messageCache[text] { return known }
        let message = LogMessage(text)
        if messageCache.count < 4096 { messageCache[text] = message }
        return message
    }

    private func followsExport(line: Int) -> Bool {
        if let export = kinds[.slotsExported], line - export.line <= 3 { return true }
        // A server cuts its messages at 1 kB, so a long list of slots hides the result of the export.
        return previousText.hasPrefix("Slot migration {") && previousText.contains("operation: export")
            && !previousText.contains("}")
    }

    private mutating func add(_ record: LogRecord) {
        switch record.kind {
        case .crash, .signal: isInCrashReport = true
        case .crashEnd, .started, .ready: isInCrashReport = false
        default: break
        }
        let isRequested = requests.consume(record)
        // Health checks would hide the reason for which real clients fail.
        let kind = record.message.isHealthCheck ? .routine : record.kind
        kinds[kind, default: LogEvent(kind)].add(record, isRequested: isRequested)
        guard !isInCrashReport || record.kind != .other else { return }
        warningGroups.add(record, after: state)
        state.add(record)
        aofWrites.add(record.message)
        timeline.add(record, master: state.master)
    }

    /// Reads a line without a prefix: the banner, a crash report, or output from before logging is set up.
    private mutating func consumeUnprefixed(_ bytes: RawBytes, number: Int) {
        let text = bytes.text
        defer { expectsCrashSite = text == "EIP:" }
        var message: LogMessage?
        if refusal.consume(text) {
            message = refusal.message.map { LogMessage($0, kind: .refusedDirective) }
        } else if let site = crashSite(in: text) {
            message = LogMessage(site, kind: .crashSite)
        } else if let kind = LogPatterns.kind(of: text) {
            message = LogMessage(text, kind: kind)
            continues = true
        } else if !continues, !isBannerLine(bytes) {
            unparsed += 1
        }
        if let message { add(LogRecord(message: message, line: number, time: end)) }
    }

    /// The function in `redis-server *:6379(ACLLoadFromFile+0x8dd)[0x55fbebdd99fd]`.
    private func crashSite(in text: String) -> String? {
        guard expectsCrashSite, let bracket = text.lastIndex(of: "(") else { return nil }
        let function = text[bracket...].dropFirst().prefix { $0.isLetter || $0.isNumber || $0 == "_" }
        return function.isEmpty ? nil : "fatal signal in \(function)"
    }

    /// A line of the banner: it begins with a blank, or holds no letter and no digit.
    private func isBannerLine(_ bytes: RawBytes) -> Bool {
        if let first = bytes.first, [UInt8(ascii: " "), UInt8(ascii: "("), UInt8(ascii: "\t")].contains(first) {
            return true
        }
        return !bytes.contains { byte in
            (0x30...0x39).contains(byte) || (0x41...0x5A).contains(byte) || (0x61...0x7A).contains(byte) || byte > 0x7F
        }
    }
}
