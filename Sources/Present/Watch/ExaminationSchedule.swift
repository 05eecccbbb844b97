import Foundation

/// Decides how long polls may replace a full examination, provided that they show nothing urgent.
///
/// Polls don't cover logs, hosts, keys, or rules that depend on elapsed time.
struct ExaminationSchedule {
    /// For this long after a change its effects may still appear, for example in a log.
    private static let settlingTime: TimeInterval = 45
    /// The interval during that time, if an error is open.
    private static let shortestInterval: TimeInterval = 10

    private let round: TimeInterval
    private var lastExamination = Date.distantPast
    private var lastHostReading = Date.distantPast
    private var lastChange = Date.distantPast
    private var hasError = false
    private var isDueEarly = false

    init(every round: Duration) {
        self.round = round / .seconds(1)
    }

    /// - Parameters:
    ///   - foundChange: whether a state has changed, or an event was reported.
    ///   - hasError: whether a problem of at least that severity is open.
    mutating func recordExamination(at time: Date, foundChange: Bool, hasError: Bool) {
        lastExamination = time
        self.hasError = hasError
        isDueEarly = false
        if foundChange { lastChange = time }
    }

    /// Records that an examination has read hosts, files and keys, rather than reused them.
    mutating func recordHostReading(at time: Date) { lastHostReading = time }

    /// Makes the next examination due within a minute of the last one.
    mutating func recordMinorChange() { isDueEarly = true }

    func isDue(at time: Date) -> Bool {
        // Thirty rounds, but between one and five minutes.
        let longest = min(max(30 * round, 60), 300)
        let isSettling = lastExamination.timeIntervalSince(lastChange) < Self.settlingTime
        let early = isSettling && hasError ? Self.shortestInterval : longest / 5
        return isLastRound(within: longest, of: lastHostReading, at: time)
            || (isSettling || hasError || isDueEarly) && isLastRound(within: early, of: lastExamination, at: time)
    }

    /// Whether the round after this one would be too late, or the clock was set back.
    private func isLastRound(within limit: TimeInterval, of start: Date, at time: Date) -> Bool {
        // Rounds don't begin exactly on time.
        time < start || time.timeIntervalSince(start) + round > limit + min(round / 2, 1)
    }
}
