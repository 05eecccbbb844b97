import ClusterModel
import Examination
import Facts
import Samples

/// A server known to the reachable nodes, with the reason why it does not respond.
struct Member: Equatable {
    /// Its entry in CLUSTER NODES; nil outside of a cluster, and for a target that has not joined.
    var line: ClusterNode?
    /// Nil if the cluster no longer has an address for it.
    var address: NodeName?
    /// Nil if the member responds, or is unreachable only for rcdoctor.
    var absence: Absence?
    /// Why the member can't be declared lost.
    var signOfLife: SignOfLife?
    /// The member's slots; for an absent member, excludes the slots that a running master now owns.
    var slots = SlotSet()

    /// Its address, or its ID if that address is lost or belongs to another server.
    var name: NodeName { (absence == .replaced ? nil : address) ?? NodeName(line?.id.short ?? "") }
    /// Whether only its ID is left.
    var isGhost: Bool { absence == .replaced || absence == .addressLost }

    func matches(name: String) -> Bool {
        name == address?.text || name.count >= 8 && line?.id.text.hasPrefix(name) == true
    }

    static func all(in examination: Examination) -> [Member] {

        let facts = examination.absentMembers
        let nodes = examination.sample.nodes
        let silent = Set(nodes.filter { $0.connectMilliseconds == nil && $0.id == nil && $0.state != .tls }.map(\.name))
        func signOfLife(heardBy node: NodeSample?, isAbsent: Bool) -> SignOfLife? {
            guard isAbsent else {
                return .responds
            }
            return node.map { .inContact(peer: $0.name) }
        }
        let formed = examination.clusterMembers
        guard !formed.isEmpty else {
            return nodes.map { node in
                let absence = facts.first { $0.node == node.name }?.reason
                let sign = signOfLife(
                    heardBy: examination.peer(hearing: node),
                    isAbsent: absence != nil || silent.contains(node.name)
                )
                return Member(address: node.name, absence: absence, signOfLife: sign)
            }
        }
        let reasons = Dictionary(facts.map { ($0.id, $0.reason) }) { first, _ in first }
        let claimed = examination.claimedSlots
        // A few views suffice: members that only some nodes list are rare, and reading all views is quadratic.
        let running = formed.compactMap { node in node.nodes?.myself.map { ($0, Optional(node.name)) } }
        let listed = formed.prefix(16).flatMap { $0.nodes?.nodes ?? [] }.map { ($0, $0.endpoint.map(NodeName.init)) }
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
                signOfLife: signOfLife(heardBy: peer, isAbsent: isAbsent),
                slots: line.isMyself ? line.slots : line.slots.subtracting(claimed)
            )
        }
        return (members + unlisted).sorted { $0.name < $1.name }
    }
}

extension Examination {
    /// A node that has recently heard from a server or Sentinel outside a cluster.
    func peer(hearing node: NodeSample) -> NodeSample? {
        let hasSentinels = sample.nodes.contains(where: \.isSentinel)
        return sample.nodes.first { $0.hears(node.endpoint, underSentinel: hasSentinels) }
    }
}

extension NodeSample {
    /// Whether this node has recently heard from a server outside of a cluster.
    ///
    /// The link status is not enough: a link to a dead host stays up for a minute.
    fileprivate func hears(_ other: Endpoint, underSentinel: Bool) -> Bool {
        func isOther(_ address: Endpoint?) -> Bool { address?.advertised(by: endpoint) == other }
        if let sentinel {
            return sentinel.masters.flatMap { [$0.line] + $0.replicas + $0.sentinels }.contains {
                // A Sentinel pings every second.
                isOther($0.endpoint) && !$0.hasFlag("s_down") && !$0.hasFlag("disconnected")
                    && ($0.integer("last-ok-ping-reply") ?? 0) < 5000
            }
        }
        guard let link = info.flatMap({ ReplicationInfo($0) }) else { return false }
        // A replica acknowledges every second.
        return isOther(masterAddress) && link.hearsMaster(underSentinel: underSentinel)
            || link.replicas.contains {
                let lagSeconds = $0.lag ?? 0
                return isOther(Endpoint(host: $0.ip, port: $0.port)) && lagSeconds < 5
            }
    }
}
