import ClusterModel
import Facts
import RESP
import Samples
import ServerConnection

/// Connects again to a target that is not a cluster node, to see whether its address always leads to the same server.
struct BalancerProbe {
    let node: NodeSample

    private static let attempts = 3

    /// Returns probes for standalone seeds only; a load balancer in front of cluster nodes or Sentinels is harmless.
    static func needed(in sample: LiveSample) -> [BalancerProbe] {
        sample.nodes.filter { $0.isSeed && $0.nodes == nil && $0.info?.role != nil && $0.info?["run_id"] != nil }
            .map(BalancerProbe.init)
    }

    func run(_ access: ClusterAccess, until deadline: ContinuousClock.Instant) async -> ProbeFact {
        let deadline = min(deadline, access.clock.now + .seconds(1))
        var other: InfoText?
        for _ in 0..<Self.attempts where other == nil {
            guard let info = await info(access, until: deadline), let run = info["run_id"] else { break }
            // A server that was restarted meanwhile has a new run ID, too.
            if run != node.info?["run_id"], Self.uptime(info) >= min(Self.uptime(node.info), 3) { other = info }
        }
        return ProbeFact(
            kind: .sameServer,
            node: node.name,
            target: node.endpoint.description,
            ok: other == nil,
            result: other == nil ? .sameNode : .otherNode,
            detail: other?["role"]
        )
    }

    private static func uptime(_ info: InfoText?) -> Int { info?["uptime_in_seconds"].flatMap { Int($0) } ?? 0 }

    private func info(_ access: ClusterAccess, until deadline: ContinuousClock.Instant) async -> InfoText? {
        guard let connection = try? await access.connect(to: node.endpoint, deadline: deadline) else { return nil }
        let login = access.authentication(for: node.endpoint)
        let replies = try? await connection.send(login + [RESPCommand("INFO")], deadline: deadline)
        await connection.close()
        return replies?.last?.string.map { InfoText($0) }
    }
}
