import ClusterModel
import Synchronization

/// Counts the connections that rcdoctor opens to each node, so that a measurement can exclude them.
final class ConnectionCounter: Sendable {
    private let counts = Mutex<[Endpoint: Int]>([:])

    subscript(node: Endpoint) -> Int { counts.withLock { $0[node] ?? 0 } }

    func recordConnection(to node: Endpoint) { counts.withLock { $0[node, default: 0] += 1 } }
}
