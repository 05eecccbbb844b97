import ClusterModel
import Facts
import Samples

/// The first samples of the nodes that discovery has accepted, with one sample for each node ID.
struct FoundNodes {
    private(set) var samples: [NodeSample] = []
    private(set) var ids: Set<NodeID> = []
    /// Further servers that have the node ID of one in `samples`, as happens when a host is cloned.
    private(set) var clones: [NodeSample] = []
    private(set) var cloneFacts: [ProbeFact] = []
    /// The node that has responded at each address.
    private var idsByAddress: [Endpoint: NodeID] = [:]
    /// The addresses of each target whose hostname has several.
    private var addressesByHostname: [Endpoint: [Endpoint]] = [:]
    /// The target from which an address was resolved, if the address was not queried for another reason.
    private var hostnamesByAddress: [Endpoint: Endpoint] = [:]

    /// Whether an address is queried because the hostname of a target resolves to it.
    func isAddressOfTarget(_ address: Endpoint) -> Bool { hostnamesByAddress[address] != nil }

    /// Records that a target has several addresses, of which `newAddresses` are about to be queried.
    mutating func recordAddresses(_ addresses: [Endpoint], of target: Endpoint, newAddresses: [Endpoint]) {
        addressesByHostname[target] = addresses
        for address in newAddresses { hostnamesByAddress[address] = target }
    }

    /// Adds a sample unless it is redundant, and returns whether it was added.
    ///
    /// The sample replaces a failed one of the same node, or of the target whose hostname resolves to its address.
    mutating func add(_ sample: NodeSample) -> Bool {
        if isRedundantFailure(sample) { return false }
        if let target = hostnamesByAddress[sample.requestedEndpoint] {
            samples.removeAll { earlier in earlier.requestedEndpoint == target && earlier.state != .answered }
        }
        if let id = sample.id {
            for address in sample.clientEndpoints.union([sample.requestedEndpoint]) { idsByAddress[address] = id }
            // The same node under two addresses, such as localhost and 127.0.0.1, is one node.
            let isNewID = ids.insert(id).inserted
            if !isNewID {
                recordIfClone(sample)
                guard sample.state == .answered,
                    let incomplete = samples.firstIndex(where: { $0.id == id && $0.state != .answered })
                else { return false }
                samples.remove(at: incomplete)
            }
        }
        samples.append(sample)
        return true
    }

    /// Whether a failure need not be reported, because it concerns a target whose hostname has several addresses.
    ///
    /// The query of the hostname stands for a failed address, and an address that responded for a failed hostname.
    private func isRedundantFailure(_ sample: NodeSample) -> Bool {
        guard sample.state != .answered else { return false }
        if isAddressOfTarget(sample.requestedEndpoint) { return true }
        return samples.contains { other in hostnamesByAddress[other.requestedEndpoint] == sample.requestedEndpoint }
    }

    /// Records a server if another process has responded with the same node ID.
    private mutating func recordIfClone(_ sample: NodeSample) {
        let original = samples.first { $0.id == sample.id && $0.state == .answered }
        guard let original, let originalRunID = original.info?["run_id"], let runID = sample.info?["run_id"],
            runID != originalRunID
        else { return }
        clones.append(sample)
        cloneFacts.append(
            ProbeFact(
                kind: .announcedAddress,
                node: original.name,
                target: sample.name.text,
                ok: false,
                result: .clone,
                detail: sample.id?.text
            )
        )
    }

    /// Whether any node has responded at an address.
    func hasResponse(at address: Endpoint) -> Bool { idsByAddress[address] != nil }

    /// The other addresses at which the given nodes have responded.
    func aliases(of nodes: [NodeID: NodeSample]) -> [Alias] {
        idsByAddress.sorted { $0.key < $1.key }.compactMap { address, id in
            guard let node = nodes[id], node.endpoint != address else { return nil }
            return Alias(address: address, node: node.name)
        }
    }

    /// Returns a fact for each of the given nodes that shares the hostname of a target with another.
    func sharedNameFacts(of nodes: [NodeID: NodeSample]) -> [ProbeFact] {
        var facts: [ProbeFact] = []
        for (target, addresses) in addressesByHostname.sorted(by: { $0.key < $1.key }) {
            let reachedIDs = addresses.compactMap { idsByAddress[$0] }
            let reachedNodes = Set(reachedIDs.compactMap { nodes[$0]?.name })
            guard reachedNodes.count > 1 else { continue }
            facts += reachedNodes.sorted().map { node in
                ProbeFact(kind: .sharedName, node: node, target: target.description, ok: true, result: .open)
            }
        }
        return facts
    }
}
