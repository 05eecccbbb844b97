/// What keeps a replica or a Sentinel from connecting to a master, according to the files of both.
package enum ReplicationObstacle: String, Sendable, FactConvertible {
    /// The master accepts only TLS, which the replica does not use.
    case tlsOnly = "tls_only"
    /// The replica uses TLS, which the master does not offer.
    case noTLSPort = "no_tls_port"
    /// The two containers have no network in common.
    case noNetwork = "no_network"
    /// The address has a published port, which works only outside the container network.
    case publishedPort = "published_port"
    /// The master listens only on a loopback address.
    case loopback
    /// The master listens on another port.
    case wrongPort = "wrong_port"
}
