package import ClusterModel

/// The output that a report may ask the user to add to pasted text; ``Paste`` must read each of them.
package enum RequestedOutput: Sendable, CaseIterable {
    case config, log, info, replication, nodes

    /// Returns the shell command that prints the output, with placeholders in capitals.
    ///
    /// - Parameter server: nil if the address of the server is not known.
    package func command(on server: Endpoint? = nil) -> String {
        let known = server.flatMap {
            Endpoint.unmaskedHost($0.host) == nil || PlaceholderHost.matches($0.host) ? nil : $0
        }
        let client = "redis-cli " + (known.map { "-h \($0.host) -p \($0.port)" } ?? "-h HOST -p PORT")
        return switch self {
        case .config: "grep -v '^#' CONFIGFILE"
        case .log: "tail -n 100 LOGFILE"
        case .info: "\(client) info"
        case .replication: "\(client) info replication"
        case .nodes: "\(client) cluster nodes"
        }
    }
}
