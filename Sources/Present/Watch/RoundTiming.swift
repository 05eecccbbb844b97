import Foundation

/// Decides when the next round of a watch begins, and notices gaps between rounds.
struct RoundTiming {
    private static let recheckDelay: Duration = .seconds(1)
    /// While something is wrong and changing, rounds are this many times as frequent.
    private static let urgentSpeedup = 5
    /// For this long, an event counts as recent.
    private static let recentEventWindow: TimeInterval = 300
    /// A longer delay counts as a gap in the history: the process was stopped, or the host was suspended.
    private static let maxDelay: TimeInterval = 30
    /// Any time that a round takes beyond this limit counts as a delay.
    private static let maxRoundDuration: TimeInterval = 60

    /// The start of the current series of rounds without a gap.
    private(set) var watchingSince = Date.now
    private let normalInterval: Duration
    private var nextRoundDue = Date.distantFuture
    private var lastEvent = Date.distantPast

    init(every normalInterval: Duration) {
        self.normalInterval = normalInterval
    }

    mutating func beginRound(at time: Date) {
        let followsGap = time.timeIntervalSince(nextRoundDue) > Self.maxDelay
        if followsGap { watchingSince = time }
    }

    mutating func endRound(_ round: Watch.Round) {
        let pauseSeconds = round.pause / .seconds(1)
        nextRoundDue = round.time + min(round.seconds, Self.maxRoundDuration) + pauseSeconds
    }

    mutating func recordEvent(at time: Date) { lastEvent = time }

    func hasRecentEvent(at time: Date) -> Bool { time.timeIntervalSince(lastEvent) < Self.recentEventWindow }

    /// The time from the start of one round to the start of the next; never more than the normal interval.
    func interval(needsRecheck: Bool, isUrgent: Bool, isMeasuring: Bool) -> Duration {
        if needsRecheck { return min(normalInterval, Self.recheckDelay) }
        var interval = normalInterval
        if isUrgent {
            let urgentInterval = max(Self.recheckDelay, normalInterval / Self.urgentSpeedup)
            interval = min(interval, urgentInterval)
        }
        // Report the result of a measurement soon, however long the interval is.
        if isMeasuring { interval = min(interval, NodeMeasurement.duration * 1.5) }
        return interval
    }

    /// The rest of the interval after a round that took `elapsed`.
    func pause(toKeep interval: Duration, after elapsed: Duration) -> Duration {
        // Even a slow round is followed by a pause, which limits the load on this host.
        let minimumPause = min(normalInterval, elapsed / 4)
        return max(interval - elapsed, minimumPause)
    }
}
