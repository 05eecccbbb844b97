import ClusterModel
import Facts
import Foundation
import History
import Nodes
import Platform
import Samples
import Synchronization

/// Follows outages in the background, because a round of the watch waits for the timeout of each node that hangs.
///
/// While rounds are prompt and all shards are served, the monitor uses the replies of the rounds, and sends nothing.
final class OutageMonitor: Sendable {
    private struct State {
        let announce: @Sendable (Outage) -> Void
        var tracker = OutageTracker()
        var poller: RapidPoller?
        var clock: any MonotonicClock = ContinuousClock()
        var polling: Task<Void, Never>?
        var lastRapidPoll: ContinuousClock.Instant?
        /// The nodes that have denied the rapid polls access; the running task does not ask them again.
        var deniedNodes: Set<NodeName> = []
        var lastChange = Date.distantPast
        var changes: [Outage] = []

        var isLasting: Bool { tracker.hasOutage && Date.now.timeIntervalSince(lastChange) > rapidPeriod }

        mutating func consume(_ sample: LiveSample, at instant: ContinuousClock.Instant) {
            let time = Date.now - (clock.now - instant) / .seconds(1)
            let new = tracker.consume(ServiceReading(sample, time: time, instant: instant))
            if !new.isEmpty { lastChange = time }
            changes += new
            for outage in new { announce(outage) }
        }
    }

    /// An outage that lasts longer than this is polled a third as often.
    private static let rapidPeriod: TimeInterval = 300

    private let state: Mutex<State>

    /// - Parameter announce: called at once for each beginning and end; it must not block.
    init(announce: @escaping @Sendable (Outage) -> Void) { state = Mutex(State(announce: announce)) }

    deinit { state.withLock { $0.polling?.cancel() } }

    /// Whether the next round is likely to have a beginning or an end to report.
    var isChanging: Bool {
        state.withLock { !$0.changes.isEmpty || $0.tracker.needsRapidPolls(at: .now) && !$0.isLasting }
    }

    var hasChanges: Bool { state.withLock { !$0.changes.isEmpty } }

    /// The masters whose shards still can't be read.
    var failedMasters: Set<String> { state.withLock { $0.tracker.failedMasters } }

    /// Returns the outages that have begun or ended since the last call.
    func takeChanges() -> [Outage] { state.withLock { exchange(&$0.changes, with: []) } }

    /// Starts polling unless the returned task is cancelled soon; a round that takes longer may be waiting for a master.
    func pollIfRoundIsSlow() -> Task<Void, Never>? {
        state.withLock { state in
            guard let delay = state.poller?.interval else { return nil }
            return Task { [clock = state.clock] in
                if await clock.wait(for: delay) { startPolling() }
            }
        }
    }

    /// Records the poll of a round that began at `time`.
    func record(_ poll: ClusterPoller.Poll, at time: Date) {
        if poll.change == .state { return startPolling() }
        state.withLock { if $0.polling == nil, poll.change <= .minor { $0.tracker.recordUnchanged(at: time) } }
    }

    /// Records the replies of an examination, and polls its nodes from now on.
    func record(_ sample: LiveSample, access: ClusterAccess) {
        let needsPolling = state.withLock { state in
            state.clock = access.clock
            let wasPolling = state.polling != nil
            // Without any reply, the sample has only the seeds.
            guard let firstReply = sample.nodes.filter({ $0.info != nil }).compactMap(\.answeredAt).min() else {
                return true
            }
            let poller = RapidPoller(after: sample, access: access)
            let hasRegainedAccess = sample.nodes.contains {
                $0.state == .answered && state.deniedNodes.contains($0.name)
            }
            if hasRegainedAccess || poller.nodes != state.poller?.nodes { state.polling.take()?.cancel() }
            state.poller = poller
            if wasPolling { return true }
            if let last = state.lastRapidPoll, last > firstReply {
                // The replies are out of date, but a node may have failed after the last rapid poll.
                return sample.nodes.contains { $0.state != .answered }
            }
            state.consume(sample, at: access.clock.now)
            return state.tracker.needsRapidPolls(at: .now)
        }
        if needsPolling { startPolling() }
    }

    private func startPolling() {
        state.withLock { state in
            guard state.polling == nil, let poller = state.poller else { return }
            state.polling = Task { [weak self] in
                await poller.run { sample, start in self?.recordRapidPoll(sample, at: start, interval: poller.interval)
                }
            }
        }
    }

    /// - Returns: the duration of the next poll; nil if none is needed.
    private func recordRapidPoll(_ sample: LiveSample, at start: ContinuousClock.Instant, interval: Duration)
        -> Duration?
    {
        state.withLock { state in
            guard !Task.isCancelled else { return nil }
            state.consume(sample, at: start)
            state.lastRapidPoll = start
            state.deniedNodes = Set(sample.nodes.filter(\.state.deniesAccess).map(\.name))
            guard state.tracker.needsRapidPolls(at: .now) else {
                state.polling = nil
                return nil
            }
            return state.isLasting ? interval * 3 : interval
        }
    }
}
