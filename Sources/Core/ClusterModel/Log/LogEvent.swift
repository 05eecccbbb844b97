/// All lines of one kind in a log, aggregated.
package struct LogEvent: Sendable {
    package let kind: LogEventKind
    package private(set) var count = 0
    package private(set) var first: LogTime?
    package private(set) var last: LogTime?
    package private(set) var level: LogLine.Level?
    /// Number of the last line.
    package private(set) var line = 0
    /// The message of the last line, truncated and sanitized, see `LogText`.
    package private(set) var text = ""
    /// A node ID that the last line mentions.
    package private(set) var subject: NodeID?
    /// Occurrences in the log's last ten minutes; for failed and moved nodes, only those about `subject`.
    package private(set) var recent = 0
    /// How many of the recent occurrences were requested, see `LogRequests`.
    package private(set) var requested = 0
    private var recentCounts = RecentCount()
    private var requestedCounts = RecentCount()
    private var message: LogMessage?

    init(_ kind: LogEventKind) { self.kind = kind }

    mutating func add(_ record: LogRecord, isRequested: Bool = false) {
        count += 1
        line = record.line
        if message == nil || !record.message.isSummary { message = record.message }
        level = record.level ?? level
        if kind == .nodeFailing || kind == .addressChanged, record.message.subject != subject {
            recentCounts = RecentCount()
        }
        subject = record.message.subject
        guard let time = record.time else { return }
        last = time
        if first == nil { first = time }
        recentCounts.add(time.clock)
        if isRequested { requestedCounts.add(time.clock) }
    }

    /// Computes `text` and `recent` once, since sanitizing every line would dominate the parse time.
    mutating func finish(end: LogTime?) {
        text = kind == .other || kind == .routine ? "(\(kind.meaning))" : message?.sanitized ?? ""
        recent = end.map { recentCounts.count(before: $0.clock) } ?? count
        requested = end.map { requestedCounts.count(before: $0.clock) } ?? 0
        message = nil
        requestedCounts = RecentCount()
        recentCounts = RecentCount()
    }
}

/// Per-second counts over a sliding window of ten minutes.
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
