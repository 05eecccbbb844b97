/// A kind of fact: a Swift value that is one row of one documented table.
///
/// It is declared as a struct with a documented property for each column; initializer and table are generated from that
/// (`FactGenerator`).
package protocol Fact: Sendable {
    static var table: FactTable<Self> { get }
}

extension Fact {
    /// At least one of these collectors must have succeeded somewhere for an empty table to mean anything.
    static var filledBy: [CollectorName] { [] }
    /// Columns to index, for tables too large to scan on each lookup.
    static var index: [String] { [] }
}

/// User data: key and client names, left out of the store unless the operator asks for it.
package typealias UserText = String

/// The declaration of a table.
///
/// DDL, inserts, the catalogue and redaction all follow from it.
package struct FactTable<Row: Sendable>: Sendable {
    package let description: FactTableDescription
    let columns: [FactColumn<Row>]
    let insertion: RowInsertion

    package init(
        _ name: String,
        _ meaning: String,
        filledBy: [CollectorName] = [],
        index: [String] = [],
        columns: [FactColumn<Row>]
    ) {
        self.columns = columns
        description = FactTableDescription(
            name: name,
            meaning: meaning,
            filledBy: filledBy,
            index: index,
            columns: columns.map(\.description)
        )
        insertion = RowInsertion(description, columns.map(\.binding))
    }
}

/// A table as rules, the catalogue and the tests see it: names and descriptions, no Swift type.
package struct FactTableDescription: Sendable {
    package let name: String
    package let meaning: String
    package let filledBy: [CollectorName]
    let index: [String]
    package let columns: [FactColumnDescription]

    /// Only captured traffic fills it.
    package var isOfTraffic: Bool { !filledBy.isEmpty && filledBy.allSatisfy(CollectorName.traffic.contains) }

    package var createStatement: String {
        let list = columns.map { "\($0.name) \($0.type.rawValue)" }.joined(separator: ", ")
        let table = "CREATE TABLE \(name) (\(list)) STRICT"
        if index.isEmpty { return table }
        return table + "; CREATE INDEX \(name)_by_\(index[0]) ON \(name) (\(index.joined(separator: ", ")))"
    }

    package var insertStatement: String {
        "INSERT INTO \(name) VALUES (\(Array(repeating: "?", count: columns.count).joined(separator: ", ")))"
    }
}

/// The collectors that fill tables.
///
/// A rule whose tables nobody could fill is *not evaluated*, never *clean*.
package enum CollectorName: String, Sendable, CaseIterable {
    case connect
    case info = "INFO"
    case config = "CONFIG GET"
    case clusterNodes = "CLUSTER NODES"
    case clusterInfo = "CLUSTER INFO"
    case slotKeys = "CLUSTER COUNTKEYSINSLOT"
    case busProbe = "bus port probe"
    case loginRehearsal = "login rehearsal"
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
    case memoryStats = "MEMORY STATS"
    case memoryDoctor = "MEMORY DOCTOR"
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
        [.connect] + answeredByNodes + questions + [.slotKeys, .busProbe, .loginRehearsal, .addressProbe]
    /// Collectors that only some versions support, or that query only some nodes.
    package static let questions: [CollectorName] = [
        .clientList, .slowlog, .commandLog, .latency, .aclUsers, .aclLog, .modules, .functions, .busLinks,
        .clusterSlots, .clusterShards, .memoryStats, .memoryDoctor, .slotStats, .slotMigrations,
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
    /// Collectors that inspect the machine.
    package static let machine: [CollectorName] = [.host, .tools]
}

extension CollectorName: FactConvertible {
    package var factValue: FactValue { .text(rawValue) }
}

/// A collector's outcome on a node.
package enum CollectionStatus: String, Sendable {
    case ok, denied, unsupported, unreachable
    /// The server rejects the command as unknown, although its version has it.
    case renamed
    case timedOut = "timed_out"
    case notAsked = "not_asked"
}

extension CollectionStatus: FactConvertible {
    package var factValue: FactValue { .text(rawValue) }
}
