package import ClusterModel
import Samples

/// The users and passwords of a server, and the addresses at which it is reached.
extension Server {
    /// Whether a connection without AUTH is refused; nil if unknown.
    package var authRequired: Bool? { replies.sample.authRequired }

    /// Whether it is known which passwords its users accept; an older snapshot has only the names of the users.
    package var hasPasswordHashes: Bool { details?.users.contains { $0.nopass || $0.passwordCount > 0 } ?? false }

    /// Whether the server has ACLs, but rejected ACL LIST.
    package var hidesUsers: Bool { details?.refusals[.aclList] != nil && hasACL }
    /// Whether it is a Sentinel to which rcdoctor could not authenticate.
    package var isLockedSentinel: Bool { replies.sample.isLockedSentinel }

    /// The permissions of an ACL user on this node.
    package func rules(of user: String) -> ACLRules? { replies.sample.rules(of: user) }

    /// Whether an ACL user exists on this node; nil if the users could not be listed.
    package func hasUser(_ name: String) -> Bool? { replies.sample.hasUser(name) }

    /// Whether a setting, which may be a password, is known to have a value that is not empty.
    package func isSet(_ setting: String) -> Bool { replies.sample.config?[setting]?.isEmpty == false }

    func secret(_ setting: String) -> Secret? { replies.sample.config?[setting]?.secret }

    /// Whether the two servers are known to want different passwords for the default user.
    package func hasOtherPassword(than other: Server) -> Bool {
        if let own = authRequired, let others = other.authRequired, own != others { return true }
        guard let own = secret("requirepass"), let others = other.secret("requirepass") else { return false }
        return own != others
    }

    /// Whether the server has ACL users, which can have several passwords (6.0 and later).
    package var hasACL: Bool { versionNumber >= 60_000 }

    /// The value of masteruser; nil if it is not set.
    package var masterUser: String? { self["masteruser"].flatMap { $0.isEmpty ? nil : $0 } }

    /// Nil if the node replicates as the default user.
    package var replicationUser: String? { masterUser == "default" ? nil : masterUser }

    /// The hashes of a user's passwords.
    ///
    /// requirepass counts only without ACL LIST, because it keeps its value after ACL SETUSER has removed that password
    /// (Redis 7.0.15 to 8.8.0, Valkey 9.1.0).
    package func passwordHashes(of user: String) -> Set<Secret> {
        if hasPasswordHashes { return rules(of: user)?.hashes ?? [] }
        guard user == "default", let password = secret("requirepass"), !password.isEmpty else { return [] }
        return [ACLRules.hash(of: password)]
    }

    /// Whether this is one of the user's passwords; false if the user needs none.
    package func hasPassword(_ password: Secret, for user: String) -> Bool {
        passwordHashes(of: user).contains(ACLRules.hash(of: password))
    }

    /// Whether the user is known to need no password.
    package func isOpen(to user: String) -> Bool {
        hasPasswordHashes ? rules(of: user)?.nopass == true : user == "default" && authRequired == false
    }

    // MARK: - Addresses; `NodeSample` describes them

    package var listeningBusPort: Int? { replies.sample.listeningBusPort }
    package var requestedEndpoint: Endpoint { replies.sample.requestedEndpoint }
    package var ports: NodePorts { replies.sample.ports }
    var announcedHost: String { replies.sample.announcedHost }
    package var ownHosts: [String] { replies.sample.ownHosts }
    package var clientEndpoints: Set<Endpoint> { replies.sample.clientEndpoints }
    var internalEndpoints: [Endpoint] { replies.sample.internalEndpoints }
    package var busEndpoint: Endpoint? { replies.sample.busEndpoint }
    package var localAddress: Endpoint? { replies.sample.localAddress }
    package var addressAsReplica: Endpoint { replies.sample.addressAsReplica }
    var isBehindTunnel: Bool { replies.sample.isBehindTunnel }

    /// Whether it was reached at a loopback address and announces no other.
    package var isOnLoopback: Bool {
        let advertised = view?.myself?.host ?? ""
        if advertised.isEmpty, isBehindTunnel { return false }
        return endpoint.isOnlyLocal && Endpoint(host: advertised, port: endpoint.port).isOnlyLocal
    }

    /// Whether rcdoctor could open a connection to the node.
    var acceptsConnections: Bool { replies.sample.connectMilliseconds != nil }
}
