import Foundation
import RESP
import Synchronization
import Testing

/// A client with a loopback address of its own, which sends commands until it is stopped.
package final class RepeatingClient: Sendable {
    private let isStopped = Atomic(false)
    private let hasReplies = Atomic(false)
    private let failure = Mutex<(any Error)?>(nil)

    /// Starts the client, and waits for the replies to its first batch.
    ///
    /// - Parameters:
    ///   - host: the last byte of its address, 127.0.0.x.
    ///   - pause: the seconds between two batches.
    ///   - expectsErrors: whether the client continues after an error reply.
    ///   - batch: returns the commands of the batch with this number.
    package init(
        of server: TestServer,
        host: UInt32,
        name: String = "app",
        pause: Double,
        expectsErrors: Bool = false,
        batch: @escaping @Sendable (Int) -> [[String]]
    ) async throws {
        Thread.detachNewThread { [self] in
            do {
                var client = try NodeClient(port: server.port, source: 0x7F00_0000 + host)
                _ = try client.send([["CLIENT", "SETNAME", name]])
                for number in 0... {
                    if isStopped.load(ordering: .relaxed) { break }
                    let replies = try client.send(batch(number))
                    if !expectsErrors, let error = replies.compactMap(\.error).first {
                        throw TestError("\(server.name) replied to the client \(name) with \(error)")
                    }
                    hasReplies.store(true, ordering: .relaxed)
                    Thread.sleep(forTimeInterval: pause)
                }
            } catch {
                failure.withLock { $0 = error }
            }
        }
        try await wait(for: "the first replies to the client \(name)") {
            hasReplies.load(ordering: .relaxed) || failure.withLock { $0 != nil }
        }
        if let error = failure.withLock({ $0 }) { throw error }
    }

    /// Disconnects after the current batch, and fails the test if an error has ended the client earlier.
    package func stop() {
        let wasStopped = isStopped.exchange(true, ordering: .relaxed)
        if !wasStopped, let error = failure.withLock({ $0 }) { Issue.record(error) }
    }
}
