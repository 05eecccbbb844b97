package import ClusterModel
package import Facts

/// A server at an address that neither the operator, a member, a member's files nor the last scan named.
///
/// Where passwords are in use, such a server never becomes a node of the sample. Probes, polls, repairs and later scans
/// take their addresses from those nodes, so none of them can send a password to it, or to an address that it names.
package struct GuessedServer: Sendable {
    package let sought: SoughtServer
    /// The replies on a connection that was not authenticated.
    package let sample: NodeSample

    package var address: Endpoint { sample.requestedEndpoint }
    package var requiresPassword: Bool { sample.state == .noPassword || sample.state == .noPermission }

    package var fact: GuessedAddressFact {
        GuessedAddressFact(address: address.description, sought: sought.rawValue, requiresPassword: requiresPassword)
    }

    package init(sought: SoughtServer, sample: NodeSample) {
        self.sought = sought
        self.sample = sample
    }
}
