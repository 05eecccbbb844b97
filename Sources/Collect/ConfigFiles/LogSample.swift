package import ClusterModel
package import Facts
package import Platform

/// The tail of a node's log.
package struct LogSample: Sendable {
    /// A server that is refused by its master writes megabytes in a second, so only the end is read.
    static let limit = 2 << 20
    private static let remoteLimit = 256 << 10

    package let node: NodeName
    package let file: String
    private var summary: LogSummary?
    private var size: Int?
    private var readBytes: Int?
    private(set) var failure: FileError?
    /// Nil for a log that is judged as of its last line, however old that is.
    private let clock: HostClock?
    /// The time since the log was read, if a later pass of the scan reuses it.
    package var secondsSinceRead = 0

    /// Whether this is a container's complete output, which begins at startup even without a startup message.
    private var isCompleteOutput = false

    /// - Parameter limit: how many bytes at the end are read.
    package init(node: NodeName, file: String, files: FileTree, limit: Int = LogSample.limit) {
        self.node = node
        self.file = file
        clock = files.clock
        do throws(FileError) {
            let bytes = try files.read(file, part: .end(files.isRemote ? min(limit, Self.remoteLimit) : limit))
            let size = try files.status(file).size
            self.size = size
            readBytes = bytes.count
            summary = LogSummary(String(decoding: bytes, as: UTF8.self), isTail: bytes.count < size)
        } catch {
            failure = error
        }
    }

    /// Server output from somewhere other than its log file.
    package init(node: NodeName, source: String, text: String, clock: HostClock, isComplete: Bool = false) {
        let summary = LogSummary(text, isTail: !isComplete)
        self.init(node: node, source: source, summary: summary, bytes: text.utf8.count, clock: clock)
        isCompleteOutput = isComplete
    }

    /// A log that has been read already.
    package init(node: NodeName, source: String, summary: LogSummary, bytes: Int, clock: HostClock?) {
        self.node = node
        self.summary = summary
        self.clock = clock
        file = source
        size = bytes
        readBytes = bytes
    }

    /// The last process that wrote to it.
    package var processID: Int? { summary?.processID }

    package var version: String? { summary?.version }

    /// The masters and replicas that the log mentions.
    package var replicationPeers: Set<Endpoint> { summary?.identity.replicationPeers ?? [] }

    package var isMissing: Bool { failure?.isMissing == true }

    package var fact: ServerLogFact {
        ServerLogFact(
            node: node,
            file: file,
            bytes: size,
            readBytes: readBytes,
            lines: summary?.lines,
            unparsed: summary?.unparsed,
            format: summary?.format?.rawValue,
            problem: failure?.description,
            secondsSinceRead: secondsSinceRead,
            aofWriteFailure: summary?.aofWriteFailure
        )
    }

    package var events: [LogEventFact] {
        guard let summary else { return [] }
        let isComplete = readBytes == size
        let start = summary[.started]?.line ?? (isCompleteOutput ? -1 : nil)
        return summary.events.map { event in
            LogEventFact(
                node: node,
                file: file,
                kind: event.kind.rawValue,
                level: event.level?.rawValue,
                count: event.count,
                firstAt: event.first?.text,
                lastAt: event.last?.text,
                ageSeconds: event.last.flatMap(age),
                recentCount: event.recent,
                sinceStart: start.map { event.line > $0 },
                subjectID: event.subject?.text,
                text: event.text,
                line: isComplete ? event.line : nil,
                requestedCount: event.requested
            )
        }
    }

    package var entries: [LogEntryFact] {
        (summary?.timeline.entries ?? []).map { entry in
            LogEntryFact(
                node: node,
                file: file,
                at: entry.time.text,
                seconds: entry.time.clock,
                ageSeconds: age(entry.time),
                role: entry.role,
                kind: entry.kind.rawValue,
                peer: entry.peer,
                reason: entry.reason,
                amount: entry.amount,
                text: entry.text
            )
        }
    }

    package var warnings: [LogWarningFact] {
        (summary?.warnings ?? []).map { warning in
            LogWarningFact(
                node: node,
                file: file,
                kind: warning.kind.rawValue,
                topic: warning.topic,
                form: warning.form,
                count: warning.count,
                firstAt: warning.first?.text,
                lastAt: warning.last?.text,
                ageSeconds: warning.last.flatMap(age),
                isOver: warning.isOver,
                text: warning.text
            )
        }
    }

    /// Nil for a log without a year; a log without a zone is assumed to use the host's zone.
    private func age(_ time: LogTime) -> Int? {
        guard let clock else { return summary?.end.map { max(0, $0.clock - time.clock) } }
        guard time.year != nil else { return nil }
        return clock.age(time.unix ?? clock.unixTime(of: time)).plus(secondsSinceRead)
    }

    package var collection: CollectionFact { CollectionFact(node: node, collector: .serverLog, failure: failure) }
}
