import Facts
import Localization
import Rules

/// When the events of a finding happened, in seconds before the end of the scan, the log or the capture.
struct Period: Sendable, Hashable {
    /// A consequence may show this much later than its cause, and the ages in a live scan are whole seconds.
    private static let tolerance = 3.0

    let first: Double
    let last: Double

    /// Nil if the row has no time.
    init?(_ row: ResultRow, frames: FrameTimes) {
        let ages = ["since_seconds", "last_seconds"].compactMap { row[$0]?.integer.map(Double.init) }
        let times = ages + row.frames.compactMap(frames.secondsBeforeEnd)
        guard let first = times.max(), let last = times.min() else { return nil }
        self.first = first
        self.last = last
    }

    /// Whether the other period begins or ends within this one; a mere overlap is too weak to be a witness.
    func coincides(with other: Period) -> Bool { includes(other.first) || includes(other.last) }

    func includes(_ time: Double) -> Bool { (last - Self.tolerance...first + Self.tolerance).contains(time) }

    func endsBefore(_ time: Double) -> Bool { last - Self.tolerance > time }
}

extension ResultRow {
    /// The frames of a capture that the row mentions.
    var frames: [Int64] {
        cells.filter { $0.column == "frame" || $0.column.hasSuffix("_frame") }.compactMap(\.value.integer)
    }

    /// Whether the facts show that the fault has ended.
    var isOver: Bool { self["is_over"]?.integer == 1 }

    /// The sentence that says when the fault ended, without its full stop; nil unless the fault is over.
    func ending(frames times: FrameTimes, in language: Language) -> String? {
        guard isOver else { return nil }
        if let time = self["last_at"]?.text ?? frames.max().flatMap(times.time) {
            return language.localized("This ended at \(Formatter.time.format(.text(time)))")
        }
        guard let seconds = self["last_seconds"]?.integer else { return language.localized("This has ended") }
        return language.localized("This ended \(Formatter.duration(seconds, in: language)) ago")
    }
}
