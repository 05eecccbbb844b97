package import Foundation
import GRDB

/// A node's file locations, from a snapshot in which it responded.
package struct NodeLocations: Sendable {
    package var config: String?
    package var directory: String?
    package var log: String?
    package var user: String?
    package var pid: Int?
    package var executable: String?
    /// Settings that the node ran with and that its config file lacked, separated by commas.
    package var unsavedSettings: String?

    package init() {}

    /// Reads a node's locations from a snapshot; nil if the node did not respond in that scan.
    ///
    /// - Throws: ``SnapshotError`` if the file is not a readable snapshot.
    package init?(of node: String, inSnapshot file: URL) throws {
        let places: NodeLocations? = try SnapshotFile(file).read { db in
            let tables = try SnapshotFile.tables(db)
            func text(_ table: String, column: String, where condition: String = "1") throws -> String? {
                guard tables.contains(table) else { return nil }
                let sql = "SELECT CAST(\(column) AS TEXT) FROM \(table) WHERE node = ? AND \(condition) LIMIT 1"
                return try String.fetchOne(db, sql: sql, arguments: [node]).flatMap { $0.isEmpty ? nil : $0 }
            }
            func setting(_ name: String) throws -> String? {
                try text("config", column: "value", where: "name = '\(name)' AND origin = 'live'")
            }
            guard try text("node", column: "node", where: "state = 'answered'") != nil else { return nil }
            var places = NodeLocations()
            places.config = try text("node", column: "config_file")
            places.directory = try setting("dir")
            let named = try setting("logfile").map { $0.hasPrefix("/") ? $0 : "\(places.directory ?? "")/\($0)" }
            places.log = try text("server_log", column: "file") ?? named
            places.user = try text("host_process", column: "user")
            places.pid = try text("info", column: "value", where: "field = 'process_id'").flatMap { Int($0) }
            places.executable = try text("host_process", column: "executable")
            // A line of a file that is newer than the server may be an edit that is meant for the next start.
            places.unsavedSettings = try text(
                "config_difference",
                column: "group_concat(name, ', ')",
                where: "(line IS NULL OR lost_on_restart = 1)"
            )
            return places
        }
        guard let places else { return nil }
        self = places
    }

    /// Returns the addresses of the nodes that responded in a snapshot, keyed by node ID.
    package static func addresses(inSnapshot file: URL) throws -> [String: String] {
        try SnapshotFile(file).read { db in
            guard try SnapshotFile.tables(db).contains("node") else { return [:] }
            let sql = """
                SELECT CAST(id AS TEXT), CAST(node AS TEXT) FROM node
                WHERE state = 'answered' AND id IS NOT NULL AND node IS NOT NULL LIMIT 16384
                """
            return try Row.fetchAll(db, sql: sql).reduce(into: [:]) { addresses, row in
                let id: String = try row.decode(atIndex: 0)
                let node: String = try row.decode(atIndex: 1)
                addresses[id] = node
            }
        }
    }
}
