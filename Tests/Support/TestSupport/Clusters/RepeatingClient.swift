import Foundation
import Synchronization

/// A client with a loopback address of its own, which sends commands until it is stopped or its server exits.
package final class RepeatingClient: Sendable {
    private let isStopped = Atomic(false)

    /// - Parameters:
    ///   - host: the last byte of its address, 127.0.0.x.
    ///   - pause: the seconds between two batches.
    ///   - batch: returns the commands of the batch with this number.
    package init(
        of server: TestServer,
        host: UInt32,
        name: String = "app",
        pause: Double,
        batch: @escaping @Sendable (Int) -> [[String]]
    ) {
        Thread.detachNewThread { [self] in
            // A test notices a failure by the missing load.
            try? {
                var client = try NodeClient(port: server.port, source: 0x7F00_0000 + host)
                _ = try client.send([["CLIENT", "SETNAME", name]])
                for number in 0... {
                    if isStopped.load(ordering: .relaxed) { break }
                    _ = try client.send(batch(number))
                    Thread.sleep(forTimeInterval: pause)
                }
            }()
        }
    }

    /// Makes it disconnect after the current batch.
    package func stop() { isStopped.store(true, ordering: .relaxed) }
}
