import ClusterModel
import Samples

/// The members that the queried nodes list in `CLUSTER NODES`.
struct ListedMembers {
    /// The lines about the members at each address; nodes may disagree about which member has an address.
    private(set) var byAddress: [Endpoint: [ClusterNode]] = [:]
    /// The lines about members whose address the cluster has lost.
    private(set) var withoutAddress: [ClusterNode] = []
    /// The lines that were already added; thousands of nodes share them.
    private var lines = DistinctLines()

    func lists(_ address: Endpoint) -> Bool { byAddress[address] != nil }

    /// Adds the view of a node, and returns its new lines about other members that have an address.
    mutating func add(viewOf node: NodeSample) -> [(id: NodeID, address: Endpoint)] {
        guard let view = node.nodes else { return [] }
        var added: [(id: NodeID, address: Endpoint)] = []
        for member in lines.add(view) where !member.isMyself && !member.flags.contains(.handshake) {
            if let address = member.endpoint, !member.flags.contains(.noaddr) {
                byAddress[address, default: []].append(member)
                added.append((member.id, address))
            } else {
                withoutAddress.append(member)
            }
        }
        return added
    }
}
