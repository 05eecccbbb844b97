package import ClusterModel

/// A node of a made-up cluster: what it is, and what is wrong with it.
package struct SampleMember: Sendable {
    package var endpoint: Endpoint
    package var id: NodeID
    package var master: NodeID?
    /// Slots as CLUSTER NODES writes them, separated by spaces.
    package var slots = ""
    /// Open slots as it writes them in its own line: `[10->-id]`.
    package var openSlots: [String] = []
    /// Its flag in the other nodes' views: `fail?`, `fail`, `handshake` or nil.
    package var failure: String?
    package var requirepass = ""
    package var masterauth = ""
    package var configFile = "/etc/redis/redis.conf"
    package var version = "7.2.6"
    package var linkStatus = "up"
    package var keys = 0
    /// The members that it does not list.
    package var forgotten: Set<NodeID> = []
    /// Further lines of its INFO.
    package var infoLines: [String] = []
    /// False: it is a member of the cluster, but did not respond.
    package var answers = true

    package init(_ endpoint: Endpoint, id: NodeID, master: NodeID? = nil, slots: String = "") {
        self.endpoint = endpoint
        self.id = id
        self.master = master
        self.slots = slots
    }

    package var name: String { endpoint.description }

    /// Its line in the reply of one observer to CLUSTER NODES.
    func line(myself: Bool) -> String {
        var flags = [master == nil ? "master" : "slave"]
        if myself { flags.insert("myself", at: 0) }
        if let failure, !myself { flags.append(failure) }
        var fields = [
            id.text, "\(endpoint)@\(endpoint.port + 10_000)", flags.joined(separator: ","), master?.text ?? "-", "0",
            "1795383251000", "1", "connected", slots,
        ]
        if myself { fields += openSlots }
        return fields.filter { !$0.isEmpty }.joined(separator: " ")
    }
}
