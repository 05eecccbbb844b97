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
            case .unreachable: .unreachable
            case .unresolvable: .unresolvable
            // A local failure, such as too many open files, says nothing about the port.
            case .failed: .error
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
