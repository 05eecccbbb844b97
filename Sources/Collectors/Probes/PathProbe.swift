import ClusterModel
import Facts
import ServerConnection

/// Whether packets are lost on the path to a node that was slow to answer, or did not answer at all.
///
/// The kernel accepts a connection at once, whatever its server is doing. If some of several attempts get no answer and
/// others do, the network is at fault, not the server.
struct PathProbe {
    private static let attempts = 12
    /// A lost first packet is retransmitted after a second.
    private static let patience: Duration = .milliseconds(700)

    let access: ClusterAccess

    func run(_ nodes: [NodeSample]) async -> [ProbeFact] {
        let times = nodes.compactMap(\.connectMilliseconds).sorted()
        let usual = times.isEmpty ? 0 : times[times.count / 2]
        let doubtful = nodes.filter { Self.isDoubtful($0, usual) }
        return await withTaskGroup(of: ProbeFact.self) { group in
            // A few are enough to see it; a large cluster that is down as a whole has other trouble.
            for node in doubtful.prefix(8) { group.addTask { await ask(node) } }
            return await group.reduce(into: []) { $0.append($1) }.sorted { $0.node < $1.node }
        }
    }

    private func ask(_ node: NodeSample) async -> ProbeFact {
        let lost = await withTaskGroup(of: Bool.self) { group in
            for _ in 0..<Self.attempts {
                group.addTask { await access.probe(node.endpoint, deadline: .now + Self.patience).outcome == .timedOut }
            }
            return await group.reduce(into: 0) { $0 += $1 ? 1 : 0 }
        }
        let isLossy = (1..<Self.attempts).contains(lost)
        return ProbeFact(
            kind: "path",
            node: node.name,
            target: node.name,
            ok: lost == 0,
            result: isLossy ? "lossy" : lost == 0 ? "clear" : "silent",
            detail: "\(lost) of \(Self.attempts) attempts to connect got no answer within \(Self.patience)"
        )
    }

    private static func isDoubtful(_ node: NodeSample, _ usual: Double) -> Bool {
        if [.unresponsive, .timedOut].contains(node.state) { return true }
        // A retransmission adds 200 ms, or a second for the first packet.
        return node.state == .answered
            && ((node.connectMilliseconds ?? 0) > usual + 900 || (node.replyMilliseconds ?? 0) > usual * 2 + 600)
    }
}
