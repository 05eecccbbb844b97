import ClusterModel
import Facts
import Samples
import ServerConnection

/// Simulates a cluster client's startup: the seed as typed, its slot map, and each host exactly as the map gives it.
///
/// It opens no connection: the scan has dialled each of these addresses, as a node or with an `AddressProbe`.
struct ClientRoutes {
    private let seeds: [NodeSample]
    private let byID: [String: NodeSample]
    private let byAddress: [NodeName: NodeSample]
    private let probes: [[String]: ProbeFact]

    /// All seeds of a healthy cluster give the same map.
    private static let maxMaps = 3

    init(_ sample: LiveSample) {
        let nodes = sample.nodes.filter { $0.settingLocation == nil }
        seeds = nodes.filter(\.isSeed)
        byID = Dictionary(nodes.compactMap { node in node.id.map { ($0.text, node) } }) { first, _ in first }
        byAddress = Dictionary(nodes.map { ($0.name, $0) }) { first, _ in first }
        let announced = sample.probes.filter { $0.kind == .announcedAddress }
        probes = Dictionary(announced.map { ([$0.node.text, $0.target], $0) }) { first, _ in first }
    }

    var facts: [ClientRouteFact] {
        let withMap = seeds.filter { $0.details?.advertisedEndpoints.isEmpty == false }
        return seeds.map(start) + withMap.prefix(Self.maxMaps).flatMap(routes)
    }

    private func start(at seed: NodeSample) -> ClientRouteFact {
        var fact = ClientRouteFact(source: "seed", observer: seed.name)
        fact.node = seed.name
        fact.endpoint = seed.requestedEndpoint.host
        fact.port = seed.requestedEndpoint.port
        recordResult(of: seed, in: &fact)
        checkCertificate(of: seed, in: &fact)
        return fact
    }

    private func routes(from seed: NodeSample) -> [ClientRouteFact] {
        var seen: Set<[String?]> = []
        return (seed.details?.advertisedEndpoints ?? []).compactMap { entry in
            let port = entry.port
            guard seen.insert([entry.id, entry.endpoint, port.map { String($0) }]).inserted else { return nil }
            var fact = ClientRouteFact(source: entry.source, observer: seed.name)
            fact.endpoint = entry.endpoint
            fact.port = port
            fact.role = entry.role
            let address = Endpoint(host: entry.endpoint ?? "", port: port ?? 0).description
            let node = entry.id.flatMap { byID[$0] } ?? byAddress[NodeName(address)]
            fact.node = node?.name
            if entry.endpoint?.isEmpty != false {
                fact.result = "empty_host"
            } else if entry.endpoint == "?" {
                fact.result = "unknown_host"
            } else if let node {
                follow(address, to: node, id: entry.id, fact: &fact)
            }
            return fact
        }
    }

    private func follow(_ address: String, to node: NodeSample, id: String?, fact: inout ClientRouteFact) {
        if address == node.name.text {
            recordResult(of: node, in: &fact)
            if let id, let found = node.id, found.text != id { fact.result = ProbeResult.otherNode.rawValue }
        } else if node.usesTLS, node.ports.listsOnlyPlainPorts, fact.port == node.ports.plain {
            fact.result = ConnectionResult.tlsOff.rawValue
        } else if let probe = probes[[node.name.text, address]] {
            fact.result = [.sameNode, .open].contains(probe.result) ? "ok" : probe.result.rawValue
            fact.detail = probe.ok ? nil : probe.detail
            fact.milliseconds = probe.milliseconds
        }
        checkCertificate(of: node, in: &fact)
    }

    private func recordResult(of node: NodeSample, in fact: inout ClientRouteFact) {
        fact.result = node.state == .answered ? "ok" : node.tlsFailure?.rawValue ?? node.state.rawValue
        fact.detail = node.detail
        fact.milliseconds = node.connectMilliseconds
    }

    private func checkCertificate(of node: NodeSample, in fact: inout ClientRouteFact) {
        guard node.usesTLS, let hosts = node.certificate?.hosts, let host = fact.endpoint else { return }
        fact.addresses = hosts.names.joined(separator: " ")
        fact.certificateFits = node.usesServerName ? nil : hosts.covers(host)
    }
}
