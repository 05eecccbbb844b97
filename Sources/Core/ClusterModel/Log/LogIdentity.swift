/// The identity of the server that wrote a log, and the peer addresses that the log mentions.
package struct LogIdentity: Sendable {
    /// The server's node ID at the end of the log.
    package private(set) var id: NodeID?
    /// All node IDs of the server, its Sentinel ID, and the replication IDs that it generated as a master.
    package private(set) var ids: Set<NodeID> = []
    /// The address at which other nodes have reached the server.
    package private(set) var host: String?
    /// The port that the server logged at startup.
    package private(set) var port: Int?
    package private(set) var isReplica = false
    /// The server's masters and replicas, and the servers that it monitored.
    package private(set) var peers: Set<Endpoint> = []
    /// The subset of `peers` that are masters or replicas of the server.
    package private(set) var replicationPeers: Set<Endpoint> = []
    /// The last logged address for each ID.
    package private(set) var addresses: [NodeID: Endpoint] = [:]
    /// The line at which the node lost its cluster membership; nil if it has joined a cluster since.
    private(set) var membershipLoss: LogRecord?
    private var formerID: NodeID?
    private var newIdentity: LogRecord?
    private var isMember = false
    /// A lone node that owns slots may report the cluster state as ok without having joined a cluster.
    private var hasTakenSlots = false

    mutating func add(_ record: LogRecord, master: Endpoint?) {
        let message = record.message
        if record.role == .master || record.role == .replica { isReplica = record.role == .replica }
        for (id, address) in message.addresses { addresses[id] = address }
        if let peer = message.peer { peers.insert(peer) }
        switch record.kind {
        case .listening:
            port = message.number.flatMap { $0 > 65_535 ? nil : $0 }
            if membershipLoss?.kind == .listening { membershipLoss = nil }
            if isMember, message.text.containsBytes(of: "=standalone") { membershipLoss = record }
        case .ownAddress: host = message.host
        case .ready: ids.formUnion(message.ids)
        case .newHistory: ids.formUnion(message.ids.suffix(1))
        case .backlogCreated: ids.formUnion(message.ids.prefix(1))
        case .fullSync: if let id = message.subject, let master { addresses[id] = master }
        case .connecting, .syncRequested, .replicaSynced, .replicaLinkLost:
            if let peer = message.peer { replicationPeers.insert(peer) }
        case .knownIdentity:
            if message.subject == formerID { membershipLoss = nil }
            id = message.subject
            newIdentity = nil
            ids.formUnion(message.ids)
        case .newIdentity, .identityReset:
            if isMember {
                membershipLoss = record
                formerID = id
            }
            id = message.subject
            newIdentity = record
            isMember = false
            hasTakenSlots = false
            ids.formUnion(message.ids)
        case .slotTakenForKeys where newIdentity != nil:
            membershipLoss = newIdentity
            hasTakenSlots = true
        case .clusterOk where !hasTakenSlots, .voteGranted, .nodeFailing:
            membershipLoss = nil
            isMember = true
        case .synced where id != nil:
            membershipLoss = nil
            isMember = true
        default: break
        }
    }

    mutating func clearMembershipLoss() { membershipLoss = nil }

    func listens(at address: Endpoint) -> Bool { address.port == port && (address.isOnlyLocal || address.host == host) }

    var fault: StatedFault? {
        guard let membershipLoss else { return nil }
        let kind: StatedFault.Kind =
            switch membershipLoss.kind {
            case .listening: .clusterModeOff
            case .newIdentity: .identityLost
            default: .idReplaced
            }
        return StatedFault(
            kind,
            peer: (kind == .clusterModeOff ? id : formerID)?.text,
            text: membershipLoss.message.sanitized
        )
    }
}
