package import ClusterModel
package import RESP

/// One reply of a server, found in pasted text.
package struct PastedReply: Sendable {
    package enum Content: Sendable {
        /// CLUSTER NODES, SLOTS or SHARDS.
        case nodes(NodeList)
        /// Any fields of INFO; ROLE is translated into those of INFO replication.
        case info([InfoText.Entry])
        case clusterInfo([InfoText.Entry])
        /// CONFIG GET: name, value, name, value.
        case config([String])
        /// SENTINEL MASTERS, REPLICAS or SENTINELS: the fields of each server.
        case sentinel([[String: String]])
        /// Any other reply that a scan asks for, in the shape in which the server sent it.
        case detail(RESPValue)
    }

    package let speaker: Speaker
    package let content: Content
    /// The command that gives this reply, such as `CLUSTER NODES`.
    package let command: String
}

/// The members of a cluster, as one reply lists them.
package struct NodeList: Sendable {
    package var nodes: [ClusterNode]
    /// Whether nothing suggests that members were left out; only then does absence prove anything.
    package var isComplete: Bool
    /// Whether the list counts as incomplete only because it has no line but `myself`.
    package var hasOnlyOwnLine = false

    /// The time of the latest pong, as Unix time in milliseconds; 0 if there is none.
    package var time: Int64 { nodes.map(\.pongReceived).max() ?? 0 }

    package init(nodes: [ClusterNode], isComplete: Bool) {
        self.nodes = nodes
        self.isComplete = isComplete
    }
}
