package import Foundation
import GRDB

/// Identifies the scan in a snapshot without loading its facts.
package struct SnapshotMetadata: Sendable {
    /// RFC 3339, UTC; empty if the snapshot does not record it.
    package let started: String
    /// live, files or capture; empty if the snapshot does not record it.
    package let kind: String
    package let targets: [String]
    package let hasTraffic: Bool
    /// Addresses of up to 1,000 nodes that responded.
    package let nodes: [String]
    /// Whether a node was found at a guessed address.
    package let hasGuessedNodes: Bool

    /// The targets and the time of the scan, such as `127.0.0.1:9001, 2026-12-17 11:02:33 UTC`.
    package var summary: String { (targets + [Self.readableTime(started)]).joined(separator: ", ") }

    /// Converts a time in RFC 3339 and UTC to the form `2026-12-17 11:02:33 UTC`.
    package static func readableTime(_ time: String) -> String {
        time.replacing("T", with: " ").replacing("Z", with: " UTC")
    }

    /// Reads the metadata of a snapshot.
    ///
    /// - Throws: ``SnapshotError`` if the file is not a readable snapshot.
    package init(_ file: URL) throws {
        self = try SnapshotFile(file).read { db in try SnapshotMetadata(reading: db) }
    }

    private init(reading db: Database) throws {
        let run = try Row.fetchOne(db, sql: "SELECT started, kind, targets FROM run")
        started = run?.untrustedText("started") ?? ""
        kind = run?.untrustedText("kind") ?? ""
        targets = run?.untrustedText("targets")?.split(separator: " ").map(String.init) ?? []

        let tables = try SnapshotFile.tables(db)
        hasTraffic = try tables.contains("capture_quality") && db.hasRows(in: "capture_quality")
        let names = try DatabaseValue.fetchAll(db, sql: "SELECT node FROM node WHERE state = 'answered' LIMIT 1000")
        nodes = names.compactMap { String.fromDatabaseValue($0) }
        // `sought` is NULL if the server at the guessed address was examined as a node.
        hasGuessedNodes =
            try tables.contains("guessed_address") && db.hasRows(in: "guessed_address WHERE sought IS NULL")
    }
}
