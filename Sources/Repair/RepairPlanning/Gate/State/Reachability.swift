import ClusterModel
import Derivations
import Examination
import Hosts
import Samples

/// The addresses that lead to a server only from where rcdoctor runs, and so must not be given to some receivers.
struct Reachability: Sendable {
    struct GivenAddress {
        let endpoint: Endpoint
        var receiver: NodeName
        /// A master rejects FAILOVER TO unless the address is one that the master itself lists for a replica.
        var isVerifiedByReceiver = false
    }

    /// The local ends of tunnels.
    private var tunnels: Set<Endpoint> = []
    /// The nodes on which a loopback address may mean a different server than it does for rcdoctor.
    private var remoteNodes: [NodeName: NodeSample] = [:]

    init() {}

    init(_ examination: Examination) {
        let nodes = examination.sample.nodes
        // Where all servers are on one host, a tunnel may have the port of the server behind it.
        tunnels = Set(nodes.filter(\.isBehindTunnel).map(\.endpoint)).subtracting(nodes.flatMap(\.internalEndpoints))
        guard examination.kind == .live else { return }
        for node in nodes where !examination.sharesLoopback(with: node) { remoteNodes[node.name] = node }
    }

    /// Why the receiver must not be given an address; nil if it may.
    func refusal(of given: GivenAddress) -> GateRefusal? {
        let address = given.endpoint
        let receiver = given.receiver
        if tunnels.contains(address) { return .tunnelAddress(address, receiver: receiver) }
        if given.isVerifiedByReceiver { return nil }
        guard address.isOnlyLocal, let remote = remoteNodes[receiver], !remote.usesLoopback(port: address.port) else {
            return nil
        }
        return .loopbackAddress(address, receiver: receiver)
    }
}

extension Examination {
    /// Whether a node may be given the loopback addresses by which this scan knows other servers.
    func sharesLoopback(with node: NodeSample) -> Bool {
        // A cluster node passes addresses on to the other members, so running on this host is not enough.
        if node.nodes != nil { return node.isOnLoopback }
        if node.isBehindTunnel { return node.internalEndpoints.allSatisfy(\.isOnlyLocal) }
        if node.endpoint.isOnlyLocal || hosts.localNodes.contains(node.name) { return true }
        // A replica that replicates over loopback is on the host of its master.
        return node.masterAddress?.isOnlyLocal == true && copies[node.name].master?.endpoint?.isOnlyLocal == true
    }
}

extension NodeSample {
    /// Whether the node itself knows its master, or a connected member, by a loopback address with this port.
    fileprivate func usesLoopback(port: Int) -> Bool {
        let members = (nodes?.nodes ?? []).filter { $0.isResponsive && !$0.isMyself }.map(\.endpoint)
        return (members + [masterAddress]).contains { $0?.isOnlyLocal == true && $0?.port == port }
    }
}
