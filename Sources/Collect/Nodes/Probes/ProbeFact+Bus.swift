import ClusterModel
import Facts
import ServerConnection

extension ProbeFact {
    /// A probe of a cluster bus port from here.
    init(bus probe: Sockets.Probe, node: NodeName, target: Endpoint) {
        let result: ProbeResult =
            switch probe.outcome {
            case .open: .open
            case .refused: .refused
            case .timedOut: .timedOut
            default: .unreachable
            }
        self.init(
            kind: .busPort,
            node: node,
            target: target.description,
            ok: result == .open,
            result: result,
            milliseconds: probe.milliseconds
        )
    }
}
