package import ClusterModel

/// The addresses that lead to a server only from where rcdoctor runs, and so must not be given to some receivers.
extension Deployment {
    /// Whether an address is the local end of a tunnel.
    package func isTunnel(_ address: Endpoint) -> Bool {
        guard address.isOnlyLocal else { return false }
        let nodes = queried
        // Where all servers are on one host, a tunnel may have the port of the server behind it.
        return nodes.contains { $0.endpoint == address && $0.isBehindTunnel }
            && !nodes.contains { $0.internalEndpoints.contains(address) }
    }

    /// Whether a loopback address may mean a different server on a node than it does for rcdoctor.
    package func isForeignLoopback(_ address: Endpoint, on receiver: NodeName) -> Bool {
        guard scan.isLive, address.isOnlyLocal, let node = known(receiver), node.wasQueried else { return false }
        return !sharesLoopback(with: node) && !node.usesLoopback(port: address.port)
    }

    /// Whether a node may be given the loopback addresses by which this scan knows other servers.
    package func sharesLoopback(with node: Server) -> Bool {
        // A cluster node passes addresses on to the other members, so running on this host is not enough.
        if node.view != nil { return node.isOnLoopback }
        if node.isBehindTunnel { return node.internalEndpoints.allSatisfy(\.isOnlyLocal) }
        if node.endpoint.isOnlyLocal || hosts.localNodes.contains(node.name) { return true }
        // A replica that replicates over loopback is on the host of its master.
        return node.masterAddress?.isOnlyLocal == true && copies[node.name].master?.endpoint?.isOnlyLocal == true
    }
}

extension Server {
    /// Whether the node itself knows its master, or a connected member, by a loopback address with this port.
    fileprivate func usesLoopback(port: Int) -> Bool {
        let members = (view?.nodes ?? []).filter { $0.isResponsive && !$0.isMyself }.map(\.endpoint)
        return (members + [masterAddress]).contains { $0?.isOnlyLocal == true && $0?.port == port }
    }
}
