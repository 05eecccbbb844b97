import Deployment
package import Diagnosis
package import Foundation
package import History
package import Localization

/// What a history has recorded about one second, and which of its snapshots may stand for that second.
///
/// Snapshots are taken only at events and are thinned later, and an outage may fall between two scans. The last
/// snapshot before a time therefore does not always show the state at that time.
package struct PastMoment: Sendable {
    /// A round follows an event within this time, unless the interval of the watch is longer.
    private static let maxSnapshotDelay: TimeInterval = 60

    package let time: Date
    package let wasWatched: Bool
    /// The events with which the outages of that time began.
    package let outages: [Event]
    /// The serious problems at that time, including those of the watch itself.
    package let problems: [Episode]
    /// The last snapshot up to that time, whether or not it still applies.
    package let lastSnapshot: History.Snapshot
    /// The adjacent snapshots that were taken during the same serious problems, the earlier one first.
    package private(set) var candidates: [History.Snapshot] = []

    /// Returns nil if the history has no snapshot up to that time.
    package init?(_ time: Date, in history: History, now: Date = .now) throws {
        // Events are shown with whole seconds, and such a time must find its event.
        let end = min(time + 0.999, now)
        guard let lastSnapshot = try history.snapshot(at: end) else { return nil }
        self.time = time
        self.lastSnapshot = lastSnapshot
        wasWatched = try [time, end].contains { try history.unwatched($0..<$0 + 0.001, now: now).isEmpty }
        guard wasWatched else {
            outages = []
            problems = []
            return
        }

        // The last snapshot itself shows an outage that began long before it.
        let recorded = try RecordedOutage.all(in: history, since: lastSnapshot.time - Self.maxSnapshotDelay)
        outages = recorded.filter { $0.overlaps(min(time, end)...end) }.map(\.beginning)
        problems = try history.seriousProblems(at: end)

        var snapshots = [lastSnapshot]
        if let next = try history.snapshot(after: end), next.time < end + Self.maxSnapshotDelay {
            snapshots.append(next)
        }
        let findings = problems.map(\.finding)
        candidates = try snapshots.filter { try history.seriousProblems(at: $0.time).map(\.finding) == findings }
    }

    /// The outages and the serious problems, as events.
    package var events: [Event] {
        outages + Event.collapsed(problems.map { Event($0.opened, kind: .opened, episode: $0) })
    }

    /// Whether the diagnosis of one of the `candidates` agrees with the recorded outages.
    package func isShown(by diagnosis: Diagnosis) -> Bool {
        outages.isEmpty || !diagnosis.cluster.impact.failing.isEmpty
    }

    /// A sentence that says why no scan shows the cluster at that time.
    package func reasonForMissingScan(in language: Language) -> String {
        let time = Event.dayAndTime(time)
        if !wasWatched { return language.localized("The cluster was not watched at \(time).") }
        if problems.contains(where: { $0.rule == Blindness.ruleID }) {
            return language.localized("The watch was blind at \(time), so the state of the cluster is unknown.")
        }
        if !outages.isEmpty { return language.localized("There was an outage at \(time), but no scan shows it.") }
        return language.localized("The history has no scan that shows the cluster at \(time).")
    }
}
