import Deployment
import GRDB

/// Each node's view of the other members; observers with identical views share a row.
package struct ViewMatrix: Sendable {
    package enum Cell: String, Sendable {
        case ok, disconnected, pfail, fail, noaddr, unknown, handshake
    }

    package struct Line: Sendable {
        package let observers: [String]
        package let cells: [Cell]
    }

    package let subjects: [String]
    /// The most common view first.
    package let lines: [Line]
    /// The number of members that have no column, because all observers consider them healthy.
    package let omittedCount: Int

    private struct Pair: Hashable {
        let observer: String
        let id: String
    }

    /// Nil if no node reported its view.
    init?(_ members: [Server], db: Database) throws {
        let observers = try String.fetchAll(db, sql: "SELECT node FROM cluster_info ORDER BY node")
        guard !observers.isEmpty, members.count > 1 else { return nil }
        let consensus = try Row.fetchAll(db, sql: "SELECT * FROM node_view WHERE own = 0 ORDER BY is_consensus")
            .reduce(into: [String: Cell]()) { $0[$1["subject_id"]] = Self.cell($1) }
        var disagreeing: [Pair: Cell] = [:]
        let disagreement =
            "SELECT d.observer, b.* FROM disagreement AS d JOIN node_view AS b ON b.node_view = d.node_view WHERE b.own = 0"
        for row in try Row.fetchAll(db, sql: disagreement) {
            disagreeing[Pair(observer: row["observer"], id: row["subject_id"])] = Self.cell(row)
        }
        for row in try Row.fetchAll(db, sql: "SELECT observer, subject_id FROM unaware") {
            disagreeing[Pair(observer: row["observer"], id: row["subject_id"])] = .unknown
        }
        let disputed = Set(disagreeing.filter { $0.value != .ok }.map(\.key.id))
        let shown = members.filter { member in
            disputed.contains(member.listedID ?? "") || (consensus[member.listedID ?? ""] ?? .ok) != .ok
        }
        subjects = shown.map(\.address)
        omittedCount = members.count - shown.count
        var grouped: [[Cell]: [String]] = [:]
        for observer in observers {
            let cells = shown.map { member -> Cell in
                // A node that responds considers itself healthy.
                if member.address == observer { return .ok }
                let id = member.listedID ?? ""
                return disagreeing[Pair(observer: observer, id: id)] ?? consensus[id] ?? .unknown
            }
            grouped[cells, default: []].append(observer)
        }
        lines = grouped.map { Line(observers: $0.value, cells: $0.key) }
            .sorted { ($1.observers.count, $0.observers.first ?? "") < ($0.observers.count, $1.observers.first ?? "") }
    }

    private static func cell(_ row: Row) -> Cell {
        let health: String = row["health"]
        return Cell(rawValue: health).map { $0 == .ok && row["connected"] == 0 ? .disconnected : $0 } ?? .unknown
    }
}
