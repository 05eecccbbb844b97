import ClusterModel
import Diagnosis
import Facts
package import Foundation
package import Nodes
package import Platform
import RuleFormat
package import Rules
import Samples
import Synchronization

/// The state that a watch carries from one scan to the next.
///
/// Each scan serves as the recheck of the previous one, so no scan has to wait.
package final class WatchState: Sendable {
    private struct State {
        /// When each finding was first seen, if every scan since has found it.
        var since: [String: Date] = [:]
        var hasUnconfirmedFindings = false
        /// Baselines for rates, oldest first; computed on demand, since those of most polls are never used.
        var counters: [(time: Date, nodes: @Sendable () -> [NodeName: Counters])] = []
        /// One reading for each minute of the last ten, oldest first; they date events that are too rare for a rate.
        var eventTotals: [(time: Date, nodes: [NodeName: [String: Int]])] = []
        /// The cause of each finding of the last scan, should it persist.
        var causes: [String: String] = [:]
        var trends: [NodeName: NodeTrends] = [:]
        var lastTrendReading: ContinuousClock.Instant
        var labels = NodeLabels()

        mutating func addCounters(at time: Date, nodes: @escaping @Sendable () -> [NodeName: Counters]) {
            let needed = counters.lastIndex { time.timeIntervalSince($0.time) >= rateSeconds } ?? 0
            counters = counters[needed...] + [(time, nodes)]
            if let last = eventTotals.last, time.timeIntervalSince(last.time) < eventTotalsSeconds { return }
            eventTotals = recentEventTotals(at: time) + [(time, nodes().mapValues(\.eventTotals))]
        }

        func recentEventTotals(at time: Date) -> [(time: Date, nodes: [NodeName: [String: Int]])] {
            eventTotals.filter { time.timeIntervalSince($0.time) <= Double(CounterFact.recentSeconds) }
        }
    }

    /// The shortest window of a rate.
    private static let rateSeconds: TimeInterval = 2
    private static let eventTotalsSeconds: TimeInterval = 60
    /// Polls add to the trends at most this often.
    private static let trendInterval: Duration = .seconds(5)

    private let state: Mutex<State>
    private let clock: any MonotonicClock
    private let began: ContinuousClock.Instant
    let stores = StorePool()

    package init(clock: any MonotonicClock = ContinuousClock()) {
        self.clock = clock
        began = clock.now
        state = Mutex(State(lastTrendReading: began))
    }

    /// Whether the last scan left findings unconfirmed, so that the next one should follow soon.
    package var hasUnconfirmedFindings: Bool { state.withLock { $0.hasUnconfirmedFindings } }

    /// Returns when the finding with this id was first seen; nil unless its rule requires a recheck.
    package func startDate(of finding: String) -> Date? { state.withLock { $0.since[finding] } }

    /// Returns the id of the finding that will explain this one if the unconfirmed findings persist.
    package func cause(of finding: String) -> String? { state.withLock { $0.causes[finding] } }

    /// How the last scan showed its nodes.
    package var labels: NodeLabels { state.withLock { $0.labels } }

    /// The latest baseline for rates that is old enough.
    func counters(before time: Date) -> [NodeName: Counters]? {
        state.withLock { $0.counters.last { time.timeIntervalSince($0.time) >= Self.rateSeconds }?.nodes() }
    }

    /// The totals of each node's events at its earliest reading in the last ten minutes.
    func oldestEventTotals(at time: Date) -> [NodeName: [String: Int]] {
        state.withLock { state in
            state.recentEventTotals(at: time).reduce(into: [:]) { $0.merge($1.nodes) { oldest, _ in oldest } }
        }
    }

    /// Records each node's memory, connections and largest output buffer, and returns those that grow steadily.
    func growth(with sample: LiveSample) -> [GrowthFact] {
        state.withLock { state in
            state.trends = trends(state.trends, adding: sample)
            state.lastTrendReading = clock.now
            return sample.nodes.flatMap { state.trends[$0.name]?.growth(on: $0.name) ?? [] }
        }
    }

    /// Records a poll unless a limit is near, so that the next scan has current rates and trends without gaps.
    ///
    /// - Returns: whether the poll was recorded; if not, a scan must follow.
    package func recordIfQuiet(_ poll: ClusterPoller.Poll, at time: Date) -> Bool {
        state.withLock { state in
            if state.lastTrendReading.duration(to: clock.now) >= Self.trendInterval {
                let updated = trends(state.trends, adding: poll.sample)
                if updated.contains(where: { $0.value.growth(on: $0.key).contains(where: \.isNearLimit) }) {
                    return false
                }
                state.trends = updated
                state.lastTrendReading = clock.now
            }
            state.addCounters(at: time) { poll.counters }
            return true
        }
    }

    private func trends(_ earlier: [NodeName: NodeTrends], adding sample: LiveSample) -> [NodeName: NodeTrends] {
        sample.nodes.reduce(into: [:]) { all, node in
            var trends = earlier[node.name] ?? NodeTrends()
            trends.add(node, at: ((node.answeredAt ?? clock.now) - began) / .seconds(1))
            all[node.name] = trends
        }
    }

    /// Records a scan, and drops the findings that have not lasted long enough.
    ///
    /// - Returns: the remaining outcomes.
    func confirm(_ outcomes: [RuleOutcome], diagnosis: Diagnosis, sample: LiveSample, at time: Date) -> [RuleOutcome] {
        state.withLock { $0.labels = diagnosis.labels }
        // A scan in which no node responded proves nothing.
        guard sample.nodes.contains(where: { $0.state == .answered }) else { return outcomes }
        let lasting = record(outcomes, at: time)
        let isDecided = Confirmation.unconfirmed(in: diagnosis).allSatisfy { lasting.contains($0.id) }
        finishScan(sample.counters, undecided: isDecided ? nil : diagnosis, at: time)
        if isDecided { return outcomes }
        return Confirmation.keep(outcomes) { rule, row in lasting.contains(Fingerprint.of(rule, row: row)) }
    }

    /// Records a scan's findings.
    ///
    /// - Returns: ids of findings that have lasted for as long as their rules require.
    func record(_ outcomes: [RuleOutcome], at time: Date) -> Set<String> {
        state.withLock { state in
            var since: [String: Date] = [:]
            var lasting: Set<String> = []
            for outcome in outcomes {
                for row in outcome.rows {
                    guard let wait = outcome.rule.applying(row).confirmMilliseconds else { continue }
                    let id = Fingerprint.of(outcome.rule, row: row)
                    let first = state.since[id] ?? time
                    since[id] = first
                    if time.timeIntervalSince(first) * 1000 >= Double(wait) { lasting.insert(id) }
                }
            }
            state.since = since
            return lasting
        }
    }

    private func finishScan(_ counters: [NodeName: Counters], undecided: Diagnosis?, at time: Date) {
        state.withLock { state in
            state.hasUnconfirmedFindings = undecided != nil
            state.causes = (undecided?.findings ?? []).reduce(into: [:]) { $0[$1.id] = $1.causedBy }
            state.addCounters(at: time) { counters }
        }
    }
}
