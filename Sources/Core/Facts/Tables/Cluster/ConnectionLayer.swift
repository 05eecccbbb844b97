/// Why someone connects to a node.
package enum ConnectionPurpose: String, Sendable, CaseIterable {
    case client, replication, bus, redirect, watch

    private var meaning: String {
        switch self {
        case .client: "to send commands"
        case .replication: "to replicate from the target"
        case .bus: "to exchange pings on the cluster bus"
        case .redirect: "to follow a redirection"
        case .watch: "Sentinel monitoring"
        }
    }

    static var glossary: String { allCases.map { "\($0.rawValue) (\($0.meaning))" }.joined(separator: ", ") }
}

/// The layers of a connection attempt, lowest first: each depends on those before it.
package enum ConnectionLayer: String, Sendable, CaseIterable, Comparable {
    case name, address, packets, tls, server, login, permissions
    case step = "protocol"
    case data

    private var meaning: String {
        switch self {
        case .name: "the host name resolves"
        case .address: "the address belongs to the node"
        case .packets: "packets arrive"
        case .tls: "the TLS handshake succeeds"
        case .server: "the server responds"
        case .login: "authentication succeeds"
        case .permissions: "the user has permission"
        case .step: "the request is accepted"
        case .data: "data flows"
        }
    }

    static var glossary: String { allCases.map { "\($0.rawValue) (\($0.meaning))" }.joined(separator: ", ") }

    private static let heights = Dictionary(uniqueKeysWithValues: allCases.enumerated().map { ($1, $0) })

    package static func < (left: Self, right: Self) -> Bool { (heights[left] ?? 0) < (heights[right] ?? 0) }
}

/// The result of a connection layer; everything but `ok` belongs to one layer.
package enum ConnectionResult: String, Sendable, CaseIterable {
    case ok
    case unresolvable
    case otherNode = "other_node"
    case clone
    case refused, unreachable
    case timedOut = "timed_out"
    case largeLost = "large_lost"
    case tls
    case tlsUntrusted = "tls_untrusted"
    case tlsExpired = "tls_expired"
    case tlsWrongName = "tls_wrong_name"
    case tlsDistrusts = "tls_distrusts"
    case tlsOnly = "tls_only"
    case tlsOff = "tls_off"
    case unresponsive, loading, busy, protected, closed
    case maxClients = "max_clients"
    case notRedis = "not_redis"
    case noPassword = "no_password"
    case wrongPassword = "wrong_password"
    case noPasswordWanted = "no_password_wanted"
    case unknownUser = "unknown_user"
    case userOff = "user_off"
    case noPermission = "no_permission"
    case notCluster = "not_cluster"
    case noScript = "no_script"
    case rdbTooNew = "rdb_too_new"
    case stepRefused = "refused_step"
    case silent, down
    case noRoom = "no_room"
    case cutOff = "cut_off"

    /// The layer that fails; nil for `ok`, which applies to any.
    package var layer: ConnectionLayer? {
        switch self {
        case .ok: nil
        case .unresolvable: .name
        case .otherNode, .clone: .address
        case .refused, .unreachable, .timedOut, .largeLost: .packets
        case .tls, .tlsUntrusted, .tlsExpired, .tlsWrongName, .tlsDistrusts, .tlsOnly, .tlsOff: .tls
        case .unresponsive, .loading, .busy, .protected, .closed, .maxClients, .notRedis: .server
        case .noPassword, .wrongPassword, .noPasswordWanted, .unknownUser, .userOff: .login
        case .noPermission: .permissions
        case .notCluster, .noScript, .rdbTooNew, .stepRefused: .step
        case .silent, .down, .noRoom, .cutOff: .data
        }
    }

    /// How far a connection attempt got.
    private enum Reach { case nothing, host, listener }

    private var reach: Reach {
        switch self {
        case .unresolvable, .unreachable, .timedOut: .nothing
        case .refused: .host
        case .ok, .otherNode, .clone, .largeLost, .tls, .tlsUntrusted, .tlsExpired, .tlsWrongName, .tlsDistrusts,
            .tlsOnly, .tlsOff, .unresponsive, .loading, .busy, .protected, .closed, .maxClients, .notRedis, .noPassword,
            .wrongPassword, .noPasswordWanted, .unknownUser, .userOff, .noPermission, .notCluster, .noScript,
            .rdbTooNew, .stepRefused, .silent, .down, .noRoom, .cutOff:
            .listener
        }
    }

    /// Whether no TCP connection was established.
    ///
    /// - Parameter outcome: a raw value of this type, which the states of nodes and the results of probes share.
    package static func isConnectFailure(_ outcome: String?) -> Bool {
        isUnreachable(outcome) || outcome.flatMap(Self.init(rawValue:))?.reach == .host
    }

    /// Whether not even a refusal came from the host, so the server may still be running.
    package static func isUnreachable(_ outcome: String?) -> Bool {
        outcome.flatMap(Self.init(rawValue:))?.reach == .nothing
    }

    static var glossary: String {
        ConnectionLayer.allCases.map { layer in
            "\(layer.rawValue): " + allCases.filter { $0.layer == layer }.map(\.rawValue).joined(separator: ", ")
        }.joined(separator: "; ")
    }
}

extension ConnectionPurpose: FactConvertible {}

extension ConnectionLayer: FactConvertible {}

extension ConnectionResult: FactConvertible {}
