/// The ports of a server, and which of them each kind of connection uses.
///
/// A server may have both a plain-text port and a TLS port. Then:
///
/// - A client chooses one, and CLUSTER NODES, CLUSTER SLOTS and MOVED list the same kind of port for all nodes. Before
///   7.2, a node with `tls-cluster no` lists only plain-text ports. CLUSTER SHARDS lists both.
/// - `tls-cluster` selects the port for MIGRATE and CLUSTER MEET, and the port from which the bus port is derived.
/// - `tls-replication` selects the port that a replica connects to, and the port that it reports as its own.
///
/// Measured on Redis 6.2.6, 7.2.11 and 8.8.0, and on Valkey 9.1.0.
package struct NodePorts: Sendable {
    /// Why one server connects to the client port of another; the raw value is the setting that enables TLS for it.
    package enum Purpose: String, Sendable, CaseIterable {
        case cluster = "tls-cluster"
        case replication = "tls-replication"
    }

    /// The default distance between the client port and the cluster bus port.
    package static let busOffset = 10_000

    /// The plain-text port; nil if it is disabled or unknown.
    package let plain: Int?
    /// The TLS port; nil if it is disabled or unknown.
    package let tls: Int?
    /// The bus port that a cluster node opens when it starts with these settings.
    package let bus: Int?
    /// The bus port that the other nodes are told to use.
    package let announcedBus: Int?
    /// Whether TLS clients are redirected to the plain-text ports of the other nodes.
    package let listsOnlyPlainPorts: Bool
    /// Whether the server's outgoing connections use TLS; a purpose is missing if its setting is unknown.
    package let usesTLS: [Purpose: Bool]
    /// The announced ports, then the real ones; empty unless both ports are open.
    private var pairs: [(plain: Int, tls: Int)] = []

    /// - Parameters:
    ///   - version: nil is treated as 7.2 or later.
    ///   - setting: returns the value of a setting, or nil if it is unknown.
    package init(version: ServerVersion? = nil, setting: (String) -> String?) {
        func port(_ name: String) -> Int? {
            setting(name).flatMap { Int($0) }.flatMap { Endpoint.validPorts.contains($0) ? $0 : nil }
        }
        let isBefore72 = version.map { $0.number < 70_200 } ?? false
        plain = port("port")
        tls = port("tls-port")
        usesTLS = Purpose.allCases.reduce(into: [:]) { $0[$1] = setting($1.rawValue).map { $0.lowercased() == "yes" } }
        let base = usesTLS[.cluster] == true ? tls ?? plain : plain ?? tls
        bus = port("cluster-port") ?? base.map { $0 + Self.busOffset }
        announcedBus = port("cluster-announce-bus-port") ?? bus
        listsOnlyPlainPorts = isBefore72 && usesTLS[.cluster] == false
        guard let plain, let tls else { return }
        var announced = (plain: port("cluster-announce-port"), tls: port("cluster-announce-tls-port"))
        // In these versions, cluster-announce-port alone replaces the port that tls-cluster selects.
        if isBefore72, usesTLS[.cluster] == true, announced.tls == nil { announced = (nil, announced.plain) }
        pairs = [(announced.plain ?? plain, announced.tls ?? tls), (plain, tls)]
    }

    /// Whether the server has both a plain-text port and a TLS port.
    package var hasPlainAndTLS: Bool { !pairs.isEmpty }

    /// Converts an address of this server to its TLS or plain-text equivalent.
    ///
    /// The address is unchanged if `usingTLS` is nil, the server has only one port, or the port is a forwarded one.
    package func address(_ address: Endpoint, usingTLS: Bool?) -> Endpoint {
        guard let usingTLS, let pair = pairs.first(where: { [$0.plain, $0.tls].contains(address.port) }) else {
            return address
        }
        return Endpoint(host: address.host, port: usingTLS ? pair.tls : pair.plain)
    }

    /// Whether this is one of the two client ports, real or announced, of a server that has both.
    package func isPlainOrTLSPort(_ port: Int) -> Bool { pairs.contains { [$0.plain, $0.tls].contains(port) } }
}
