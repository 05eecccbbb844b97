/// Why a connection has to authenticate.
package enum AuthenticationPurpose: String, Sendable, FactConvertible {
    case replication
    case sentinelServer = "sentinel_server"
    case sentinelPeer = "sentinel_peer"
    case migration
    case client
}

/// Whether settings are those in effect, or those that a restart would load.
package enum SettingsVariant: String, Sendable, FactConvertible {
    case running, saved
}

/// When a connection between two nodes is needed; see ``AuthenticationFact/relation``.
package enum ConnectionRelation: String, Sendable, FactConvertible {
    case current
    case failover
    case otherShard = "other_shard"
    case identical
}

/// What a server would do with a new connection; see ``AuthenticationFact/result``.
package enum AuthenticationResult: String, Sendable, FactConvertible {
    case accepted
    case noPassword = "no_password"
    case noPasswordWanted = "no_password_wanted"
    case wrongPassword = "wrong_password"
    case unknownUser = "unknown_user"
    case userOff = "user_off"
    case noPermission = "no_permission"
    case unknown

    /// Whether the connection is known to fail.
    package var isRefusal: Bool { self != .accepted && self != .unknown }
}
