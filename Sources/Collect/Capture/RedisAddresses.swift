import ClusterModel
import Facts

/// Decides whether a server that sent nothing readable belongs to Redis, so that a capture without a port filter has no
/// findings about other services.
///
/// Refused, unanswered and encrypted connections show no protocol, so only their port can be judged.
struct RedisAddresses {
    /// The defaults of a server and a Sentinel, and the first port in the cluster tutorial.
    private static let conventionalPorts: Set = [6379, 7000, 26379]
    /// The nodes of one deployment usually have consecutive ports.
    private static let neighbourhood = -10...10
    private static let busPortOffset = 10_000
    /// The default ports of databases, brokers, web servers and monitoring tools that often share a network with Redis.
    private static let otherServicePorts: Set = [
        1433, 1521, 2181, 2379, 2380, 3000, 3306, 4222, 4317, 4318, 5432, 5671, 5672, 6443, 8080, 8200, 8443, 8500,
        9042, 9090, 9092, 9093, 9100, 9121, 9200, 9300, 10250, 11211, 27017,
    ]

    private let ports: Set<Int>
    private let tlsPorts: Set<Int>

    /// - Parameter members: client addresses of cluster members by the address of their bus port.
    init(_ summary: TrafficSummary, members: [String: String]) {
        let known = Self.namedServers(in: summary).union(members.keys).union(members.values).compactMap(Endpoint.init)
        let contacted = Set(summary.flows.map(\.server) + summary.attempts.map(\.server)).compactMap(Endpoint.init)
        let contactedPorts = Set(contacted.map(\.port))
        tlsPorts = Set(summary.flows.filter { $0.kind == "tls" }.compactMap { Endpoint($0.server)?.port })
        let knownPorts = Set(known.map(\.port) + summary.resyncs.compactMap(\.replicaPort))
        let candidates = contactedPorts.filter { !Self.isOtherService($0) }
        let recognized = knownPorts.union(Self.ports(candidates, near: knownPorts.union(Self.conventionalPorts)))
        let encrypted = Self.ports(candidates, near: tlsPorts.intersection(candidates))
        // Without decoded traffic, Redis uses TLS or is down. A capture of one port shows which the operator means.
        ports =
            [recognized, encrypted, candidates].first { !$0.isEmpty }
            ?? (contactedPorts.count == 1 ? contactedPorts : [])
    }

    func contains(_ address: String) -> Bool {
        guard let server = Endpoint(address) else { return false }
        return ports.contains(server.port)
    }

    /// Whether a TLS server is a client port of Redis, rather than a bus port or another service.
    func isClientPort(_ address: String) -> Bool {
        guard let server = Endpoint(address) else { return false }
        return contains(address) && !tlsPorts.contains(server.port - Self.busPortOffset)
    }

    /// The candidates that are close to one of the anchors, or to the bus or client port that belongs to an anchor.
    private static func ports(_ candidates: Set<Int>, near anchors: Set<Int>) -> Set<Int> {
        let related = anchors.flatMap { [$0, $0 + busPortOffset, $0 - busPortOffset] }
        return candidates.intersection(related.flatMap { port in neighbourhood.map { port + $0 } })
    }

    private static func isOtherService(_ port: Int) -> Bool { port < 1024 || otherServicePorts.contains(port) }

    /// The servers that used one of the protocols of Redis, or that the decoded traffic names.
    private static func namedServers(in summary: TrafficSummary) -> Set<String> {
        var servers = Set(summary.flows.filter { $0.kind != "tls" && $0.kind != "unknown" }.map(\.server))
        servers.formUnion(summary.peers.map(\.node))
        servers.formUnion(summary.redirects.map(\.target))
        servers.formUnion(summary.slotMaps.compactMap(\.target))
        servers.formUnion(summary.actions.compactMap(\.target))
        servers.formUnion(summary.sentinels.flatMap { [$0.sentinel, $0.master] })
        return servers
    }
}

extension TrafficSummary {
    /// Removes the connections and failures of servers that do not belong to Redis, and records their ports.
    mutating func removeOtherServices(keeping redis: RedisAddresses) {
        let servers = Set(flows.map(\.server) + attempts.map(\.server) + unknownProtocols.map(\.server))
        let others = servers.filter { !redis.contains($0) }
        for flow in flows where flow.kind == "tls" && others.contains(flow.server) {
            quality.tlsConnections -= 1
            quality.otherConnections += 1
            quality.holes -= flow.holes
            quality.holeBytes -= flow.holeBytes
            quality.payloadBytes -= flow.clientBytes + flow.serverBytes
            quality.retransmissions -= flow.retransmissions
            quality.outOfOrder -= flow.outOfOrder
            if flow.handshake == "missed" { quality.midStream -= 1 }
            if flow.isOneSided { quality.oneSided -= 1 }
        }
        flows.removeAll { others.contains($0.server) }
        attempts.removeAll { others.contains($0.server) }
        unknownProtocols.removeAll { others.contains($0.server) }
        outages.removeAll { others.contains($0.node) }
        events.removeAll { others.contains($0.node) }
        let ports = Set(others.compactMap { Endpoint($0)?.port }).sorted().prefix(20)
        quality.otherPorts = ports.isEmpty ? nil : ports.map(String.init).joined(separator: ", ")
    }
}
