import Foundation
import Synchronization

/// Hands out ports of loopback that nobody else uses, also to test processes side by side.
///
/// A scan looks for a lost node on the ten ports either side of its cluster, and a lab adds servers above its own. So
/// each claim gets a block, most of which stays empty.
package enum Ports {
    private final class Claims: Sendable {
        let locks = Mutex<[CInt]>([])
    }

    /// Clear of the tutorial's ports, and of all bus ports.
    private static let blocks = Array(stride(from: 9_025, through: 12_675, by: 25))
    private static let maxCount = 10
    @TaskLocal private static var claims: Claims?

    /// A port that is free together with its bus port (10000 higher).
    package static func claim() throws -> Int { try claim(1)[0] }

    /// Up to ten in a row; they belong to the test if it is `.scheduled`, else to the process.
    package static func claim(_ count: Int) throws -> [Int] {
        precondition(count <= maxCount)
        for first in blocks.shuffled() {
            // The last port of a block is its lock, which the kernel drops however this process ends.
            let lock = socket(AF_INET, CInt(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
            guard LoopbackSocket.bind(lock, port: first + 24, reusesAddress: false),
                (first..<first + maxCount).allSatisfy({
                    LoopbackSocket.isFree($0) && LoopbackSocket.isFree($0 + 10_000)
                })
            else {
                close(lock)
                continue
            }
            claims?.locks.withLock { $0.append(lock) }
            return Array(first..<first + count)
        }
        throw TestError("all \(blocks.count) blocks of ports from \(blocks[0]) on are in use")
    }

    /// The number of IPv4 connections to a port that are established or being attempted.
    package static func connectionCount(to port: Int) throws -> Int {
        let file = try FileHandle(forReadingFrom: URL(filePath: "/proc/net/tcp"))
        defer { try? file.close() }
        var table = Data()
        while let part = try file.read(upToCount: 1 << 16), !part.isEmpty { table += part }
        let text = String(decoding: table, as: UTF8.self)
        // The port of the peer is followed by the state: 01 is ESTABLISHED, and 02 is SYN_SENT.
        return [1, 2].reduce(0) { $0 + text.components(separatedBy: String(format: ":%04X %02X ", port, $1)).count - 1 }
    }

    static func releasingClaims<Result>(after body: () async throws -> Result) async rethrows -> Result {
        let own = Claims()
        defer { for lock in own.locks.withLock(\.self) { close(lock) } }
        return try await $claims.withValue(own, operation: body)
    }
}
