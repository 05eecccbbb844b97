package import ClusterModel
import Deployment
import Diagnosis
import Gate
import RuleFormat

/// The parts of steps that depend on several members.
extension Deployment {
    /// The source or target of a slot migration, at the address that its peer has for it.
    func party(_ node: Server, knownTo other: Server) -> SlotMove.MigrationPeer? {
        guard let id = node.id else { return nil }
        let address = peerAddress(of: node, for: other.name, purpose: .migration)
        return SlotMove.MigrationPeer(node: node.name, id: id, address: address)
    }

    func move(_ kind: SlotMove.Kind, slots: SlotSet, from source: Server, to target: Server) -> SlotMove? {
        guard let from = party(source, knownTo: target), let to = party(target, knownTo: source) else { return nil }
        let others = masters.map(\.name).filter { $0 != source.name && $0 != target.name }
        return SlotMove(kind, slots: slots, source: from, target: to, others: others)
    }

    /// The step that moves slots or keys, with checks from every view.
    func moveStep(_ finding: Finding, title: String, move: SlotMove) -> RepairStep {
        var step = RepairStep(origin: .rule(id: finding.rule.id), findings: [finding.id], title: title, move: move)
        let observers = clusterMembers.map(\.name)
        step.verification.checks = observers.map { Condition($0, kind: .slotsBelong(move.slots, to: move.target.id)) }
        step.verification.timeout = .seconds(30)
        return step
    }

    /// The disconnected replicas for which these steps change the credentials, on the replica or on its master.
    package func replicas(reconnectingAfter steps: [RepairStep]) -> [NodeName] {
        servers.filter { $0.isLinkDown }.map(\.name).filter { replica in
            steps.contains { step in
                switch step.action {
                case .set("masterauth", _), .set("masteruser", _): step.node == replica
                case .set("requirepass", _), .setUser: step.node == copies[replica].master
                default: false
                }
            }
        }
    }

    /// The CLUSTER MEET that introduces `node` to `receiver`; nil if the node has no address that the receiver can use.
    func introduction(of node: Server, to receiver: Server) -> Action? {
        let address = peerAddress(of: node, for: receiver.name, purpose: .membership)
        if address.endpoint.isOnlyLocal, !sharesLoopback(with: receiver) { return nil }
        return .meet(node, at: address)
    }

    /// The condition that a Sentinel sends clients to one of these servers, at the address that it has for the server.
    func announcement(of servers: [NodeName], by sentinel: Copies.Sentinel) -> Condition {
        let listed = (running(sentinel.node)?.monitoredGroups ?? []).flatMap { [$0.master] + $0.replicas }
        let addresses = listed.filter { node(of: $0, at: sentinel).map(servers.contains) == true }.compactMap(
            \.endpoint
        )
        let expected = addresses.isEmpty ? servers.compactMap(\.endpoint) : addresses
        return Condition(sentinel.node, kind: .announces(group: sentinel.group, oneOf: expected))
    }

    /// The condition that a Sentinel has completed the failover from its current master.
    func endOfFailover(at sentinel: Copies.Sentinel) -> Condition {
        // Without an address, the condition holds for any master.
        let address = group(of: sentinel)?.master.endpoint ?? sentinel.master.endpoint ?? Endpoint(host: "", port: 0)
        return Condition(sentinel.node, kind: .failoverEnded(group: sentinel.group, master: address))
    }
}
