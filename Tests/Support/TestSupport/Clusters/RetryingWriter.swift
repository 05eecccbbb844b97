import Foundation
import RESP
import Synchronization

/// An application that writes new keys to one address 50 times a second, whether or not a server is running there.
package final class RetryingWriter: Sendable {
    private let keys = Mutex<[String]>([])
    private let failures = Atomic(0)
    private let isStopped = Atomic(false)

    package init(to server: TestServer, prefix: String = "retrying:") {
        Thread.detachNewThread { [self] in
            for number in 0... {
                if isStopped.load(ordering: .relaxed) { break }
                let key = "\(prefix)\(number)"
                if (try? server.ask("SET", key, "1"))?.isOK == true {
                    keys.withLock { $0.append(key) }
                } else {
                    failures.add(1, ordering: .relaxed)
                }
                Thread.sleep(forTimeInterval: 0.02)
            }
        }
    }

    /// The keys whose writes a server has acknowledged.
    package var acknowledged: [String] { keys.withLock { $0 } }

    /// The number of writes that have failed; each write opens and authenticates a new connection.
    package var failureCount: Int { failures.load(ordering: .relaxed) }

    /// The acknowledged keys that a server lacks.
    package func keysMissing(on server: TestServer) throws -> [String] {
        let keys = acknowledged
        return zip(keys, try server.askAll(keys.map { ["EXISTS", $0] })).filter { $1.integer != 1 }.map(\.0)
    }

    package func stop() { isStopped.store(true, ordering: .relaxed) }
}
