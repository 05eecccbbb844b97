package import ClusterModel
package import Facts

/// A server known to the reachable nodes, with the reason why it does not respond.
package struct Member: Equatable, Sendable {
    /// Its entry in CLUSTER NODES; nil outside of a cluster, and for a target that has not joined.
    package var line: ClusterNode?
    /// Nil if the cluster no longer has an address for it.
    package var address: NodeName?
    /// Nil if the member responds, or is unreachable only for rcdoctor.
    package var absence: Absence?
    /// Why the member can't be declared lost.
    package var signOfLife: SignOfLife?
    /// The member's slots; for an absent member, excludes the slots that a running master now owns.
    package var slots = SlotSet()

    /// Its address, or its ID if that address is lost or belongs to another server.
    package var name: NodeName { (absence == .replaced ? nil : address) ?? NodeName(line?.id.short ?? "") }
    /// Whether only its ID is left.
    package var isGhost: Bool { absence == .replaced || absence == .addressLost }

    package func matches(name: String) -> Bool {
        name == address?.text || name.count >= 8 && line?.id.text.hasPrefix(name) == true
    }

    package static func all(in deployment: Deployment) -> [Member] {
        let facts = deployment.scan.absentMembers
        let nodes = deployment.queried
        let silent = Set(nodes.filter { !$0.acceptsConnections && $0.id == nil && $0.connection != .tls }.map(\.name))
        func signOfLife(heardBy peer: NodeName?, isAbsent: Bool) -> SignOfLife? {
            guard isAbsent else {
                return .responds
            }
            return peer.map { .inContact(peer: $0) }
        }
        let formed = deployment.clusterMembers
        guard !formed.isEmpty else {
            let peers = deployment.peersByHeardAddress()
            let reasons = Dictionary(facts.map { ($0.node, $0.reason) }) { first, _ in first }
            // Only the log of their master names these replicas.
            let logged = deployment.awaitedReplicas.keys.filter { name in !nodes.contains { $0.name == name } }
            let unscanned = logged.sorted().map { Member(address: $0, absence: .neverReached) }
            return unscanned
                + nodes.map { node in
                    let absence = reasons[node.name]
                    let sign = signOfLife(
                        heardBy: peers[node.endpoint],
                        isAbsent: absence != nil || silent.contains(node.name)
                    )
                    return Member(address: node.name, absence: absence, signOfLife: sign)
                }
        }
        let reasons = Dictionary(facts.map { ($0.id, $0.reason) }) { first, _ in first }
        let claimed = deployment.claimedSlots
        // A few views suffice: members that only some nodes list are rare, and reading all views is quadratic.
        let running = formed.compactMap { node in node.view?.myself.map { ($0, Optional(node.name)) } }
        let listed = formed.prefix(16).flatMap { $0.view?.nodes ?? [] }.map { ($0, $0.endpoint.map(NodeName.init)) }
        var seen: Set<NodeID> = []
        let lines = (running + listed).filter { line, _ in
            !line.flags.contains(.handshake) && seen.insert(line.id).inserted
        }
        let unlisted = facts.filter { $0.id == nil }.map {
            Member(address: $0.node, absence: $0.reason)
        }
        let members = lines.map { line, address in
            let absence = reasons[line.id.text]
            let isAbsent = absence != nil || !line.isMyself && address.map(silent.contains) == true
            let peer = !isAbsent ? nil : formed.first { $0.hasBusLink(to: line.id) }
            return Member(
                line: line,
                address: address,
                absence: absence,
                signOfLife: signOfLife(heardBy: peer?.name, isAbsent: isAbsent),
                slots: line.isMyself ? line.slots : line.slots.subtracting(claimed)
            )
        }
        return (members + unlisted).sorted { $0.name < $1.name }
    }
}

/// Why a member can't be declared lost.
package enum SignOfLife: Sendable, Equatable {
    case responds
    case inContact(peer: NodeName)
    case process
}

extension Deployment {
    /// For each server or Sentinel outside a cluster that a node has recently heard from, the first such node.
    func peersByHeardAddress() -> [Endpoint: NodeName] {
        let hasSentinels = queried.contains(where: \.isSentinel)
        let pairs = queried.flatMap { node in
            node.recentlyHeard(underSentinel: hasSentinels).map { ($0.advertised(by: node.endpoint), node.name) }
        }
        return Dictionary(pairs) { first, _ in first }
    }
}

extension Server {
    /// The servers outside of a cluster that this node has recently heard from.
    ///
    /// The link status is not enough: a link to a dead host stays up for a minute.
    fileprivate func recentlyHeard(underSentinel: Bool) -> [Endpoint] {
        guard !isSentinel else {
            // A Sentinel pings every second.
            let instances: [MonitoredInstance] = monitoredGroups.flatMap { [$0.master] + $0.replicas + $0.sentinels }
            return instances.filter { !$0.isDown && !$0.isDisconnected && ($0.silence ?? 0) < 5000 }.compactMap(
                \.endpoint
            )
        }
        // A replica acknowledges every second.
        let replicas = listedReplicas.filter { $0.lag ?? 0 < 5 }.map { Endpoint(host: $0.ip, port: $0.port) }
        guard let masterAddress, replication?.hearsMaster(underSentinel: underSentinel) == true else { return replicas }
        return [masterAddress] + replicas
    }
}
