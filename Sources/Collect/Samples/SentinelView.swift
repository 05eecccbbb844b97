package import ClusterModel
package import RESP

/// What a Sentinel reports.
package struct SentinelView: Sendable {
    /// A master that the Sentinel monitors.
    package struct Master: Sendable {
        package let line: SentinelEntry
        package var replicas: [SentinelEntry] = []
        package var sentinels: [SentinelEntry] = []
        /// Whether enough Sentinels are reachable for a failover; nil if SENTINEL CKQUORUM got no reply.
        package var hasQuorum: Bool?
        /// The reply to SENTINEL CKQUORUM.
        package var quorumReply: String?

        package init(_ line: SentinelEntry) { self.line = line }
    }

    /// The reply to SENTINEL MYID.
    package var id: String?
    /// The error reply to SENTINEL MASTERS, or the denial of a list of replicas or peers.
    package var refusal: String?
    /// Whether the connection failed or timed out, so that masters, replicas or peers may be missing.
    package var hasMissingReplies = false
    package var masters: [Master] = []

    /// Whether the Sentinel has listed its masters, and replied to the queries about each.
    package var isComplete: Bool { refusal == nil && !hasMissingReplies }

    /// Addresses of the other Sentinels that it knows, by ID prefix.
    package var others: [(id: String, address: Endpoint)] {
        masters.flatMap(\.sentinels).compactMap { line in
            guard let id = line.text("runid"), let address = line.endpoint else { return nil }
            return (String(id.prefix(8)), address)
        }
    }

    /// Addresses of all servers that it knows.
    package var endpoints: [Endpoint] {
        masters.flatMap { [$0.line] + $0.replicas + $0.sentinels }.compactMap(\.endpoint)
    }

    /// The addresses by which replicas know the masters that are down.
    package var mastersOfOrphans: [Endpoint] {
        masters.filter { $0.line.hasFlag("s_down") }.flatMap(\.replicas).compactMap { line in
            guard let host = line.text("master-host"), let port = line.integer("master-port"), port > 0 else {
                return nil
            }
            return Endpoint(host: host, port: port)
        }
    }

    package init(masters: [Master] = []) { self.masters = masters }
}

/// The fields of one entry of SENTINEL MASTERS, SLAVES or SENTINELS.
package struct SentinelEntry: Sendable {
    private let fields: [String: String]
    /// For an entry that is predicted from files, the server that its address leads to.
    package var node: NodeName?

    /// Nil unless the reply is such an entry.
    package init?(_ reply: RESPValue) {
        guard let pairs = reply.pairs else { return nil }
        fields = Dictionary(pairs.map { ($0.key.string ?? "", $0.value.string ?? "") }) { first, _ in first }
        guard fields["name"] != nil else { return nil }
    }

    package init(_ fields: [String: String]) { self.fields = fields }

    package func text(_ name: String) -> String? { fields[name] }

    /// The role in which the Sentinel monitors the server.
    package var role: Role? { flags.lazy.compactMap { Role(reported: $0) }.first }

    /// Whether the entry is a master without any other flag, such as `s_down` or `failover_in_progress`.
    package var isUnflaggedMaster: Bool { role == .master && flags.count == 1 }

    private var flags: [Substring] { (fields["flags"] ?? "").split(separator: ",") }
    package func integer(_ name: String) -> Int? { fields[name].flatMap { Int($0) } }
    package func hasFlag(_ flag: String) -> Bool {
        flags.contains { $0 == flag }
    }

    /// Whether the last reply to a PING was an error; nil if the entry lacks the times.
    package var repliesWithError: Bool? {
        guard let reply = integer("last-ping-reply"), let validReply = integer("last-ok-ping-reply") else { return nil }
        // The Sentinel reads its clock once for each of the two ages, which are in milliseconds.
        return validReply.minus(reply) > 50
    }

    package var endpoint: Endpoint? {
        guard let host = fields["ip"], !host.isEmpty, let port = integer("port") else { return nil }
        return Endpoint(host: host, port: port)
    }
}
