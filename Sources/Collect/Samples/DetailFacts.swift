package import ClusterModel
package import Facts

/// A node's parsed replies to the second batch.
///
/// Users and libraries keep their passwords and code in memory until the whole cluster can be compared.
package struct DetailFacts: Sendable {
    package struct Library: Sendable {
        package let name: String
        package let engine: String?
        package let functions: Int?
        package let code: Secret

        package init(name: String, engine: String?, functions: Int?, code: Secret) {
            self.name = name
            self.engine = engine
            self.functions = functions
            self.code = code
        }
    }

    /// A module that was loaded from a file; servers report the path and the arguments from 7.0 on.
    package struct LoadedModule: Sendable {
        package let name: String
        package let path: String?
        /// Separated by spaces; any of them may be a password.
        package let arguments: Secret

        package init(name: String, path: String?, arguments: Secret) {
            self.name = name
            self.path = path
            self.arguments = arguments
        }
    }

    /// Both ends of the scan's own connection, as the server lists them; `laddr` came with 6.2.
    package var ownConnection: (client: Endpoint?, server: Endpoint?)?
    /// Whether a tunnel, a proxy or NAT lies between us and the server; nil if unknown.
    package var isForwarded: Bool?

    /// Which queries were sent.
    package var sentQueries: Set<DetailQuery> = []
    /// The queries that were left when the connection failed or timed out.
    package var unansweredQueries: Set<DetailQuery> = []
    /// Verbatim error replies.
    package var refusals: [DetailQuery: String] = [:]

    /// How many items of user data were omitted, by kind.
    package var omittedCounts: [String: Int] = [:]

    package var user: String?
    package var shardID: String?
    package var commandCount: Int?
    package var commandStats: [InfoText.Entry] = []
    /// The fields of INFO tls.
    package var tlsInfo: [InfoText.Entry] = []
    package var commandStatsReadAt: ContinuousClock.Instant?
    package var clients: [ClientFact] = []
    /// Whether another rcdoctor holds the lock under which it changes servers.
    package var hasRepairLock = false
    /// ID prefixes of the connected Sentinels, with a count for each: cloned Sentinels share an ID.
    package var sentinels: [String: Int] = [:]
    /// Commands that this server lacks although its version supports them.
    package var missingCommands: [MissingCommandFact] = []
    package var slowEntries: [SlowEntryFact] = []
    package var latencyEvents: [LatencyEventFact] = []
    package var users: [ACLRules] = []
    /// `sentinel-user` and `sentinel-pass` of a Sentinel; each is empty if it is not set.
    package var peerCredentials: (user: String, password: Secret)?
    package var aclLog: [ACLLogFact] = []
    package var modules: [ModuleFact] = []
    package var loadedModules: [LoadedModule] = []
    package var libraries: [Library] = []
    package var busLinks: [BusLinkFact] = []
    package var advertisedEndpoints: [AdvertisedEndpointFact] = []
    package var slotStats: [SlotStatFact] = []
    package var slotMigrations: [SlotMigrationFact] = []

    /// Whether the scan's user may send these commands for any key; each refusal would be entered in ACL LOG.
    package func mayRead(with commands: [String]) -> Bool {
        guard let rules = users.first(where: { $0.user == user }) else { return false }
        return rules.keys.contains { $0 == "~*" || $0 == "%R~*" } && commands.allSatisfy(rules.allows)
    }

    /// The total number of calls of these commands, which are named as in INFO commandstats.
    package func calls(of commands: Set<String>) -> Int {
        commandStats.lazy.filter { commands.contains($0.command) }
            .reduce(0) { $0.plus(InfoPairs($1.value).integer("calls") ?? 0) }
    }

    /// The hosts of Sentinels that fail to authenticate, recognized by rejections of four commands typical of them.
    package var refusedSentinels: Set<String> {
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

    package init(users: [ACLRules] = []) { self.users = users }

    /// The names of the function libraries whose code contains a match.
    package func libraryNames(matching pattern: some RegexComponent) -> [String] {
        libraries.filter { $0.code.reveal().contains(pattern) }.map(\.name)
    }
}
