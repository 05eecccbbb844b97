import ClusterModel
import RESP
import ServerConnection
import Synchronization

/// Distinguishes Sentinels from servers before authentication, so that neither receives the other's password.
final class SentinelDetector: Sendable {
    private let results = Mutex<[Endpoint: Bool]>([:])

    /// Whether a Sentinel listens at the address; nil if that is not known yet.
    subscript(node: Endpoint) -> Bool? { results.withLock { $0[node] } }

    /// Determines the kind of a node over a connection that is not authenticated; records nothing if it doesn't reply.
    ///
    /// Sentinels have neither RESET nor TIME: they report an unknown command (Redis 6.2.6 to 8.8.0), or NOAUTH (Valkey
    /// 9.1.0). Servers accept RESET without a password. Those that don't (6.2.6 and earlier) check the number of arguments
    /// first. Neither command adds an entry to ACL LOG.
    func examine(_ node: Endpoint, over connection: ServerConnection, until deadline: ContinuousClock.Instant) async {
        for command in [RESPCommand("RESET"), RESPCommand("TIME", "0")] {
            guard let reply = try? await connection.send([command], deadline: deadline).first else { return }
            if let error = reply.error {
                if error.code == "NOAUTH" || error.text.contains("unknown command") { continue }
                // Protected mode and maxclients produce the same errors on both kinds.
                guard error.text.contains("wrong number of arguments") else { return }
            }
            return results.withLock { $0[node] = false }
        }
        results.withLock { $0[node] = true }
    }
}
