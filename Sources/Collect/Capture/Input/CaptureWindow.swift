/// A part of a capture, from a time up to but not including another.
package struct CaptureWindow: Sendable {
    /// All values are nanoseconds.
    package enum Bound: Sendable, Equatable {
        case sinceEpoch(UInt64)
        /// Since midnight in UTC, on the day of the first packet. A time that is more than twelve hours before that
        /// packet is on the next day.
        case timeOfDay(UInt64)
        case afterFirstPacket(UInt64)
    }

    package static let day: UInt64 = 86_400_000_000_000

    package var from: Bound?
    package var to: Bound?
    /// The window is extended to include any of these periods that it overlaps.
    var indivisiblePeriods: [Range<UInt64>] = []

    package init(from: Bound? = nil, to: Bound? = nil) {
        self.from = from
        self.to = to
    }

    package var isWholeCapture: Bool { from == nil && to == nil }

    /// The packet times in the window; empty if its end is not after its start.
    func times(captureStart: UInt64) -> Range<UInt64> {
        func time(of bound: Bound) -> UInt64 {
            switch bound {
            case .sinceEpoch(let time): return time
            case .afterFirstPacket(let offset): return captureStart &+ offset
            case .timeOfDay(let offset):
                let startOffset = captureStart % Self.day
                let isNextDay = offset + Self.day / 2 < startOffset
                return captureStart - startOffset &+ offset &+ (isNextDay ? Self.day : 0)
            }
        }
        let start = from.map(time) ?? 0
        let requested = start..<max(start, to.map(time) ?? .max)
        return indivisiblePeriods.filter(requested.overlaps).reduce(requested) { extended, period in
            min(extended.lowerBound, period.lowerBound)..<max(extended.upperBound, period.upperBound)
        }
    }
}
