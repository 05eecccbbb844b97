/// The warnings of a log that differ only in numbers, IDs and quoted text.
package struct LogWarning: Sendable {
    package let kind: LogEventKind
    /// The message with its variable parts masked; it identifies the group across logs.
    package let form: String
    package let count: Int
    package let first: LogTime?
    package let last: LogTime?
    /// Whether a later line shows that the warning is resolved, or the warning is stale.
    package let isOver: Bool
    /// The last message, without secrets.
    package let text: String

    /// The operation that failed, such as `sync`; nil if the wording is not known.
    package var topic: String? {
        kind == .other ? nil : LogActivity.all.first { $0.failures.contains(kind) }?.name ?? kind.rawValue
    }
}

/// Groups the lines of a log that are not known to be harmless.
///
/// A known message counts by its kind, since levels vary by version; an unknown one if it is a warning.
struct LogWarnings: Sendable {
    /// Beyond this many forms, further warnings are grouped by kind only.
    private static let maxForms = 200
    /// A fault that lasts this many seconds or recurs this often is not explained by a restart or failover.
    private static let maxSeconds = 300
    private static let maxEpisodes = 5

    private struct Group {
        let first: LogTime?
        var last: LogRecord
        var episodeStart: LogRecord
        var count = 0
        var episodes = 1
        var isPersistent = false
    }

    private var groups: [String: Group] = [:]
    /// A cache of forms, keyed by message text.
    private var forms: [String: String] = [:]

    /// - Parameter state: the state before this line.
    mutating func add(_ record: LogRecord, after state: LogState) {
        guard record.kind == .other ? record.level == .warning : record.kind.nature != .harmless else { return }
        guard !record.message.isHealthCheck else { return }
        let form = form(of: record.message)
        var group = groups[form] ?? Group(first: record.time, last: record, episodeStart: record)
        let pause = group.last.age(at: record.time)
        if group.count > 0, pause > Self.maxSeconds || state.hasEnded(group.last) {
            group.episodeStart = record
            group.episodes = pause > 3600 ? 1 : group.episodes + 1
        }
        if group.episodes >= Self.maxEpisodes || group.episodeStart.age(at: record.time) >= Self.maxSeconds {
            group.isPersistent = true
        }
        group.last = record
        group.count = group.count + 1
        groups[form] = group
    }

    private mutating func form(of message: LogMessage) -> String {
        if let known = forms[message.text] { return known }
        let tokens = message.sanitized.utf8.split(separator: UInt8(ascii: " ")).map { word in
            word.contains { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) } ? "#" : word.text
        }
        // Each node may fail once in a rolling restart.
        let peer = message.kind.nature == .transient && message.kind != .noInboundLink ? message.peerName : nil
        var form = (tokens + [peer].compactMap(\.self)).joined(separator: " ")
        if groups[form] == nil, groups.count >= Self.maxForms { form = message.kind.rawValue }
        if forms.count < 4096 { forms[message.text] = form }
        return form
    }

    /// Returns the warnings, latest first, without short outages that have ended or that `state` lists as faults.
    func list(state: LogState, end: LogTime?) -> [LogWarning] {
        groups.sorted { $0.value.last.line > $1.value.last.line }.compactMap { form, group in
            let last = group.last
            let hasEnded = state.hasEnded(last)
            let isHistory = state.isStale(last, as: last.kind, at: end)
            let isRetried = last.kind == .syncFailed && group.count >= LogState.maxAttempts
            let isNotable = group.isPersistent || !hasEnded && (isHistory || isRetried)
            guard last.kind.nature != .transient || isNotable else { return nil }
            if hasEnded, LogActivity.startWarnings.contains(last.kind) { return nil }
            // A recurring fault is not resolved between episodes.
            let recurs = group.episodes >= Self.maxEpisodes && last.age(at: end) < Self.maxSeconds
            return LogWarning(
                kind: last.kind,
                form: form,
                count: group.count,
                first: group.first,
                last: last.time,
                isOver: hasEnded && !recurs || isHistory,
                text: last.message.sanitized
            )
        }
    }
}
