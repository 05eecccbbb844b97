package import ClusterModel
package import Facts
package import RESP

/// The second batch of queries, sent after authentication if the node's version supports them.
package enum DetailQuery: CaseIterable {
    case whoAmI, aclList, aclLog, peerCredentials
    case clientList, slowlog, largeRequests, latencyLatest
    case moduleList, functionList, commandCount, neededCommands, commandStats
    /// Follows `commandStats`, which is needed to read it.
    case largeReplies
    /// The expiry of the loaded certificates; Valkey 9.1.0 omits this section from a plain INFO.
    case tlsInfo
    case myShardID, busLinks, clusterSlots, clusterShards, slotStats, busySlots, slotMigrations

    /// CLIENT LIST is skipped above this many clients: the reply would take megabytes, and INFO has the totals.
    package static let clientLimit = 2_000
    package static let slowLimit = 128
    /// The commands that Sentinels and replicas rely on in all versions; `rename-command` may have removed them.
    package static let requiredCommands = [
        "slaveof", "config", "multi", "exec", "publish", "subscribe", "client", "info", "ping", "psync", "replconf",
        "migrate",
    ]

    package static let busySlotsCommand = RESPCommand("CLUSTER", "SLOT-STATS", "ORDERBY", "CPU-USEC", "LIMIT", "16")

    package func command(for version: ServerVersion) -> RESPCommand {
        switch self {
        case .whoAmI: RESPCommand("ACL", "WHOAMI")
        case .aclList: RESPCommand("ACL", "LIST")
        case .aclLog: RESPCommand("ACL", "LOG", "128")
        case .peerCredentials: RESPCommand("SENTINEL", "CONFIG", "GET", "sentinel-*")
        case .clientList: RESPCommand("CLIENT", "LIST")
        case .slowlog: RESPCommand("SLOWLOG", "GET", .number(Self.slowLimit))
        case .largeRequests: RESPCommand("COMMANDLOG", "GET", .number(Self.slowLimit), "large-request")
        case .largeReplies: RESPCommand("COMMANDLOG", "GET", .number(Self.slowLimit), "large-reply")
        case .latencyLatest: RESPCommand("LATENCY", "LATEST")
        case .moduleList: RESPCommand("MODULE", "LIST")
        case .functionList: RESPCommand("FUNCTION", "LIST", "WITHCODE")
        case .commandCount: RESPCommand("COMMAND", "COUNT")
        case .neededCommands:
            RESPCommand("COMMAND", arguments: ["INFO"] + Self.requiredCommands.map { RESPCommand.Argument.text($0) })
        case .commandStats: RESPCommand("INFO", "commandstats")
        case .tlsInfo: RESPCommand("INFO", "tls")
        case .myShardID: RESPCommand("CLUSTER", "MYSHARDID")
        case .busLinks: RESPCommand("CLUSTER", "LINKS")
        case .clusterSlots: RESPCommand("CLUSTER", "SLOTS")
        case .clusterShards: RESPCommand("CLUSTER", "SHARDS")
        case .slotStats: RESPCommand("CLUSTER", "SLOT-STATS", "ORDERBY", "KEY-COUNT", "LIMIT", "16")
        case .busySlots: Self.busySlotsCommand
        case .slotMigrations where version.flavour == .redis: RESPCommand("CLUSTER", "MIGRATION", "STATUS", "ALL")
        case .slotMigrations: RESPCommand("CLUSTER", "GETSLOTMIGRATIONS")
        }
    }

    /// The collector that the reply is recorded under; nil if the reply only adds to another collector's table.
    package var collector: CollectorName? {
        switch self {
        case .whoAmI, .commandCount, .neededCommands, .commandStats, .tlsInfo, .myShardID, .peerCredentials: nil
        case .aclList: .aclUsers
        case .aclLog: .aclLog
        case .clientList: .clientList
        case .slowlog: .slowlog
        case .largeRequests: .commandLog
        case .largeReplies, .busySlots: nil
        case .latencyLatest: .latency
        case .moduleList: .modules
        case .functionList: .functions
        case .busLinks: .busLinks
        case .clusterSlots: .clusterSlots
        case .clusterShards: .clusterShards
        case .slotStats: .slotStats
        case .slotMigrations: .slotMigrations
        }
    }

    /// Whether the query is meant for a Sentinel, or else for a server.
    package func applies(toSentinel isSentinel: Bool) -> Bool {
        switch self {
        case .aclList, .aclLog: true
        case .peerCredentials: isSentinel
        default: !isSentinel
        }
    }

    package var isAboutCluster: Bool {
        collector.map(CollectorName.ofClusters.contains) ?? [.myShardID, .busySlots].contains(self)
    }

    /// The first versions that support it, as sortable numbers; nil for a flavour that never did.
    ///
    /// Probed on 18 builds of Redis 3.0 to 8.2 and Valkey 7.2 to 9.1; CLUSTER MIGRATION of Redis 8.4 by its source.
    private var minimumVersions: (redis: Int?, valkey: Int?) {
        switch self {
        case .clientList, .slowlog, .latencyLatest, .commandCount, .neededCommands, .commandStats, .clusterSlots:
            (20_800, 0)
        case .moduleList: (40_000, 0)
        case .whoAmI, .aclList, .aclLog: (60_000, 0)
        case .peerCredentials: (60_200, 0)
        case .functionList, .busLinks, .clusterShards: (70_000, 0)
        case .myShardID: (70_200, 0)
        case .slotStats, .busySlots: (80_200, 80_000)
        case .largeRequests, .largeReplies: (nil, 80_100)
        case .tlsInfo: (nil, 90_100)
        case .slotMigrations: (80_400, 90_000)
        }
    }

    package func isSupported(by version: ServerVersion) -> Bool {
        guard let first = version.flavour == .valkey ? minimumVersions.valkey : minimumVersions.redis else {
            return version.isDevelopment
        }
        return version.number >= first
    }
}
