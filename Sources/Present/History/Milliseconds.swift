import Foundation

/// Durations in the unit in which a history stores times.
enum Milliseconds {
    static let minute: Int64 = 60_000
    static let hour = 60 * minute
    static let day = 24 * hour
}

extension Date {
    /// About 3,000 years; the limit keeps arithmetic on any requested time from overflowing.
    private static let maxMilliseconds = 1e14

    init(milliseconds: Int64) { self.init(timeIntervalSince1970: Double(milliseconds) / 1000) }

    /// The Unix time in milliseconds.
    var milliseconds: Int64 {
        let clamped = max(-Self.maxMilliseconds, min(Self.maxMilliseconds, timeIntervalSince1970 * 1000))
        return Int64(clamped.rounded())
    }
}
