/// All lines of one kind in a log, aggregated.
package struct LogEvent: Sendable {
    package let kind: LogEventKind
    package private(set) var count = 0
    package private(set) var first: LogTime?
    package private(set) var last: LogTime?
    package private(set) var level: LogLine.Level?
    /// Number of the last line.
    package private(set) var line = 0
    /// The last one's message, truncated and sanitized, see `LogText`.
    package private(set) var text = ""
    /// A node id that the last one mentions.
    package private(set) var subject: NodeID?
    /// How many in the last ten minutes of the log; for failed and moved nodes, only those about the same one as the last.
    package private(set) var recent = 0
    private var lately = RecentCount()
    private var message = ""

    init(_ kind: LogEventKind) { self.kind = kind }

    /// - Parameter time: of the line itself, or of the last one before it that has a time.
    mutating func add(_ message: String, number: Int, level: LogLine.Level?, at time: LogTime?) {
        count += 1
        line = number
        // After each line with the reason comes one that only says that the job failed.
        if self.message.isEmpty || !Self.isSummary(message) { self.message = message }
        self.level = level ?? self.level
        if kind == .nodeFailing || kind == .addressChanged {
            let subject = Self.subject(of: message, kind: kind)
            if subject != self.subject { lately = RecentCount() }
            self.subject = subject
        }
        guard let time else { return }
        last = time
        if first == nil { first = time }
        lately.add(time.clock)
    }

    /// Makes the text of the last line; making it for each would cost most of the time.
    mutating func finish(end: LogTime?) {
        text = LogText.shown(message, kind: kind)
        subject = Self.subject(of: message, kind: kind)
        recent = end.map { lately.count(before: $0.clock) } ?? count
        message = ""
        lately = RecentCount()
    }

    private static func isSummary(_ message: String) -> Bool {
        message.hasPrefix("Background ") && message.hasSuffix(" error")
            || message.hasPrefix("Fatal: can't update cluster config")
            || message.hasPrefix("Cluster config updated even")
    }

    private static func subject(of message: String, kind: LogEventKind) -> NodeID? {
        let ids = message.utf8.split(whereSeparator: { !$0.isHexDigit }).compactMap { NodeID(utf8: $0) }
        // `FAIL message received from ID about ID`
        return kind == .nodeFailing ? ids.last : ids.first
    }
}

/// Counts by the second, of the last ten minutes only.
private struct RecentCount: Sendable {
    static let window = 600
    private var seconds: [(clock: Int, count: Int)] = []

    mutating func add(_ clock: Int) {
        if let last = seconds.last, last.clock == clock {
            seconds[seconds.count - 1].count += 1
            return
        }
        if seconds.count > 2 * Self.window { seconds.removeAll { $0.clock < clock - Self.window } }
        seconds.append((clock, 1))
    }

    func count(before clock: Int) -> Int {
        seconds.reduce(0) { $0 + ((clock - Self.window...clock).contains($1.clock) ? $1.count : 0) }
    }
}

extension UInt8 {
    fileprivate var isHexDigit: Bool {
        (0x30...0x39).contains(self) || (0x41...0x46).contains(self) || (0x61...0x66).contains(self)
    }
}
