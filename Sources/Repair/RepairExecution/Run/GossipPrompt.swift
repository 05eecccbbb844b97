import ClusterModel
import Examination
import Platform
import RESP
import RepairPlanning

/// Makes a node tell its peers of a change at once, instead of in its next ping, which may take half a node timeout.
///
/// No command sends a ping, but CLUSTER MEET to a member sends a packet with the same header within 100 ms. Since Redis
/// 7.0, the peer then closes the sender's bus link, and messages are lost until the sender has connected again.
struct GossipPrompt {
    /// Messages that a node does not send again, by their names in CLUSTER INFO.
    private static let unrepeatedMessages = ["publish", "publishshard", "module"]

    let connections: RepairConnections

    /// Prompts the packets that the checks of a step wait for; whatever fails here is left to ordinary gossip.
    func hasten(_ step: RepairStep) async {
        // An election needs the links, and its winner tells all nodes itself.
        if case .failover = step.action { return }
        await withTaskGroup { group in
            for case (let id?, let checks) in Dictionary(grouping: step.verification.checks, by: \.kind.announcer) {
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
            let senderView = try? await connections.view(of: sender), senderView.myself?.id == id,
            check.holds(in: senderView), await mayLoseLink(sender, view: senderView)
        else { return }
        // Between nodes that don't both know each other, MEET would change the members of the cluster.
        let view = ClusterNodes.parse(reply.string ?? "")
        guard view[id]?.isResponsive == true, let myself = view.myself, let peer = senderView[myself.id],
            peer.isResponsive
        else { return }
        // A node takes the address at which MEET arrives as its own.
        guard peer.host == myself.host else { return }
        await sendPacket(from: sender, to: peer)
        await waitForLink(from: sender, to: peer)
    }

    /// False if the node's links may carry votes, or messages of clients or modules.
    private func mayLoseLink(_ node: NodeName, view: ClusterNodes) async -> Bool {
        let mayElect = view.nodes.contains { !$0.slots.isEmpty && !$0.flags.isDisjoint(with: [.pfail, .fail]) }
        guard !mayElect, let text = try? await connections.send(RESPCommand("CLUSTER", "INFO"), to: node).string
        else { return false }
        // A counter is listed once it is above zero.
        let counters = ClusterInfo.parse(text).others
        return Self.unrepeatedMessages.allSatisfy { counters["cluster_stats_messages_\($0)_sent"] == nil }
    }

    /// The next step may be a failover, which needs the link.
    private func waitForLink(from node: NodeName, to peer: ClusterNode) async {
        let deadline = connections.clock.now + RenewedLink.reconnectTime
        while connections.clock.now < deadline, let view = try? await connections.view(of: node) {
            let isMeeting = view.nodes.contains { $0.flags.contains(.handshake) && $0.endpoint == peer.endpoint }
            if !isMeeting, view[peer.id]?.isResponsive == true { return }
            guard await connections.clock.wait(for: .milliseconds(20)) else { return }
        }
    }

    /// - Parameter peer: the line of the receiver in the sender's view.
    func sendPacket(from node: NodeName, to peer: ClusterNode) async {
        guard let bus = peer.busPort else { return }
        let arguments: [RESPCommand.Argument] = ["MEET", .text(peer.host), .number(peer.port), .number(bus)]
        connections.memory?.record(RenewedLink(from: node, to: peer.id, at: connections.clock.now))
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
