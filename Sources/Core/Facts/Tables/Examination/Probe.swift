/// What a probe tries.
package enum ProbeKind: String, Sendable, FactConvertible {
    case busPort = "bus-port"
    case announcedAddress = "announced-address"
    case replicationLogin = "replication-login"
    case replicationState = "replication-state"
    case replicationStart = "replication-start"
    case keyEvents = "key-events"
    case sameServer = "same-server"
    case sharedName = "shared-name"
    case path, pause
    case peerClientPort = "peer-client-port"
    case peerBusPort = "peer-bus-port"
}

/// The outcome of a probe; ``ProbeFact/result`` says which kinds have which.
package enum ProbeResult: String, Sendable, FactConvertible {
    case open, refused, unreachable, unresolvable, tls
    case timedOut = "timed_out"

    case sameNode = "same_node"
    case otherNode = "other_node"
    case clone, contradicted

    case accepted, error
    case wrongPassword = "wrong_password"
    case passwordNeeded = "password_needed"
    case noPasswordWanted = "no_password_wanted"
    case noPermission = "no_permission"

    case connect, connecting, handshake, sync, connected

    case clear, lossy, silent
    case largeLost = "large_lost"

    case write, off

    /// Whether it is concluded from a reply that did not come in time.
    package var isTimeout: Bool { [.timedOut, .lossy, .silent, .largeLost, .write].contains(self) }
}
