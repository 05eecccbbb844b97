import ClusterModel
import CommandSupport
import Foundation
import TestSupport
import Testing

/// Rebuilding a damaged nodes.conf in a directory with two clusters that use the same addresses.
@Suite struct FixNodesConfTests {
    private static let oneHost = (1...3).map { Endpoint(host: "127.0.0.1", port: 9000 + $0) }
    private static let onePort = (1...3).map { Endpoint(host: "192.0.2.\($0)", port: 9001) }

    @Test("the node gets its own ID and cluster", arguments: [oneHost, onePort], [60, 150, 250])
    func rebuilt(addresses: [Endpoint], remainingBytes: Int) async throws {
        let files = try await repair(at: addresses, truncating: [1], to: remainingBytes)
        #expect(files.repaired == files.original)
    }

    @Test("a file without any node ID may belong to either cluster", arguments: [oneHost, onePort])
    func unknownCluster(addresses: [Endpoint]) async throws {
        let files = try await repair(at: addresses, truncating: [1], to: 10)
        #expect(files.repaired.map(\.count) == [10])
    }

    @Test("two damaged nodes with the same port and no known host are left unchanged")
    func unknownNode() async throws {
        let files = try await repair(at: Self.onePort, truncating: [1, 2], to: 60)
        #expect(files.repaired.map(\.count) == [60, 60])
    }

    private func repair(
        at addresses: [Endpoint],
        truncating nodes: [Int],
        to length: Int
    ) async throws -> (original: [String], repaired: [String]) {
        let directory = try TemporaryDirectory("clusters")
        defer { directory.remove() }
        try writeCluster("all/prod", epoch: 3, at: addresses, in: directory)
        try writeCluster("all/staging", epoch: 9, at: addresses, in: directory)
        let names = nodes.map { "all/prod/\($0)/nodes.conf" }
        let original = names.compactMap(directory.read)
        for (name, text) in zip(names, original) { try directory.write(String(text.prefix(length)), to: name) }
        _ = try await directory.run(["fix", directory.file("all"), "--apply", "--yes"])
        return (original, names.compactMap(directory.read))
    }

    private func writeCluster(_ name: String, epoch: Int, at addresses: [Endpoint], in directory: TemporaryDirectory)
        throws
    {
        let slots = ["0-5460", "5461-10922", "10923-16383"]
        for own in addresses.indices {
            let lines = addresses.enumerated().map { index, address in
                let id = String(repeating: "\(epoch)\(index)", count: 20)
                let flags = index == own ? "myself,master" : "master"
                return
                    "\(id) \(address)@\(address.port + 10000) \(flags) - 0 0 \(index + 1) connected \(slots[index])\n"
            }
            let home = "\(name)/\(own)"
            try FileManager.default.createDirectory(atPath: directory.file(home), withIntermediateDirectories: true)
            try directory.write("port \(addresses[own].port)\ncluster-enabled yes\n", to: "\(home)/redis.conf")
            let epochs = "vars currentEpoch \(epoch) lastVoteEpoch \(epoch)\n"
            try directory.write(lines.joined() + epochs, to: "\(home)/nodes.conf")
        }
    }
}
