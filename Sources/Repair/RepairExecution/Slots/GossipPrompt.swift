import ClusterModel
import RESP

/// Makes a node send a packet to a peer at once, instead of with its next ping, which may take half a node timeout.
///
/// No command sends a ping, but CLUSTER MEET to a member sends a packet with the same header within 100 ms. Since Redis
/// 7.0, the peer then closes the sender's bus link, and messages are lost until the sender has connected again.
struct GossipPrompt {
    /// Messages that a node does not send again, by their names in CLUSTER INFO.
    private static let unrepeatedMessages = ["publish", "publishshard", "module"]
    private static let subscriptionFields = ["pubsub_channels", "pubsub_patterns", "pubsubshard_channels"]

    private let sender: NodeName
    private let meet: RESPCommand
    private let connections: RepairConnections

    /// Nil if the link may carry votes, or messages of clients or modules.
    ///
    /// - Parameter view: that of the sender.
    init?(
        from sender: NodeName,
        view: ClusterNodes,
        to peer: (node: NodeName, id: NodeID),
        connections: RepairConnections
    )
        async
    {
        let mayElect = view.nodes.contains { !$0.slots.isEmpty && !$0.flags.isDisjoint(with: [.pfail, .fail]) }
        guard !mayElect, let line = view[peer.id], let bus = line.busPort,
            let senderInfo = try? await connections.send(RESPCommand("CLUSTER", "INFO"), to: sender).string,
            let peerStats = try? await connections.send(RESPCommand("INFO", "stats"), to: peer.node).string
        else { return nil }
        // A counter is listed once it is above zero.
        let counters = ClusterInfo.parse(senderInfo).others
        let hasSentMessages = Self.unrepeatedMessages.contains { counters["cluster_stats_messages_\($0)_sent"] != nil }
        let hasSubscribers = Self.subscriptionFields.contains(where: InfoText(peerStats).isPositive)
        if hasSentMessages || hasSubscribers { return nil }

        self.sender = sender
        self.connections = connections
        meet = RESPCommand("CLUSTER", arguments: ["MEET", .text(line.host), .number(line.port), .number(bus)])
    }

    /// Where MEET is refused, the next ping does the same.
    func send() async {
        _ = try? await connections.send(meet, to: sender)
    }
}
