package import Foundation
import Platform

/// The contents of `lab.json`: which servers belong to the lab.
package struct LabRecord: Sendable, Codable, Equatable {
    package struct Node: Sendable, Codable, Equatable {
        package var port: Int
        /// The pid at the last start; it is verified in `/proc` before each use.
        package var pid: Int32?
    }

    var schema: Int? = LabFile.format.version
    package var server: String
    /// Nil for a cluster.
    package var kind: LabKind?
    package var started: Date
    package var nodes: [Node]
    /// Ports of extra servers started by faults: outsiders and spares.
    package var extras: [Int]?
    /// The network, such as `10.78.0`, in which each server has its own address; set by the development tool.
    ///
    /// All servers then listen on the lab's first port, and the other ports only name the directories.
    package var network: String?

    package var ports: LabPorts {
        get throws(LabError) {
            let numbers = nodes.map(\.port)
            let text = numbers.map(String.init).joined(separator: ",")
            return try LabPorts(numbers, as: text, count: (kind ?? .cluster).servers)
        }
    }

    package static func read(_ directory: LabDirectory) throws(LabError) -> LabRecord {
        let decoder = JSONDecoder()
        decoder.dateDecodingStrategy = .iso8601
        guard let record = try LabFile.read(json: LabRecord.self, from: directory.record, using: decoder) else {
            throw LabError.noLab(directory: directory.path)
        }
        return record
    }

    package func write(_ directory: LabDirectory) throws(LabError) {
        let encoder = JSONEncoder()
        encoder.dateEncodingStrategy = .iso8601
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try LabFile.write(json: self, to: directory.record, using: encoder)
    }
}
