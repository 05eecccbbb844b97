import ClusterModel
import Facts
import Platform
import RESP
import Samples
import ServerConnection

/// Whether packets are lost on the path to a node that was slow to respond, or did not respond at all.
///
/// The kernel accepts a connection at once, even if the server is busy. If some of several attempts get no reply and
/// others do, the network is at fault, not the server.
struct PathProbe {
    private static let attempts = 12
    /// A lost first packet is retransmitted after a second.
    private static let timeout: Duration = .milliseconds(700)

    let access: ClusterAccess
    let pool: ConnectionPool

    func run(_ nodes: [NodeSample]) async -> [ProbeFact] {
        let nodes = nodes.filter { !access.isTunnelled($0.endpoint) }
        let times = nodes.compactMap(\.connectMilliseconds).sorted()
        let usual = times.isEmpty ? 0 : times[times.count / 2]
        let suspects = nodes.filter { Self.isSuspect($0, usual: usual) }
        return await withTaskGroup(of: ProbeFact?.self) { group in
            // A few nodes suffice to detect packet loss; if a whole large cluster is down, the cause lies elsewhere.
            for node in suspects.prefix(8) { group.addTask { await measureLoss(to: node) } }
            for node in Self.isolatedNodes(in: nodes).prefix(8) { group.addTask { await sendLargePacket(to: node) } }
            return await group.reduce(into: []) { if let fact = $1 { $0.append(fact) } }
                .sorted { ($0.node, $0.result.rawValue) < ($1.node, $1.result.rawValue) }
        }
    }

    /// Nodes that accept connections, and yet do not reply to this scan, other nodes, or their master.
    private static func isolatedNodes(in nodes: [NodeSample]) -> [NodeSample] {
        let views = nodes.lazy.compactMap(\.nodes).prefix(3)
        let suspected = Set(views.flatMap(\.nodes).filter { !$0.flags.isDisjoint(with: [.fail, .pfail]) }.map(\.id))
        return nodes.filter { node in
            node.state == .unresponsive || node.info?["master_link_status"] == "down"
                || node.state == .answered && node.id.map(suspected.contains) == true
        }
    }

    /// Detects a path MTU problem: returns a fact if, twice in a row, small packets are answered and large ones not.
    private func sendLargePacket(to node: NodeSample) async -> ProbeFact? {
        for size in [1, 9000, 1, 9000, 1] {
            guard await echoes(size, endpoint: node.endpoint) == (size == 1) else { return nil }
        }
        return ProbeFact(kind: .path, node: node.name, target: node.name.text, ok: false, result: .largeLost)
    }

    private func echoes(_ size: Int, endpoint: Endpoint) async -> Bool {
        let deadline = access.clock.now + Self.timeout
        guard let connection = try? await access.connect(to: endpoint, deadline: deadline) else { return false }
        let login = access.authentication(for: endpoint)
        let ping = RESPCommand("PING", .text(String(repeating: "x", count: size)))
        let replies = try? await connection.send(login + [ping], deadline: deadline)
        await connection.close()
        return replies != nil
    }

    private func measureLoss(to node: NodeSample) async -> ProbeFact {
        let outcomes = await Array(0..<Self.attempts).concurrentMap { _ in await isAttemptLost(to: node) }
        let lost = outcomes.count { $0 }
        let isLossy = (1..<Self.attempts).contains(lost)
        return ProbeFact(
            kind: .path,
            node: node.name,
            target: node.name.text,
            ok: lost == 0,
            result: isLossy ? .lossy : lost == 0 ? .clear : .silent,
            detail: "\(lost) of \(Self.attempts) connection attempts timed out after \(Self.timeout)"
        )
    }

    private func isAttemptLost(to node: NodeSample) async -> Bool {
        // On a busy host all nodes look slow, and the attempts would exceed the limit on open files. Those to a silent
        // node would hold their permits until the timeout.
        let takesPermit = node.state == .answered
        if takesPermit { await pool.acquirePermit() }
        let probe = await access.probe(node.endpoint, deadline: access.clock.now + Self.timeout)
        if takesPermit { await pool.releasePermit() }
        return probe.outcome == .timedOut
    }

    private static func isSuspect(_ node: NodeSample, usual: Double) -> Bool {
        if [.unresponsive, .timedOut].contains(node.state) { return true }
        // A retransmission adds 200 ms, or a second for the first packet.
        return node.state == .answered
            && ((node.connectMilliseconds ?? 0) > usual + 900 || (node.replyMilliseconds ?? 0) > usual * 2 + 600)
    }
}
