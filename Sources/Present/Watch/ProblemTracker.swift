package import Foundation
package import History
import RuleFormat

/// Tracks each problem across scans: when it began, what explains it, when it was over.
///
/// A scan may catch a transient state, so a problem is reported once a second scan confirms it, with the time of the
/// first, and closed when two scans miss it. A flapping problem is counted, not reported each time.
package struct ProblemTracker: Sendable {
    /// A problem as one scan sees it.
    package struct Detection: Sendable {
        package var episode: Episode
        /// Whether the affected node responded.
        package var hasAnswer: Bool
        /// The number of findings that this problem explains.
        package var consequences: Int
        /// Whether earlier scans have found it, too.
        package var isCertain: Bool
        /// Whether its severity is that of a consequence.
        package var isRaised: Bool

        package init(
            _ episode: Episode,
            hasAnswer: Bool = true,
            consequences: Int = 0,
            isCertain: Bool = false,
            isRaised: Bool = false
        ) {
            self.episode = episode
            self.hasAnswer = hasAnswer
            self.consequences = consequences
            self.isCertain = isCertain
            self.isRaised = isRaised
        }
    }

    /// What it means that a scan has not found a problem.
    package enum Absence: Sendable {
        case conclusive
        /// The rule could not be evaluated, or the node has stopped responding; either may be permanent.
        case inconclusive
        /// The watch could not look, so the problem stays open until it can.
        case unobserved
    }

    private struct Tracked {
        var episode: Episode
        var isReported = false
        var hadAnswer = true
        var wasExplained = false
        var wasRaised = false
        /// The numbers of consecutive scans that found it as a root cause, as a consequence, or not at all.
        var rootCauseScans = 0
        var consequenceScans = 0
        var absentScans = 0
        var missingSince: Date?
        var isFlapping = false
    }

    /// Reopening within this time counts as flapping.
    private static let flapWindow: TimeInterval = 600
    private static let maxOpenings = 3
    /// How long a flapping problem must be absent before it is closed.
    private static let flapQuietPeriod: TimeInterval = 300
    /// How long an unresponsive node keeps its last known state.
    private static let gracePeriod: TimeInterval = 600

    private var tracked: [String: Tracked] = [:]
    private var openings: [String: [Date]] = [:]
    private var isFirstScan = true
    /// New or changed episodes; the caller clears this after saving them.
    package var changed: [Episode] = []
    /// Reported problems that the last scan found resolved.
    package private(set) var ended: [Episode] = []

    /// The masters whose outage has not ended; their errors are not resolved before it ends.
    package var failedMasters: Set<String> = []

    package init() {}

    /// Continues with the problems that were open when the last watch ended.
    package mutating func resume(_ episodes: [Episode]) {
        for episode in episodes where tracked[episode.finding] == nil {
            var known = Tracked(episode: episode)
            known.isReported = episode.cause == nil
            known.wasExplained = episode.cause != nil
            tracked[episode.finding] = known
        }
    }

    /// Keeps a measurement with the problem of a finding; nil removes it.
    mutating func attach(_ measurement: Event?, to finding: String) {
        guard var episode = tracked[finding]?.episode, episode.measurement != measurement else { return }
        episode.measurement = measurement
        tracked[finding]?.episode = episode
        changed.append(episode)
    }

    /// The severity of a problem that an earlier scan has found; nil for a new problem.
    func severity(of finding: String) -> Severity? { tracked[finding]?.episode.severity }

    /// Reported problems that are still open, worst first, without consequences.
    package var open: [Episode] {
        tracked.values.filter(\.isReported).map(\.episode)
            .sorted { ($1.severity, $0.opened, $0.finding) < ($0.severity, $1.opened, $1.finding) }
    }

    /// Whether a prompt recheck would settle a finding.
    package var needsRecheck: Bool {
        tracked.values.contains { known in
            known.absentScans > 0 ? !known.isFlapping : !known.isReported && known.rootCauseScans > 0
        }
    }

    /// Whether a problem is no longer found, but is closed only after some time.
    var hasPendingClosures: Bool { tracked.values.contains { $0.missingSince != nil } }

    /// Records a scan's findings.
    ///
    /// - Parameter absence: judges each known problem that the scan has not found.
    package mutating func consume(
        _ sightings: [Detection],
        at now: Date,
        absence: (_ episode: Episode, _ hadAnswer: Bool) -> Absence
    ) -> [Event] {
        var events: [Event] = []
        ended = []
        // A problem keeps its worst severity, and ends once its finding drops to a notice.
        let sightings = sightings.filter {
            let worstSeverity = tracked[$0.episode.finding]?.episode.severity ?? .notice
            return $0.episode.severity > .notice || worstSeverity == .notice
        }
        for sighting in sightings { events += consume(sighting, at: now) }
        let seen = Set(sightings.map(\.episode.finding))
        for (id, known) in tracked.sorted(by: { $0.key < $1.key }) where !seen.contains(id) {
            events += record(absence(known.episode, known.hadAnswer), of: id, at: now)
        }
        isFirstScan = false
        return events.sorted { ($1.severity ?? .notice, $0.time) < ($0.severity ?? .notice, $1.time) }
    }

    private mutating func consume(_ sighting: Detection, at now: Date) -> [Event] {
        let id = sighting.episode.finding
        var known = tracked[id] ?? Tracked(episode: sighting.episode)
        let before = known.episode
        let isNew = tracked[id] == nil
        if known.absentScans > 0, known.isFlapping { known.episode.count += 1 }
        known.wasRaised = known.wasRaised || sighting.isRaised
        known.hadAnswer = sighting.hasAnswer
        known.absentScans = 0
        known.missingSince = nil
        known.episode.severity = max(before.severity, sighting.episode.severity)
        // A warning that has caused an outage must stop paging when that outage ends.
        if known.wasRaised, sighting.episode.severity < .error { known.episode.severity = sighting.episode.severity }
        known.episode.remedy = sighting.episode.remedy
        if !known.isReported {
            // The scan that confirms a problem has read more than the one that first saw it.
            known.episode.message = sighting.episode.message
            known.episode.impact = sighting.episode.impact
        }
        var event: Event?
        if let cause = sighting.episode.cause {
            known.rootCauseScans = 0
            known.consequenceScans += 1
            known.wasExplained = true
            if !known.isReported || known.consequenceScans > 1 {
                known.episode.cause = cause
                if known.isReported { event = Event(now, kind: .explained, episode: known.episode) }
                known.isReported = false
            }
        } else {
            known.consequenceScans = 0
            known.rootCauseScans += 1
            // The consequences of a cause that has just cleared usually clear too.
            let needed = isFirstScan ? 1 : known.wasExplained ? 5 : sighting.isCertain ? 1 : 2
            if known.isReported, known.episode.severity > before.severity {
                // Report the problem again when its severity rises.
                event = Event(now, kind: .opened, episode: known.episode)
            } else if !known.isReported, known.rootCauseScans >= needed {
                known.isReported = true
                known.episode.cause = nil
                event = announce(&known, consequences: sighting.consequences, at: now)
            }
        }
        tracked[id] = known
        // Don't rewrite an episode in every scan just because its message contains a duration.
        var same = known.episode
        same.message = before.message
        same.impact = before.impact
        if isNew || same != before || event != nil { changed.append(known.episode) }
        return event.map { [$0] } ?? []
    }

    private mutating func announce(_ known: inout Tracked, consequences: Int, at now: Date) -> Event {
        let id = known.episode.finding
        let times = (openings[id] ?? []).filter { now.timeIntervalSince($0) < Self.flapWindow } + [now]
        openings[id] = times
        guard times.count >= Self.maxOpenings else {
            return Event(
                known.episode.opened,
                kind: .opened,
                episode: known.episode,
                count: consequences == 0 ? nil : consequences
            )
        }
        known.isFlapping = true
        known.episode.count = times.count
        return Event(known.episode.opened, kind: .flapping, episode: known.episode, count: times.count)
    }

    private mutating func record(_ absence: Absence, of id: String, at now: Date) -> [Event] {
        guard var known = tracked[id] else { return [] }
        let isErrorOfFailedMaster =
            known.episode.severity >= .error && known.episode.nodes.first.map(failedMasters.contains) == true
        if known.isReported, absence == .unobserved || isErrorOfFailedMaster {
            tracked[id]?.absentScans = 0
            tracked[id]?.missingSince = nil
            return []
        }
        let since = known.missingSince ?? now
        known.missingSince = since
        known.rootCauseScans = 0
        known.consequenceScans = 0
        let away = now.timeIntervalSince(since)
        if absence != .conclusive, away < Self.gracePeriod {
            tracked[id] = known
            return []
        }
        known.absentScans += 1
        tracked[id] = known
        guard known.absentScans > 1, !known.isFlapping || away >= Self.flapQuietPeriod else { return [] }
        tracked[id] = nil
        known.episode.closed = max(since, known.episode.opened)
        changed.append(known.episode)
        openings = openings.filter { now.timeIntervalSince($0.value.last ?? now) < Self.flapWindow }
        let count = known.isFlapping ? known.episode.count : nil
        let end = Event(known.episode.closed ?? now, kind: .closed, episode: known.episode, count: count)
        // A serious problem that ended before the recheck is reported afterwards.
        guard known.isReported || known.episode.severity >= .error && !known.wasExplained else { return [] }
        ended.append(known.episode)
        return known.isReported ? [end] : [announce(&known, consequences: 0, at: since), end]
    }
}
