package import ClusterModel
import Facts
package import Samples

/// Polls the nodes for changes since a full scan, at a fraction of the scan's cost.
///
/// It discovers no nodes: a new one shows in the replies of the others.
package struct ClusterPoller: Sendable {
    /// How far replies differ from those of the examination, in ascending order of urgency.
    package enum Change: Comparable, Sendable {
        case unchanged
        /// A slow drift, an operation that may be taking too long, or a server that does not show all its changes.
        case minor
        /// A rate, an amount or a reply time has jumped, or a replica or a peer is late.
        case load
        /// A node responds differently or not at all, or was reconfigured.
        case state
    }

    /// The result of asking each node once.
    package struct Poll: Sendable {
        package fileprivate(set) var change = Change.unchanged
        fileprivate var nodes: [NodePoll] = []

        /// The replies, without details and in no particular order; incomplete if the change is one of state.
        package var sample: LiveSample { LiveSample(nodes: nodes.map(\.sample)) }

        /// The counters of each node, as the baseline for rates.
        package var counters: [NodeName: Counters] { nodes.reduce(into: [:]) { $0[$1.sample.name] = $1.counters } }
    }

    private let access: ClusterAccess
    private var baselines: [NodeBaseline]
    private let lines = SharedLines(keepsAllPongTimes: false)

    /// Returns nil if polling could miss an outage or its end: the sample is incomplete, or rests on what the replies
    /// do not show, such as the states of containers.
    package init?(after sample: LiveSample, access: ClusterAccess) {
        guard !sample.nodes.isEmpty, sample.skippedCount == 0, sample.unexamined.isEmpty, access.containers == nil,
            !sample.probes.contains(where: { $0.kind == .pause })
        else { return nil }
        self.access = access
        let rates = Dictionary(grouping: sample.rates, by: \.node)
        baselines = sample.nodes.map { NodeBaseline($0, rates: rates[$0.name] ?? []) }
    }

    /// Queries the nodes concurrently, and stops at the first change of state.
    package mutating func poll() async -> Poll {
        await withTaskGroup(of: (index: Int, reply: NodePoll).self) { group in
            var poll = Poll()
            var started = 0
            while poll.change < .state {
                while started < baselines.count, started - poll.nodes.count < max(1, access.maxConnections) {
                    group.addTask { [access, lines, started, baseline = baselines[started]] in
                        (started, await NodePoll(after: baseline, access: access, sharing: lines))
                    }
                    started += 1
                }
                guard let (index, reply) = await group.next() else { break }
                poll.change = max(poll.change, baselines[index].consume(reply))
                poll.nodes.append(reply)
            }
            group.cancelAll()
            return poll
        }
    }
}
