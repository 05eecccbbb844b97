import Facts

/// Traffic over time, in at most 300 intervals of equal length; the intervals are merged as the capture gets longer.
struct RateSeries {
    struct Interval {
        var requests = 0
        var errors = 0
        var unanswered = 0
        var bytes = 0
        /// The requests with a usable latency, and their latencies in nanoseconds.
        private(set) var timed = 0
        private(set) var latencySum: UInt64 = 0
        private(set) var latencyMaximum: UInt64 = 0
        var lastFrame = 0

        @inline(__always)
        mutating func note(latency: UInt64) {
            timed &+= 1
            latencySum &+= latency
            if latency > latencyMaximum { latencyMaximum = latency }
        }

        fileprivate mutating func add(_ other: Interval) {
            requests += other.requests
            errors += other.errors
            unanswered += other.unanswered
            bytes += other.bytes
            timed += other.timed
            latencySum &+= other.latencySum
            latencyMaximum = max(latencyMaximum, other.latencyMaximum)
            lastFrame = max(lastFrame, other.lastFrame)
        }
    }

    private static let limit: UInt64 = 300
    /// The possible lengths of an interval, in nanoseconds; each is a multiple of the one before.
    private static let lengths: [UInt64] = [
        10, 50, 100, 500, 1000, 5000, 10_000, 30_000, 60_000, 300_000, 600_000, 1_800_000, 3_600_000,
    ].map { milliseconds in milliseconds * 1_000_000 }

    private var intervals: [Interval] = []
    private var length = lengths[0]
    /// The start of the first interval, which is a multiple of `length`.
    private var origin: UInt64 = 0
    /// The interval that was used last, and its times; this avoids a division for nearly every request.
    private var recentIndex = 0
    private var recentTimes: Range<UInt64> = 0..<0

    /// Changes the interval that contains the time; a time before the first interval counts toward that interval.
    @inline(__always)
    mutating func update(at time: UInt64, change: (inout Interval) -> Void) {
        if !recentTimes.contains(time) { selectInterval(at: time) }
        change(&intervals[recentIndex])
    }

    /// Adds a series whose intervals are not longer than those of this one.
    mutating func add(_ other: RateSeries) {
        for (index, interval) in other.intervals.enumerated() {
            update(at: other.start(of: index)) { $0.add(interval) }
        }
    }

    /// One fact for each interval; the first and the last are limited to the times of the capture.
    func facts(_ capture: CaptureOrigin, until end: UInt64) -> [TrafficIntervalFact] {
        intervals.enumerated().map { index, interval in
            let began = max(start(of: index), capture.start)
            let ended = index == intervals.count - 1 ? end : start(of: index + 1)
            return TrafficIntervalFact(
                at: CaptureTime.text(began),
                began: capture.seconds(began),
                seconds: CaptureTime.seconds(from: began, to: ended),
                lastFrame: interval.lastFrame == 0 ? nil : interval.lastFrame,
                requests: interval.requests,
                errors: interval.errors,
                unanswered: interval.unanswered,
                bytes: interval.bytes,
                timed: interval.timed,
                totalMicroseconds: Double(interval.latencySum) / 1000,
                maximum: interval.timed == 0 ? nil : Double(interval.latencyMaximum) / 1000
            )
        }
    }

    private func start(of index: Int) -> UInt64 { origin + UInt64(index) * length }

    @inline(never)
    private mutating func selectInterval(at time: UInt64) {
        if intervals.isEmpty { origin = time - time % length }
        let time = max(time, origin)
        while (time - origin) / length >= Self.limit { lengthenIntervals() }
        recentIndex = Int((time - origin) / length)
        intervals += repeatElement(Interval(), count: max(0, recentIndex + 1 - intervals.count))
        let recentStart = start(of: recentIndex)
        recentTimes = recentStart..<recentStart + min(length, .max - recentStart)
    }

    private mutating func lengthenIntervals() {
        let old = self
        length = Self.lengths.first { $0 > old.length } ?? old.length * 2
        origin = old.origin - old.origin % length
        intervals = []
        recentTimes = 0..<0
        add(old)
    }
}
