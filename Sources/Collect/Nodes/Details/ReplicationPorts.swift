import ClusterModel

/// The ports that identify a replicated command in a slow log or command log.
///
/// A replica logs a replicated command with the address at which its master listens, whereas clients connect from
/// ephemeral ports. Hosts are not compared, because `master_host` may be a name.
struct ReplicationPorts {
    private let ports: Set<Int>

    /// Includes the node's own port and those of its replicas, because entries outlast a failover.
    init(_ info: InfoText?) {
        let replication = info.flatMap { ReplicationInfo($0) }
        let own = [replication?.masterPort, info?.integer("tcp_port")].compactMap(\.self)
        ports = Set(own).union(replication?.replicas.map(\.port) ?? [])
    }

    /// Returns the host of a logged address; nil if the address is that of a master, or is not an address.
    func clientHost(of address: String) -> String? {
        Endpoint(address).flatMap { ports.contains($0.port) ? nil : $0.host }
    }
}
