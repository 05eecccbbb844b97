import ClusterModel
import Facts
import HostAccess
import Platform
import Samples

/// Tests from a node's host whether it reaches the ports of the others, and whether large packets get there, too.
struct PeerProbe {
    let files: FileTree

    func facts(_ view: PeerView) -> [ProbeFact] {
        let targets = targets(view)
        var results = results(of: answers(targets))
        // A busy host misses the deadline by chance, whereas a firewall drops the second attempt as well.
        let late = targets.filter { results[$0.key]?.result == .timedOut }
        results.merge(self.results(of: answers(late, sendsLargePackets: false))) { _, second in second }
        return view.origins.flatMap { origin in
            targets.compactMap { target in
                results[target.key].map { outcome in
                    ProbeFact(
                        kind: target.kind,
                        origin: origin.node,
                        node: target.node,
                        target: target.address.description,
                        ok: outcome.result == .open,
                        result: outcome.result,
                        detail: outcome.detail.isEmpty ? nil : outcome.detail
                    )
                }
            }
        }
    }

    /// Returns the number of TCP segments that the host retransmitted during the probes.
    func retransmissions(_ view: PeerView) -> Int? {
        let counts = answers(targets(view)).filter { $0.hasPrefix("Tcp: ") }.compactMap { line -> Int? in
            let numbers = line.split(separator: " ")
            return numbers.count > 12 ? Int(numbers[12]) : nil
        }
        return counts.count == 2 ? counts[1] - counts[0] : nil
    }

    private struct Target {
        let kind: ProbeKind
        let node: NodeName
        let address: Endpoint
        /// A TLS port would log plain text as the failed handshake of a client.
        var takesPlainText = false

        /// How the lines of the output begin.
        var key: Substring { "\(address.host) \(address.port)" }
    }

    private func results(of answers: [Substring]) -> [Substring: (result: ProbeResult, detail: String)] {
        var results: [Substring: (result: ProbeResult, detail: String)] = [:]
        for answer in answers {
            let parts = answer.split(separator: " ", maxSplits: 3, omittingEmptySubsequences: false)
            guard parts.count == 4, let result = Self.result(parts[2], message: parts[3]) else { continue }
            results["\(parts[0]) \(parts[1])"] = (result, String(parts[3]))
        }
        return results
    }

    private func targets(_ view: PeerView) -> [Target] {
        view.peers.flatMap { peer -> [Target] in
            let address = peer.address(peer.endpoint, for: .replication, from: nil)
            let isTLS = address == peer.endpoint ? peer.usesTLS : !peer.usesTLS
            let client = Target(kind: .peerClientPort, node: peer.name, address: address, takesPlainText: !isTLS)
            let bus = peer.busEndpoint.map { Target(kind: .peerBusPort, node: peer.name, address: $0) }
            return [client] + [bus].compactMap { $0 }
        }
    }

    private func answers(_ targets: [Target], sendsLargePackets: Bool = true) -> [Substring] {
        guard !targets.isEmpty else { return [] }
        let arguments = targets.flatMap { target in
            [
                target.address.host, "\(target.address.port)",
                sendsLargePackets && target.takesPlainText ? "large" : "small",
            ]
        }
        return (files.output(of: ShellQuery.tryPorts, arguments: arguments) ?? "").split(separator: "\n")
    }

    /// Nil if the probing tool gave no clear result.
    private static func result(_ status: Substring, message: Substring) -> ProbeResult? {
        if status == "0" { return .open }
        if message.contains("large packet") { return .largeLost }
        if message.contains("refused") { return .refused }
        // A prohibit or blackhole route, or no free port: the kernel sends nothing.
        let refusals = [
            "No route", "unreachable", "Permission denied", "Operation not permitted", "Invalid argument",
            "assign requested address",
        ]
        if refusals.contains(where: { message.contains($0) }) { return .unreachable }
        // The exit codes of `timeout`.
        return status == "124" || status == "143" || message.contains("timed out") ? .timedOut : nil
    }
}
