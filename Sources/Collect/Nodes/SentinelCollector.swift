package import ClusterModel
package import RESP
import ServerConnection

/// Queries a Sentinel after authentication: what it monitors, and how it sees each server.
struct SentinelCollector {
    /// Some installations monitor hundreds of masters with the same Sentinels.
    private static let maxMasters = 200

    func run(_ sample: inout NodeSample, over connection: ServerConnection, until deadline: ContinuousClock.Instant)
        async
    {
        guard sample.isSentinel else { return }
        var view = SentinelView()
        let first = await ask([RESPCommand("SENTINEL", "MASTERS"), RESPCommand("SENTINEL", "MYID")])
        view.id = first.count > 1 ? first[1].string : nil
        view.refusal = first.first?.error?.description
        let masters = Self.lines(first.first).prefix(Self.maxMasters)
        let queries = masters.flatMap { master in
            ["SLAVES", "SENTINELS", "CKQUORUM"].map {
                RESPCommand("SENTINEL", .text($0), .text(master.text("name") ?? ""))
            }
        }
        let answers = await ask(queries)
        view.hasMissingReplies = first.isEmpty || answers.count < queries.count
        for (index, master) in masters.enumerated() {
            var watched = SentinelView.Master(master)
            let place = index * 3
            if place + 2 < answers.count {
                // Sentinel lists `redis-cli --rdb` as a replica at port 0.
                watched.replicas = Self.lines(answers[place]).filter { $0.integer("port") != 0 }
                watched.sentinels = Self.lines(answers[place + 1])
                let quorum = answers[place + 2]
                watched.quorumReply = quorum.error?.description ?? quorum.string
                // Another error, such as NOPERM, says nothing about the quorum.
                if quorum.error == nil || watched.quorumReply?.hasPrefix("NOQUORUM") == true {
                    watched.hasQuorum = quorum.error == nil
                }
            }
            view.masters.append(watched)
        }
        sample.sentinel = view

        func ask(_ commands: [RESPCommand]) async -> [RESPValue] {
            do throws(ConnectionError) {
                return try await connection.send(commands, deadline: deadline)
            } catch {
                return error.replies
            }
        }
    }

    private static func lines(_ reply: RESPValue?) -> [SentinelEntry] {
        (reply?.array ?? []).compactMap { SentinelEntry($0) }
    }
}

/// What a Sentinel reports.
package struct SentinelView: Sendable {
    /// A master that the Sentinel monitors.
    package struct Master: Sendable {
        package let line: SentinelEntry
        package var replicas: [SentinelEntry] = []
        package var sentinels: [SentinelEntry] = []
        /// Whether enough Sentinels are reachable for a failover; nil if SENTINEL CKQUORUM got no reply.
        package internal(set) var hasQuorum: Bool?
        /// The reply to SENTINEL CKQUORUM.
        var quorumReply: String?

        package init(_ line: SentinelEntry) { self.line = line }
    }

    /// The reply to SENTINEL MYID.
    var id: String?
    /// The error reply to SENTINEL MASTERS.
    var refusal: String?
    /// Whether the connection failed or timed out, so that masters, replicas or peers may be missing.
    var hasMissingReplies = false
    package var masters: [Master] = []

    /// Whether the Sentinel has listed its masters, and replied to the queries about each.
    package var isComplete: Bool { refusal == nil && !hasMissingReplies }

    /// Addresses of the other Sentinels that it knows, by ID prefix.
    var others: [(id: String, address: Endpoint)] {
        masters.flatMap(\.sentinels).compactMap { line in
            guard let id = line.text("runid"), let address = line.endpoint else { return nil }
            return (String(id.prefix(8)), address)
        }
    }

    /// Addresses of all servers that it knows.
    var endpoints: [Endpoint] {
        masters.flatMap { [$0.line] + $0.replicas + $0.sentinels }.compactMap(\.endpoint)
    }

    /// The addresses by which replicas know the masters that are down.
    var mastersOfOrphans: [Endpoint] {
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
