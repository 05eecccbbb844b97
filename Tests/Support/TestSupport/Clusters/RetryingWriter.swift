import Foundation
import RESP
import Synchronization

/// An application that writes new keys to one address 50 times a second, whether or not a server is running there.
package final class RetryingWriter: Sendable {
    private let keys = Mutex<[String]>([])
    private let isStopped = Atomic(false)

    package init(to server: TestServer) {
        Thread.detachNewThread { [self] in
            for number in 0... {
                if isStopped.load(ordering: .relaxed) { break }
                let key = "retrying:\(number)"
                if (try? server.ask("SET", key, "1"))?.isOK == true { keys.withLock { $0.append(key) } }
                Thread.sleep(forTimeInterval: 0.02)
            }
        }
    }

    /// The keys whose writes a server has acknowledged.
    package var acknowledged: [String] { keys.withLock { $0 } }

    /// The acknowledged keys that a server lacks.
    package func keysMissing(on server: TestServer) throws -> [String] {
        let keys = acknowledged
        return zip(keys, try server.askAll(keys.map { ["EXISTS", $0] })).filter { $1.integer != 1 }.map(\.0)
    }

    package func stop() { isStopped.store(true, ordering: .relaxed) }
}
