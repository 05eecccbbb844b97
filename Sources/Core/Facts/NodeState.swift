/// Whether a node responded, and if not, why: each reason is a separate finding.
package enum NodeState: String, Sendable {
    case answered
    /// The connection was refused.
    case refused
    /// The connection attempt timed out.
    case timedOut = "timed_out"
    /// The connection was accepted, but the TLS handshake or a reply timed out.
    case unresponsive
    case noPassword = "no_password"
    case wrongPassword = "wrong_password"
    case noPermission = "no_permission"
    /// Protected mode denied the connection.
    case protected
    case maxClients = "max_clients"
    /// The server replied BUSY, as it does during a long script.
    case busy
    case loading
    /// The server is expected to be a cluster node, but runs without cluster mode.
    case notCluster = "not_cluster"
    /// TLS failed, or only one side uses it.
    case tls
    /// The server closed the connection, or replied with an unrecognized error.
    case closed
    /// The replies are not those of a Redis or Valkey server.
    case notRedis = "not_redis"
    /// A proxy, or a server of another family: it speaks the protocol, but no rule or repair fits it.
    case unsupported
    case unresolvable
    case unreachable

    /// Whether no connection could be opened.
    package var isSilent: Bool { ConnectionResult.isConnectFailure(rawValue) }

    /// Whether the server replied with an error that prevents its examination.
    package var isErrorReply: Bool {
        [.noPassword, .wrongPassword, .noPermission, .protected, .maxClients, .busy, .loading, .notCluster]
            .contains(self)
    }

    /// The collection status of a node in this state.
    package var collectionStatus: CollectionStatus {
        switch self {
        case .answered: .ok
        case .noPassword, .wrongPassword, .noPermission, .protected, .maxClients: .denied
        case .timedOut, .unresponsive: .timedOut
        case .notCluster: .unsupported
        default: .unreachable
        }
    }
}
