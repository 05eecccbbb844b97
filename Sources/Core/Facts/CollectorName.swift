/// The collectors that fill tables.
///
/// A rule whose tables no collector could fill is *not evaluated*, never *clean*.
package enum CollectorName: String, Sendable, CaseIterable {
    case connect
    case info = "INFO"
    case config = "CONFIG GET"
    case clusterNodes = "CLUSTER NODES"
    case clusterInfo = "CLUSTER INFO"
    case slotKeys = "CLUSTER COUNTKEYSINSLOT"
    case busProbe = "bus port probe"
    case authenticationProbe = "login probe"
    case configFile = "config file"
    case nodesConf = "nodes.conf"
    case clientList = "CLIENT LIST"
    case slowlog = "SLOWLOG"
    case commandLog = "COMMANDLOG"
    case latency = "LATENCY"
    case aclUsers = "ACL LIST"
    case aclLog = "ACL LOG"
    case modules = "MODULE LIST"
    case functions = "FUNCTION LIST"
    case busLinks = "CLUSTER LINKS"
    case clusterSlots = "CLUSTER SLOTS"
    case clusterShards = "CLUSTER SHARDS"
    case slotStats = "CLUSTER SLOT-STATS"
    case slotMigrations = "CLUSTER GETSLOTMIGRATIONS"
    case addressProbe = "announced address probe"
    case sentinel = "SENTINEL MASTERS"
    case host = "host"
    case tools = "installed programs"
    case serverLog = "server log"
    case aclFile = "aclfile"
    case dataFiles = "data files"
    case capture
    /// Client, bus and replication traffic in a capture.
    case captureClients = "captured clients"
    case captureBus = "captured bus"
    case captureReplication = "captured replication"

    /// Collectors that run on every node right after authentication.
    package static let answeredByNodes: [CollectorName] = [.info, .config, .clusterNodes, .clusterInfo]
    /// Collectors that need a running node.
    package static let live =
        [.connect] + answeredByNodes + queries + [.slotKeys, .busProbe, .authenticationProbe, .addressProbe]
    /// Collectors that only some versions support, or that query only some nodes.
    package static let queries: [CollectorName] = [
        .clientList, .slowlog, .commandLog, .latency, .aclUsers, .aclLog, .modules, .functions, .busLinks,
        .clusterSlots, .clusterShards, .slotStats, .slotMigrations,
        .sentinel,
    ]
    /// Collectors that need cluster mode.
    package static let ofClusters: [CollectorName] = [
        .clusterNodes, .clusterInfo, .slotKeys, .busProbe, .busLinks, .clusterSlots, .clusterShards, .slotStats,
        .slotMigrations,
    ]
    /// Collectors that read files.
    package static let files: [CollectorName] = [.configFile, .nodesConf, .serverLog, .aclFile, .dataFiles]
    /// Collectors that read captured traffic.
    package static let traffic: [CollectorName] = [.capture, .captureClients, .captureBus, .captureReplication]
    /// Collectors that inspect the host.
    package static let hostCollectors: [CollectorName] = [.host, .tools]
}

extension CollectorName: FactConvertible {}

/// A collector's outcome on a node.
package enum CollectionStatus: String, Sendable {
    case ok, denied, unsupported, unreachable
    /// The server rejects the command as unknown, although its version has it.
    case renamed
    case timedOut = "timed_out"
    case notAsked = "not_asked"
}

extension CollectionStatus: FactConvertible {}
