import ClusterModel
import Diagnosis
import Facts
import Foundation
import GRDB
import Rules
import UserText

/// Where a finding is: lines of config files as physical locations, nodes as logical ones.
struct SARIFLocation {
    /// The file that configures or starts each server.
    private var homes: [NodeName: Place] = [:]

    init(_ facts: FactStore?) throws {
        let sql = """
            SELECT f.node, f.file, c.source FROM config_file AS f LEFT JOIN container AS c ON c.node = f.node
            WHERE f.deployment IS NOT NULL
            """
        for row in try facts?.read({ try Row.fetchAll($0, sql: sql) }) ?? [] {
            // A server without a file of its own is named `FILE/[SERVER]`.
            let parts = (row["file"] as String).split(separator: "/[")
            let container = parts.count > 1 ? (row["source"] as String?).flatMap(Self.place) : nil
            homes[row["node"]] = container ?? parts.first.map { Place(String($0), nil) }
        }
    }

    func all(_ finding: Finding) -> [JSONValue] {
        let nodes = finding.nodes.map { node -> JSONValue in
            let name = node.text.printable
            return ["name": .string(name), "fullyQualifiedName": .string("redis://\(name)"), "kind": "resource"]
        }
        var location: [String: JSONValue] = [:]
        if !nodes.isEmpty { location["logicalLocations"] = .array(nodes) }
        location["physicalLocation"] = place(of: finding).map(Self.physical)
        return location.isEmpty ? [] : [.object(location)]
    }

    /// The line that the finding names or quotes, or else the file of its server.
    private func place(of finding: Finding) -> Place? {
        let named = Self.place(finding.row, file: "file", line: "line", both: "place")
        if let named, !named.file.contains("/[") { return named }
        guard let home = finding.nodes.lazy.compactMap({ homes[$0] }).first else { return nil }
        return finding.evidence.lazy.compactMap { Self.place($0.source) }.first { $0.file.contains("/") } ?? home
    }

    /// The other side of a contradiction between two files.
    static func related(_ finding: Finding) -> [JSONValue] {
        let other = place(finding.row, file: "other_file", line: "other_line", both: "other_place")
        return other.map { [["id": 1, "physicalLocation": physical($0)]] } ?? []
    }

    private typealias Place = (file: String, line: Int?)

    /// Reads a location from a combined `file:line` column, or else from separate columns; nil if there is none.
    private static func place(_ row: ResultRow, file: String, line: String, both: String) -> Place? {
        if let place = row[both]?.text.flatMap(place) { return place }
        guard let path = row[file]?.text, !path.isEmpty else { return nil }
        return (path, row[line]?.integer.flatMap { $0 > 0 ? Int($0) : nil })
    }

    private static func place(_ text: String) -> Place? {
        guard let match = text.wholeMatch(of: /(.+):([0-9]{1,9})/), let line = Int(match.2) else { return nil }
        return (String(match.1), line > 0 ? line : nil)
    }

    private static func physical(_ place: Place) -> JSONValue {
        var location: [String: JSONValue] = ["artifactLocation": ["uri": .string(uri(place.file))]]
        if let line = place.line { location["region"] = ["startLine": .integer(line)] }
        return .object(location)
    }

    /// A relative path stays relative, so that it fits the checkout; everything else is a file URI.
    private static func uri(_ path: String) -> String {
        // A colon in the first segment of a relative reference would be read as a scheme (RFC 3986, 4.2).
        let allowed = CharacterSet.urlPathAllowed.subtracting([":", ";"])
        let escaped = path.addingPercentEncoding(withAllowedCharacters: allowed) ?? "unreadable-name"
        return path.hasPrefix("/") ? "file://\(escaped)" : escaped
    }
}
