import ClusterModel
import Foundation
import Lab
import RESP
import TestSupport

/// A cluster-aware application: it sends about 400 reads and writes per second to each master, over lasting connections.
struct LabApplication: Codable, Sendable {
    private static let keyCount = 1_500
    private static let keysPerBatch = 20
    private static let batchSeconds = 0.1
    private static let retrySeconds = 0.5

    /// The servers, as `host:port`.
    let nodes: [String]

    func run() {
        let keys = (0..<Self.keyCount).map { "session:\($0)" }.map { (name: $0, slot: HashSlot.of(key: $0)) }
        for node in nodes.compactMap({ Endpoint($0) }) {
            Thread.detachNewThread {
                while true {
                    // An application outlives any failure of a server.
                    try? serve(node, keys: keys)
                    Thread.sleep(forTimeInterval: Self.retrySeconds)
                }
            }
        }
        while true { sleep(60) }
    }

    /// Uses the keys in the slots of one node, and reads the slot map again after each error.
    private func serve(_ node: Endpoint, keys: [(name: String, slot: Int)]) throws {
        guard var client = NodeClient.connect(toLabServer: node) else { return }
        var position = 0
        while let view = try client.send([["CLUSTER", "NODES"]]).first?.string {
            let slots = ClusterNodes.parse(view).myself?.slots ?? SlotSet()
            let own = keys.filter { slots.contains($0.slot) }.map(\.name)
            while !own.isEmpty {
                let batch = (position..<position + Self.keysPerBatch).map { own[$0 % own.count] }
                position += Self.keysPerBatch
                let replies = try client.send(batch.flatMap { [["SET", $0, "\(position)"], ["GET", $0]] })
                if replies.contains(where: { $0.error != nil }) { break }
                Thread.sleep(forTimeInterval: Self.batchSeconds)
            }
            Thread.sleep(forTimeInterval: Self.retrySeconds)
        }
    }
}

extension NodeClient {
    /// Connects with whichever password of the lab the server accepts; nil if the server does not respond to PING.
    ///
    /// - Parameter isLocked: whether to try the password first, so that the server counts no rejected request.
    static func connect(toLabServer server: Endpoint, isLocked: Bool = false) -> NodeClient? {
        let address = UInt32(bigEndian: inet_addr(server.host))
        let usual = LabPassword.usual.reveal()
        for password in (isLocked ? [usual, nil] : [nil, usual]) + [LabPassword.other.reveal()] {
            guard var client = try? NodeClient(port: server.port, password: password, address: address) else {
                return nil
            }
            if (try? client.send([["PING"]]))?.first?.string == "PONG" { return client }
        }
        return nil
    }
}
