/// How a server treats a client on another host, according to the server's files.
package enum RemoteAccess: String, Sendable, FactConvertible {
    /// The server listens only on loopback addresses.
    case loopback
    /// The client needs a password or a certificate.
    case authenticated
    case open
    /// Protected mode rejects the client.
    case protected
    /// The version decides: up to Redis 6.2, a `bind` directive turns protected mode off.
    case protectedSince7 = "protected_since_7"
}
