package import ClusterModel
package import Foundation
import GRDB

/// The servers and Sentinels outside a cluster that a snapshot lists, and their roles.
package struct RecordedGroup: Sendable {
    /// The most rows that are read from one table; a replication group is far smaller.
    private static let maxRows = 1000

    /// Whether a node in cluster mode responded; the other properties except `addresses` are then empty.
    package private(set) var isCluster = false
    /// All addresses of each node, by the node's name.
    package private(set) var addresses: [NodeName: Set<NodeName>] = [:]
    /// The nodes that responded, or that another member listed; a mistyped target is not among them.
    package private(set) var members: Set<NodeName> = []
    /// The servers that responded as masters.
    package private(set) var masters: Set<NodeName> = []
    /// The links that the running members reported, followed by the rows of `recorded_link`.
    package private(set) var links: [RecordedLinkFact] = []

    /// - Throws: ``SnapshotError`` if the file is not a readable snapshot.
    package init(inSnapshot file: URL) throws {
        self = try SnapshotFile(file).read { try RecordedGroup($0) }
    }

    private init(_ db: Database) throws {
        let tables = try SnapshotFile.tables(db)
        func rows(_ columns: String..., from table: String, where condition: String = "1") throws -> [[NodeName]] {
            guard tables.contains(table) else { return [] }
            let texts = columns.map { "coalesce(CAST(\($0) AS TEXT), '')" }.joined(separator: ", ")
            let sql = "SELECT \(texts) FROM \(table) WHERE \(condition) LIMIT \(Self.maxRows)"
            return try Row.fetchAll(db, sql: sql).map { row in try columns.indices.map { try row.decode(atIndex: $0) } }
        }
        for row in try rows("node", "node", from: "node") + rows("node", "address", from: "alias") {
            addresses[row[0], default: []].insert(row[1])
        }
        isCluster = try !rows("node", from: "node", where: "cluster_enabled = 1").isEmpty
        if isCluster { return }
        masters = Set(try rows("node", from: "node", where: "role = 'master' AND state = 'answered'").joined())
        let replicas = try rows("node", "master", from: "member", where: "master <> node")
        links = replicas.map { RecordedLinkFact(node: $0[0], master: $0[1], bySentinel: false, promoted: false) }
        links += try rows("node", "master", "promoted", from: "recorded_link").map {
            RecordedLinkFact(node: $0[0], master: $0[1], bySentinel: false, promoted: $0[2].text == "1")
        }
        guard try !links.isEmpty || !rows("node", from: "node", where: "cluster_enabled = 0").isEmpty else { return }
        members = Set(links.flatMap { [$0.node, $0.master] })
        members.formUnion(try rows("node", from: "node", where: "state = 'answered' OR NOT seed").joined())
        members.formUnion(try rows("node", from: "stopped_server", where: "config_file IS NOT NULL").joined())
    }
}
