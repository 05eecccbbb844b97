package import ClusterModel
package import Facts
package import RESP

/// A node's parsed replies to the second batch.
///
/// Users and libraries keep their passwords and code in memory until the whole cluster can be compared.
package struct DetailFacts: Sendable {
    struct Library: Sendable {
        let name: String
        let engine: String?
        let functions: Int?
        let code: Secret
    }

    /// Both ends of the scan's own connection, as the server lists them; `laddr` came with 6.2.
    var ownConnection: (client: Endpoint?, server: Endpoint?)?
    /// Whether a tunnel, a proxy or NAT lies between us and the server; nil if unknown.
    var isForwarded: Bool?

    /// Which queries were sent.
    var sentQueries: Set<DetailQuery> = []
    /// The queries that were left when the connection failed or timed out.
    var unansweredQueries: Set<DetailQuery> = []
    /// Verbatim error replies.
    var refusals: [DetailQuery: String] = [:]

    /// How many items of user data were omitted, by kind.
    var omittedCounts: [String: Int] = [:]

    var user: String?
    var shardID: String?
    var commandCount: Int?
    package var commandStats: [InfoText.Entry] = []
    /// The fields of INFO tls.
    package var tlsInfo: [InfoText.Entry] = []
    var commandStatsReadAt: ContinuousClock.Instant?
    var clients: [ClientFact] = []
    /// Whether another rcdoctor holds the lock under which it changes servers.
    package var hasRepairLock = false
    /// ID prefixes of the connected Sentinels, with a count for each: cloned Sentinels share an ID.
    var sentinels: [String: Int] = [:]
    /// Commands that this server lacks although its version supports them.
    package var missingCommands: [MissingCommandFact] = []
    var slowEntries: [SlowEntryFact] = []
    var latencyEvents: [LatencyEventFact] = []
    var users: [ACLRules] = []
    /// `sentinel-user` and `sentinel-pass` of a Sentinel; each is empty if it is not set.
    var peerCredentials: (user: String, password: Secret)?
    var aclLog: [ACLLogFact] = []
    var modules: [ModuleFact] = []
    var libraries: [Library] = []
    var busLinks: [BusLinkFact] = []
    package var advertisedEndpoints: [AdvertisedEndpointFact] = []
    var slotStats: [SlotStatFact] = []
    var slotMigrations: [SlotMigrationFact] = []

    /// Whether the scan's user may send these commands for any key; each refusal would be entered in ACL LOG.
    func mayRead(with commands: [String]) -> Bool {
        guard let rules = users.first(where: { $0.user == user }) else { return false }
        return rules.keys.contains { $0 == "~*" || $0 == "%R~*" } && commands.allSatisfy(rules.allows)
    }

    /// The total number of calls of these commands, which are named as in INFO commandstats.
    func calls(of commands: Set<String>) -> Int {
        commandStats.lazy.filter { commands.contains($0.command) }
            .reduce(0) { $0.plus(InfoPairs($1.value).integer("calls") ?? 0) }
    }

    /// The hosts of Sentinels that fail to authenticate, recognized by rejections of four commands typical of them.
    var refusedSentinels: Set<String> {
        let isRefused = ["publish", "subscribe", "ping", "info"].map { "cmdstat_\($0)" }.allSatisfy { field in
            commandStats.contains {
                guard $0.field == field else { return false }
                let rejectedCalls = InfoPairs($0.value).integer("rejected_calls") ?? 0
                return rejectedCalls > 0
            }
        }
        guard isRefused else { return [] }
        // An authenticated Sentinel has a client name.
        let unauthenticated = clients.filter {
            $0.sentinel == nil && $0.subscriptions == 0 && ["publish", "subscribe"].contains($0.command)
        }
        return Set(unauthenticated.map(\.host))
    }

    /// Parses pasted replies; ages are relative to the newest entry, because the node's clock is unknown.
    ///
    /// - Parameter replies: keyed by command without arguments, such as `CLIENT LIST`. Unknown commands are ignored.
    package init(pasted replies: [String: RESPValue], node: NodeName) {
        let queries: [String: DetailQuery] = [
            "ACL LIST": .aclList, "ACL LOG": .aclLog, "CLIENT LIST": .clientList, "SLOWLOG": .slowlog,
            "LATENCY LATEST": .latencyLatest, "MODULE LIST": .moduleList, "CLUSTER LINKS": .busLinks,
        ]
        for (command, reply) in replies {
            guard let query = queries[command] else { continue }
            let newest = reply.array?.compactMap { $0.array?.dropFirst().first?.integer }.max()
            let clock = [.slowlog, .latencyLatest].contains(query) ? newest.map { Int($0) } : nil
            DetailReader(node: node, clockSeconds: clock, includesUserData: false).read(reply, to: query, into: &self)
            sentQueries.insert(query)
        }
    }

    package init(users: [ACLRules] = []) { self.users = users }

    /// The names of the function libraries whose code contains a match.
    package func libraryNames(matching pattern: some RegexComponent) -> [String] {
        libraries.filter { $0.code.reveal().contains(pattern) }.map(\.name)
    }
}
