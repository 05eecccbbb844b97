/// A fault that a log or a tool reports explicitly.
package struct StatedFault: Sendable, Hashable {
    /// A `LogEventKind`, or one of `StatedFault.Kind`, by its raw value.
    package let kind: String
    /// The affected server, by address or node ID; nil for the server that reported the fault.
    package var node: String?
    /// The other side: the master of a replica, the target of a slot, or a former node ID.
    package var peer: String?
    package var slots: SlotSet?
    package var count = 1
    /// The message that reports the fault, without secrets.
    package let text: String

    /// Stands for a master whose address the text does not give.
    package static let unnamedMaster = "unnamed-master"

    /// The faults that are not a kind of log line.
    package enum Kind: String, Sendable, CaseIterable {
        case exits
        case masterFailed = "master-failed"
        case replicaFailed = "replica-failed"
        case nodeSuspected = "node-suspected"
        case ownerWithoutAddress = "owner-without-address"
        case nodeUnreachable = "node-unreachable"
        case masterDown = "master-down"
        case sentinelDown = "sentinel-down"
        case noQuorum = "no-quorum"
        case loneSentinel = "lone-sentinel"
        case loneMaster = "lone-master"
        case mastersDiffer = "masters-differ"
        case noReplicas = "no-replicas"
        case noMajority = "no-majority"
        case identityLost = "identity-lost"
        case clusterModeOff = "cluster-mode-off"
        case idReplaced = "id-replaced"
        case savesToSystem = "saves-to-system"
        case followsItself = "follows-itself"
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

    package init(
        _ kind: Kind,
        node: String? = nil,
        peer: String? = nil,
        slots: SlotSet? = nil,
        count: Int = 1,
        text: String
    ) {
        self.kind = kind.rawValue
        self.node = node
        self.peer = peer
        self.slots = slots
        self.count = count
        self.text = text
    }

    package init(_ kind: LogEventKind, peer: String? = nil, count: Int = 1, text: String) {
        self.kind = kind.rawValue
        self.peer = peer
        self.count = count
        self.text = text
    }
}

extension StatedFault.Kind {
    /// The fault of a server that a Sentinel flags as down.
    package init(downWithRole role: Role?) {
        switch role {
        case .master: self = .masterDown
        case .sentinel: self = .sentinelDown
        case .replica, nil: self = .replicaFailed
        }
    }
}
