import Facts
import Platform
import Samples

extension LiveSample {
    /// Subtracts the time for which rcdoctor itself was paused from the measured times.
    ///
    /// If the pause exceeds half the timeout, nodes that timed out count as unexamined instead of faulty.
    mutating func discount(pause: Duration, timeout: Duration) {
        guard pause > .zero else { return }
        for index in nodes.indices {
            nodes[index].localMilliseconds = nil
            for time in [\NodeSample.connectMilliseconds, \.replyMilliseconds] {
                nodes[index][keyPath: time] = nodes[index][keyPath: time].map { max(0, $0 - pause.milliseconds) }
            }
        }
        guard pause * 2 > timeout else { return }
        let reason = "the rcdoctor process was paused during every attempt to read a reply. Scan again."
        let timeouts: [NodeState] = [.timedOut, .unresponsive, .unresolvable]
        let silent = nodes.filter { timeouts.contains($0.state) }
        nodes.removeAll { timeouts.contains($0.state) }
        if nodes.isEmpty {
            // The error message is made from the targets.
            nodes = silent.map {
                NodeSample(endpoint: $0.endpoint, seed: $0.isSeed, state: .unreachable, detail: reason)
            }
        } else {
            unexamined = silent.map {
                CollectionFact(node: $0.name, collector: .connect, status: .timedOut, detail: "\($0.name): \(reason)")
            }
        }
    }
}
