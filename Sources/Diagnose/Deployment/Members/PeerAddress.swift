package import ClusterModel
import Facts
import Samples

/// The address of a server as another server, the receiver, must be given it.
///
/// The address that rcdoctor uses may be a loopback address, the local end of a tunnel, or the wrong one of two ports. So
/// planning code gets a peer address only from `Deployment`, by naming the receiver. If no known address suits the
/// receiver, ``Gate`` refuses the action.
package struct PeerAddress: Sendable, Hashable {
    /// Why the receiver connects to the server.
    package enum Purpose {
        /// CLUSTER MEET; the receiver passes the address on to all members.
        case membership
        /// MIGRATE.
        case migration
        /// REPLICAOF, FAILOVER TO and SENTINEL MONITOR.
        case replication
    }

    package let endpoint: Endpoint

    package var host: String { endpoint.host }
    package var port: Int { endpoint.port }

    fileprivate init(_ endpoint: Endpoint) {
        self.endpoint = endpoint
    }

    /// An address in a command that has been written for its receiver already: in a rule, a plan or a journal.
    package init(parsedFromCommand endpoint: Endpoint) {
        self.endpoint = endpoint
    }

    /// The address under which the receiver lists one of its replicas.
    package init(listedByReceiver replica: AttachedReplica) {
        endpoint = Endpoint(host: replica.ip, port: replica.port)
    }
}

extension PeerAddress: CustomStringConvertible {
    package var description: String { endpoint.description }
}

/// A peer address is encoded as `host:port`.
extension PeerAddress: Codable {
    package init(from decoder: any Decoder) throws {
        self.init(try Endpoint(from: decoder))
    }

    package func encode(to encoder: any Encoder) throws { try endpoint.encode(to: encoder) }
}

extension Deployment {
    /// The address at which `receiver` is most likely to reach a running server.
    package func peerAddress(of node: Server, for receiver: NodeName, purpose: PeerAddress.Purpose) -> PeerAddress {
        let known = knownAddress(of: node, for: receiver, purpose: purpose)
        return peerAddress(known, of: node, for: receiver, purpose: purpose)
    }

    /// The address at which `receiver` can replicate from a server that may be stopped; nil if the server has none.
    package func peerAddress(ofMaster master: NodeName, for receiver: NodeName) -> PeerAddress? {
        guard let running = running(master) else { return master.endpoint.map { PeerAddress($0) } }
        return peerAddress(of: running, for: receiver, purpose: .replication)
    }

    /// Passes on an address that one server uses for another; loopback stands for the host of that `user`.
    package func peerAddress(_ address: Endpoint, usedBy user: Server, for receiver: NodeName) -> PeerAddress {
        PeerAddress(user.name == receiver ? address : address.advertised(by: user.endpoint))
    }

    /// Gives an address of `node` the port, TLS or plain, that `receiver` connects to.
    package func peerAddress(
        _ address: Endpoint,
        of node: Server,
        for receiver: NodeName?,
        purpose: PeerAddress.Purpose
    )
        -> PeerAddress
    {
        PeerAddress(
            node.replies.sample.address(
                address,
                for: purpose == .replication ? .replication : .cluster,
                from: running(receiver)?.replies.sample
            )
        )
    }

    /// The best address of `node` for `receiver`, with the kind of port that this scan uses.
    package func knownAddress(of node: Server, for receiver: NodeName, purpose: PeerAddress.Purpose) -> Endpoint {
        if purpose != .replication, let hidden = hiddenAddress(of: node) { return hidden }
        var candidates = node.internalEndpoints
        // CLUSTER MEET takes no hostname, and a node that has never met another does not list its own address.
        if purpose != .replication, node.isLoneNode, let local = node.localAddress {
            candidates = candidates.map { $0.hostIsAddress ? $0 : Endpoint(host: local.host, port: $0.port) }
        }
        switch purpose {
        case .membership:
            if let used = addressUsedByMembers(of: node) { candidates.insert(used, at: 0) }
        case .migration:
            if let id = node.id, let listed = running(receiver)?.view?[id]?.endpoint { return listed }
        case .replication:
            let receiverAddress = running(receiver)?.internalEndpoints.first ?? receiver.endpoint
            if receiverAddress?.isOnlyLocal == true { return candidates.first ?? node.endpoint }
            candidates += scan.aliases.filter { $0.node == node.name }.map(\.address)
        }
        return candidates.first { !$0.isOnlyLocal } ?? candidates.first ?? node.endpoint
    }

    /// The address that other members use for a node which shows its clients another one; nil for any other node.
    ///
    /// With cluster-announce-client-ipv4 or -ipv6 (Valkey 8.0) and -port (9.0), no reply to a client has that address,
    /// not even CLUSTER NODES. The settings and the connections of the node show it.
    private func hiddenAddress(of node: Server) -> Endpoint? {
        func setting(_ name: String) -> String? {
            node[name].flatMap { ["", "0"].contains($0) ? nil : $0 }
        }
        let hidesHost = ["ipv4", "ipv6"].contains { setting("cluster-announce-client-\($0)") != nil }
        let hidesPort = ["port", "tls-port"].contains { setting("cluster-announce-client-\($0)") != nil }
        guard hidesHost || hidesPort else { return nil }
        var hosts = [setting("cluster-announce-ip")]
        if hidesHost {
            let replicas = clusterMembers.filter { $0.masterID == node.id }
            hosts += replicas.map(\.masterAddress?.host) + [node.localAddress?.host]
        } else {
            hosts.append(node.announcedHost)
        }
        let portName = node.ports.usesTLS[.cluster] == true ? "tls-port" : "port"
        guard let port = (setting("cluster-announce-\(portName)") ?? setting(portName)).flatMap({ Int($0) }) else {
            return nil
        }
        let candidates = hosts.compactMap(\.self).map { Endpoint(host: $0, port: port) }
        return candidates.first { !$0.isOnlyLocal } ?? candidates.first
    }

    /// The address at which another member has a working link to the node.
    private func addressUsedByMembers(of node: Server) -> Endpoint? {
        guard let id = node.id else { return nil }
        // A link to an address that the node has left may still count as connected.
        let failedProbes = scan.probes.filter { $0.kind == .announcedAddress && $0.node == node.name && !$0.ok }
        let dead = Set(failedProbes.map(\.target))
        let line = clusterMembers.lazy.compactMap { $0.view?[id] }.first { line in
            guard line.isResponsive, !line.isMyself, let address = line.endpoint else { return false }
            // The address may be reachable only by the nodes, in which case no ping is pending.
            let isInternal = line.pingSent == 0 && address == node.view?.myself?.endpoint
            return isInternal || !dead.contains(address.description)
        }
        return line?.endpoint
    }
}

extension Copies {
    /// The name of the node that an action refers to.
    package func node(at address: PeerAddress) -> NodeName { node(at: address.endpoint) }
}
