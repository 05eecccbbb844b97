package import ClusterModel
import Facts
import Platform
import RESP
package import Samples

/// Polls the nodes several times a second during an outage; a node that hangs does not delay the others.
package struct RapidPoller: Sendable {
    private enum Update {
        case reply(index: Int, sample: NodeSample?, pauses: [ProbeFact])
        case tick
    }

    /// Such a node would only add an error or an entry of ACL LOG with each poll.
    private static let rejections: Set<NodeState> = [
        .noPassword, .wrongPassword, .noPermission, .protected, .tls, .notRedis, .unsupported,
    ]

    private let examined: LiveSample
    private let access: ClusterAccess
    /// The shortest time between two polls: 300 ms, or more for over 30 nodes and on a slow network.
    package let interval: Duration

    /// - Parameter sample: the last examination, which supplies the nodes and their settings.
    package init(after sample: LiveSample, access: ClusterAccess) {
        examined = sample
        var access = access
        // With the default timeout, a node is unresponsive after one second.
        access.timeout = max(.milliseconds(1200), access.timeout * 0.4)
        self.access = access
        let roundTrip = Duration.milliseconds(sample.nodes.compactMap(\.connectMilliseconds).min() ?? 0)
        interval = max(.milliseconds(300), .milliseconds(10) * sample.nodes.count, roundTrip * 5)
    }

    package var nodes: Set<NodeName> { Set(examined.nodes.map(\.name)) }

    /// Polls until the task is cancelled, or `consume` returns nil.
    ///
    /// - Parameter consume: takes the replies and the start of a poll, and returns the duration of the next poll. A node
    ///   whose reply is still pending stays `unresponsive`, or else has the state `timedOut`.
    package func run(consume: (LiveSample, _ start: ContinuousClock.Instant) -> Duration?) async {
        let baselines = examined.nodes.map { NodeBaseline($0) }
        let lines = SharedLines(keepsAllPongTimes: false)
        let pool = ConnectionPool(access)
        let ownPauses = PauseMonitor()
        var sample = LiveSample(
            nodes: examined.nodes.map { Self.rejections.contains($0.state) ? $0 : Self.pending($0) }
        )
        sample.aliases = examined.aliases
        var pending: Set<Int> = []
        await withTaskGroup(of: Update.self) { group in
            var next: Duration? = interval
            while let duration = next {
                let start = access.clock.now
                for (index, node) in sample.nodes.enumerated() where !Self.rejections.contains(node.state) {
                    guard pending.insert(index).inserted else { continue }
                    if node.state != .unresponsive { sample.nodes[index] = Self.pending(node) }
                    group.addTask {
                        await pool.acquirePermit()
                        let paused = ownPauses.paused
                        let reply = await query(after: baselines[index], sharing: lines)
                        await pool.releasePermit()
                        let pauses = await probeForPause(after: reply, baseline: baselines[index], pool: pool)
                        // A timeout says nothing about the node if rcdoctor itself was paused.
                        return .reply(
                            index: index,
                            sample: ownPauses.paused == paused ? reply.sample : nil,
                            pauses: pauses
                        )
                    }
                }
                group.addTask {
                    await access.clock.wait(until: start + duration)
                    return .tick
                }
                while case .reply(let index, let reply, let pauses)? = await group.next() {
                    pending.remove(index)
                    sample.probes = sample.probes.filter { $0.node != baselines[index].sample.name } + pauses
                    sample.nodes[index] = reply ?? Self.pending(sample.nodes[index])
                }
                next = Task.isCancelled ? nil : consume(sample, start)
            }
            group.cancelAll()
        }
    }

    private static func pending(_ node: NodeSample) -> NodeSample {
        NodeSample(endpoint: node.endpoint, seed: node.isSeed, state: .timedOut)
    }

    private func query(after baseline: NodeBaseline, sharing lines: SharedLines) async -> NodePoll {
        var poll = await NodePoll(after: baseline, access: access, sharing: lines)
        if poll.sample.state == .answered, let refusal = poll.sample.refusals[.info] {
            poll.sample.state = NodeState(refusal: RESPServerError(line: refusal)) ?? .closed
        }
        if poll.sample.clockMilliseconds == nil {
            poll.sample.clockMilliseconds = poll.sample.answeredAt.flatMap(baseline.clockMilliseconds(at:))
        }
        return poll
    }

    /// Probes only a master that was paused, or may have received CLIENT PAUSE since, because the probe accesses a key.
    private func probeForPause(after poll: NodePoll, baseline: NodeBaseline, pool: ConnectionPool) async -> [ProbeFact]
    {
        let wasPaused = examined.probes.contains { $0.kind == .pause && $0.node == baseline.sample.name }
        guard poll.sample.info?.role == .master, poll.sample.clusterInfo?.state != "fail",
            wasPaused || baseline.mayHaveNewPause(poll)
        else { return [] }
        return await PauseProbe(access: access, pool: pool).run([baseline.sample])
    }
}
