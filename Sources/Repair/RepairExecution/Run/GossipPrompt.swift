import ClusterModel
import RESP
import RepairPlanning

/// Makes a node tell its peers of a change at once, instead of in its next ping, which may take half a node timeout.
///
/// No command sends a ping, but CLUSTER MEET to a member sends a packet with the same header within 100 ms.
struct GossipPrompt {
    let connections: RepairConnections

    /// Prompts the packets that the checks wait for; whatever fails here is left to ordinary gossip.
    func hasten(_ checks: [Condition]) async {
        await withTaskGroup { group in
            for case (let id?, let checks) in Dictionary(grouping: checks, by: \.kind.announcer) {
                guard let sender = connections.namesByID[id] else { continue }
                // At an address that is meant for clients, MEET could reach another cluster, and merge the two.
                for check in checks
                where check.node != sender && connections.nodesShowingInternalAddress.contains(check.node) {
                    group.addTask { await hasten(check, from: sender, id: id) }
                }
            }
        }
    }

    private func hasten(_ check: Condition, from sender: NodeName, id: NodeID) async {
        guard let reply = try? await connections.send(check.query, to: check.node),
            !check.holds(reply, vault: await connections.vault),
            let senderView = try? await connections.view(of: sender), senderView.myself?.id == id
        else { return }
        // Between nodes that don't both know each other, MEET would change the members of the cluster.
        let view = ClusterNodes.parse(reply.string ?? "")
        guard view[id]?.isResponsive == true, let myself = view.myself, let peer = senderView[myself.id],
            peer.isResponsive
        else { return }
        // A node takes the address at which MEET arrives as its own.
        guard peer.host == myself.host else { return }
        await sendPacket(from: sender, to: peer)
    }

    /// - Parameter peer: the line of the receiver in the sender's view.
    func sendPacket(from node: NodeName, to peer: ClusterNode) async {
        guard let bus = peer.busPort else { return }
        let arguments: [RESPCommand.Argument] = ["MEET", .text(peer.host), .number(peer.port), .number(bus)]
        _ = try? await connections.send(RESPCommand("CLUSTER", arguments: arguments), to: node)
    }
}

extension Condition.Kind {
    /// The node whose own packets make the condition true on its peers.
    fileprivate var announcer: NodeID? {
        switch self {
        case .slotsBelong(_, to: let owner): owner
        case .listsAsReplica(let replica, _): replica
        default: nil
        }
    }
}
