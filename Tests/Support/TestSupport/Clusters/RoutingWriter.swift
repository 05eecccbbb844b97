import Foundation
import RESP
import Synchronization

/// A cluster client that keeps writing new keys in all slots, and follows redirections.
package final class RoutingWriter: Sendable {
    private let port: Int
    private let keys = Mutex<[String]>([])
    private let isRunning = Atomic(true)

    /// - Parameter server: a node that stays in the cluster.
    package init(startingAt server: TestServer) { port = server.port }

    /// The keys whose writes a server has acknowledged; each key is its own value.
    package var acknowledged: [String] { keys.withLock(\.self) }

    package func writing<Value>(during body: () async throws -> Value) async throws -> Value {
        let ended = AsyncStream<Void>.makeStream()
        isRunning.store(true, ordering: .relaxed)
        Thread.detachNewThread { [self] in
            var client = RoutingClient(port: port)
            while isRunning.load(ordering: .relaxed) {
                let key = "live:\(keys.withLock(\.count))"
                if (try? client.send(["SET", key, key], key: key))?.isOK == true {
                    keys.withLock { $0.append(key) }
                } else {
                    client = RoutingClient(port: port)
                }
                usleep(2000)
            }
            ended.continuation.finish()
        }
        let result: Result<Value, any Error>
        do { result = .success(try await body()) } catch { result = .failure(error) }
        isRunning.store(false, ordering: .relaxed)
        for await _ in ended.stream {}
        return try result.get()
    }

    /// Those of the keys that a client can't read through this server.
    package static func missing(_ keys: [String], at server: TestServer) throws -> [String] {
        var client = RoutingClient(port: server.port)
        var missing: [String] = []
        for key in keys where try client.send(["GET", key], key: key).string != key { missing.append(key) }
        return missing
    }
}
