/// The topology of a lab.
package enum LabKind: String, Sendable, Codable {
    /// Three masters with one replica each.
    case cluster
    /// A master with two replicas.
    case replicated
    /// A master with two replicas, monitored by three Sentinels.
    case sentinel

    /// How many of the six ports are used.
    var servers: Int { self == .replicated ? 3 : 6 }

    /// The configuration of one server; the first port is the master's.
    func config(port: Int, of ports: LabPorts, server: String) -> String {
        guard self != .cluster, let place = ports.all.firstIndex(of: port) else {
            return NodeConfig.text(port: port, server: server)
        }
        let master = ports.all.first ?? port
        if place >= 3 { return NodeConfig.sentinel(port: port, master: master) }
        return NodeConfig.server(port: port, master: place == 0 ? nil : master)
    }
}
