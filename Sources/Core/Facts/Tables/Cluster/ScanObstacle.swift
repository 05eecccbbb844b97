/// What kept rcdoctor from querying a node, where the node's state does not tell.
package enum ScanObstacle: String, Sendable, FactConvertible {
    /// The server requires a client certificate, and the scan has none.
    case noClientCertificate = "no_client_certificate"
    /// The address belongs to a proxy that accepts only commands with a key, such as twemproxy.
    case shardingProxy = "sharding_proxy"
    /// The address belongs to a proxy that sends a PROXY protocol header to the server.
    case proxyHeader = "proxy_header"
}
