import Foundation
import Testing

@testable import ClusterModel

/// Measured outputs of real servers, below `fixtures/samples`.
enum Samples {
    static let versions = versions(with: "cluster-nodes.txt")

    /// The versions of which this file was recorded.
    static func versions(with file: String) -> [String] { directories.filter { (try? text("\($0)/\(file)")) != nil } }

    private static var directories: [String] { names(in: "samples") }

    /// The sorted names in a fixture directory.
    static func names(in directory: String) -> [String] {
        let path = (try? root().appending(path: "fixtures/\(directory)").path) ?? ""
        return ((try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []).sorted()
    }

    static func bytes(_ path: String) throws -> [UInt8] {
        Array(try Data(contentsOf: root().appending(path: "fixtures/\(path)")))
    }

    /// Versions of which nodes in trouble were recorded, too.
    static let troubled = ["redis-3.0.7", "redis-4.0.14", "redis-6.2.16", "redis-7.2.6", "redis-8.2.3", "valkey-9.1.2"]
        .filter { (try? text("\($0)/node-states/3-pfail.txt")) != nil }

    static func text(_ path: String) throws -> String {
        try String(contentsOf: root().appending(path: "fixtures/samples/\(path)"), encoding: .utf8)
    }

    /// `INFO ALL` of the master and of the replica, which one sample file holds one after the other.
    static func infos(_ version: String) throws -> (master: InfoText, replica: InfoText) {
        let both = try text("\(version)/info-all.txt").components(separatedBy: "# ==== replica")
        return (InfoText(both[0]), InfoText("# " + both[1]))
    }

    static func id(_ digit: Character) throws -> NodeID {
        try #require(NodeID(String(repeating: digit, count: 40)))
    }

    /// The directory that holds `fixtures`: an ancestor of this file.
    private static func root() throws -> URL {
        var directory = URL(filePath: #filePath).resolvingSymlinksInPath().deletingLastPathComponent()
        while directory.path != "/" {
            if FileManager.default.fileExists(atPath: directory.appending(path: "fixtures").path) { return directory }
            directory.deleteLastPathComponent()
        }
        throw CocoaError(.fileNoSuchFile)
    }
}
