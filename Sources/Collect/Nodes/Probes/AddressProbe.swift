import ClusterModel
import Facts
import Platform
import RESP
import Samples
import ServerConnection

/// Tries an address that is announced for a node but is not the one at which it was reached.
///
/// Checks that something responds there, and that it is the expected node.
struct AddressProbe: Hashable {
    let id: NodeID
    /// The node's name in all tables.
    let node: NodeName
    let target: Endpoint
    /// Its run ID: a clone has the same node ID but a different run ID.
    let run: String?
    /// Whether the target is a host name that the node itself does not announce; such names are not resolved.
    var isContradicted = false
    /// False if `id` is a run ID.
    var isClusterNode = true

    /// Long enough for one lost SYN, which TCP retransmits after one second (RFC 6298).
    static let timeout: Duration = .milliseconds(1_500)
    /// Limit per node: enough for a few interfaces and their names.
    private static let maxPerNode = 8
    private static let maxCount = 2_048

    /// Returns probes for the addresses in other members' views, and for those that slot maps and Sentinels give clients.
    static func needed(in sample: LiveSample) -> [AddressProbe] {
        let known = sample.nodes.compactMap { node in node.id.map { ($0, (node, node.ports)) } }
        let reached = Dictionary(known) { first, _ in first }
        var probes: Set<AddressProbe> = []
        func note(_ id: NodeID, at listed: Endpoint) {
            guard let (node, ports) = reached[id] else { return }
            let endpoint = ports.listsOnlyPlainPorts ? ports.address(listed, usingTLS: node.usesTLS) : listed
            guard node.endpoint != endpoint, NodeName(endpoint) != node.name else { return }
            var probe = AddressProbe(id: id, node: node.name, target: endpoint, run: node.info?["run_id"])
            probe.isContradicted = !endpoint.hostIsAddress && !node.ownHosts.contains(endpoint.host)
            probes.insert(probe)
        }
        for line in DistinctLines(of: sample.nodes.compactMap(\.nodes)).lines where !line.flags.contains(.handshake) {
            if let endpoint = line.endpoint { note(line.id, at: endpoint) }
        }
        // Many nodes report the same addresses.
        var advertised: Set<Advertised> = []
        for fact in sample.nodes.lazy.flatMap({ $0.details?.advertisedEndpoints ?? [] }) {
            guard let id = fact.id, let host = fact.endpoint, !host.isEmpty, host != "?", let port = fact.port,
                Endpoint.validPorts.contains(port)
            else { continue }
            advertised.insert(Advertised(id: id, endpoint: Endpoint(host: host, port: port)))
        }
        for advertised in advertised {
            if let id = NodeID(advertised.id) { note(id, at: advertised.endpoint) }
        }
        probes.formUnion(forAddressesFromSentinels(in: sample))
        var counts: [NodeName: Int] = [:]
        let few = probes.sorted { ($0.node, $0.target) < ($1.node, $1.target) }.filter { probe in
            counts[probe.node, default: 0] += 1
            return counts[probe.node, default: 0] <= maxPerNode
        }
        return Array(few.prefix(maxCount))
    }

    /// The scan replaces a loopback address with the Sentinel's host, but a client does not.
    private static func forAddressesFromSentinels(in sample: LiveSample) -> [AddressProbe] {
        let sentinels = sample.nodes.filter(\.isSentinel)
        guard !sentinels.isEmpty else { return [] }
        let names = NodeNames(sample)
        let servers = Dictionary(sample.nodes.map { ($0.name, $0) }) { first, _ in first }
        return sentinels.flatMap { sentinel in
            (sentinel.sentinel?.masters ?? []).flatMap { [$0.line] + $0.replicas }.compactMap { entry in
                guard let address = entry.endpoint, let node = servers[names.name(of: address, by: sentinel)],
                    let id = node.id, !node.clientEndpoints.contains(address)
                else { return nil }
                let target = node.ports.address(address, usingTLS: node.usesTLS)
                return AddressProbe(id: id, node: node.name, target: target, run: id.text, isClusterNode: false)
            }
        }
    }

    private struct Advertised: Hashable {
        let id: String
        let endpoint: Endpoint
    }

    func run(_ access: ClusterAccess, until deadline: ContinuousClock.Instant) async -> ProbeFact {
        let started = access.clock.now
        let limit = min(deadline, started + Self.timeout)
        let (result, answer) = await ask(access, until: limit)
        return ProbeFact(
            kind: .announcedAddress,
            origin: nil,
            node: node,
            target: "\(target)",
            ok: result == .sameNode,
            result: result,
            detail: answer,
            milliseconds: (access.clock.now - started).milliseconds
        )
    }

    private func ask(_ access: ClusterAccess, until deadline: ContinuousClock.Instant) async -> (ProbeResult, String?) {
        if isContradicted { return (.contradicted, "\(node) does not announce this name") }
        do throws(ConnectionError) {
            let connection = try await access.connect(to: target, deadline: deadline)
            let questions = [RESPCommand("INFO", "server")] + (isClusterNode ? [RESPCommand("CLUSTER", "MYID")] : [])
            let replies = try? await connection.send(access.authentication(for: target) + questions, deadline: deadline)
            await connection.close()
            let answers = replies?.suffix(questions.count)
            let process = answers?.first?.string.flatMap { InfoText($0)["run_id"] }
            if let run, process == run { return (.sameNode, id.text) }
            // Even an error reply proves that the port is open.
            guard let reportedID = isClusterNode ? answers?.last?.string : process else {
                return (.open, answers?.last?.error?.description)
            }
            guard reportedID == id.text else { return (.otherNode, reportedID) }
            return (run != nil && process != nil ? .clone : .sameNode, reportedID)
        } catch {
            switch NodeState(error) {
            case .refused: return (.refused, error.description)
            case .unresolvable: return (.unresolvable, error.description)
            case .timedOut: return (.timedOut, error.description)
            // The connection was accepted, and only the TLS handshake is late.
            case .unresponsive: return (.open, error.description)
            default: return (.unreachable, error.description)
            }
        }
    }
}
