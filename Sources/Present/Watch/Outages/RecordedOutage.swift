import Foundation
import History

/// An outage in a history, assembled from the events of its beginning and its end.
struct RecordedOutage {
    let beginning: Event
    /// Nil if the outage is still ongoing.
    private(set) var end: Date?

    /// The outages that began since a time, in the order in which they were recorded.
    static func all(in history: History, since start: Date) throws -> [RecordedOutage] {
        var outages: [RecordedOutage] = []
        for event in try history.outageEvents(since: start) {
            if event.kind == .outage {
                outages.append(RecordedOutage(beginning: event))
            } else if let index = outages.lastIndex(where: { $0.isEnded(by: event) }) {
                outages[index].end = event.time
            }
        }
        // A watch that was stopped has recorded no end, and the next watch reports a lasting outage again.
        let endsOfEarlierWatches = try history.watchedPeriods().dropLast().map(\.upperBound)
        for index in outages.indices where outages[index].end == nil {
            outages[index].end = endsOfEarlierWatches.first { $0 >= outages[index].beginning.time }
        }
        return outages
    }

    func overlaps(_ period: ClosedRange<Date>) -> Bool {
        beginning.time <= period.upperBound && end ?? .distantFuture >= period.lowerBound
    }

    /// Ignores the slots and the bounds, which may be corrected between the beginning and the end.
    private func isEnded(by event: Event) -> Bool {
        guard end == nil, let own = beginning.outage, let other = event.outage else { return false }
        return (own.master, own.group, own.reason, own.readable)
            == (other.master, other.group, other.reason, other.readable)
    }
}
