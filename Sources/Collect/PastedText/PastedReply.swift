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

    package init(nodes: [ClusterNode], isComplete: Bool) {
        self.nodes = nodes
        self.isComplete = isComplete
    }
}

/// A fault that a log or a tool states outright.
package struct StatedFault: Sendable, Hashable {
    /// A `LogEventKind`, or one of `StatedFault.Kind`, by its raw value.
    package let kind: String
    /// The server that it is about; nil for the one that speaks.
    package var node: String?
    /// The other side: the master of a replica, or the target of a slot.
    package var peer: String?
    package var slots: SlotSet?
    package var count = 1
    /// The words that state it, without secrets.
    package let text: String

    /// The faults that are not a kind of log line.
    package enum Kind: String, Sendable, CaseIterable {
        case exits
        case masterFailed = "master-failed"
        case replicaFailed = "replica-failed"
        case nodeSuspected = "node-suspected"
        case nodeUnreachable = "node-unreachable"
        case masterDown = "master-down"
        case sentinelDown = "sentinel-down"
        case noQuorum = "no-quorum"
        case loneSentinel = "lone-sentinel"
        case loneMaster = "lone-master"
        case noReplicas = "no-replicas"
        case tilt
        case followsReplica = "follows-replica"
        case followsInternet = "follows-internet"
        case slotsOpen = "slots-open"
        case slotsUncovered = "slots-uncovered"
        case slotsUnlisted = "slots-unlisted"
        case slotsFailed = "slots-failed"
        case viewsDiffer = "views-differ"
        case notEmpty = "not-empty"
        case joinHangs = "join-hangs"
    }

    package init(_ kind: Kind, node: String? = nil, peer: String? = nil, slots: SlotSet? = nil, text: String) {
        self.kind = kind.rawValue
        self.node = node
        self.peer = peer
        self.slots = slots
        self.text = text
    }

    package init(_ kind: LogEventKind, peer: String? = nil, count: Int = 1, text: String) {
        self.kind = kind.rawValue
        self.peer = peer
        self.count = count
        self.text = text
    }
}
