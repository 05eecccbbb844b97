import ClusterModel
package import Deployment
package import Examination
package import Gate

extension Examination {
    /// Returns a reference to a known password that all of the nodes accept for a user.
    ///
    /// The candidates are the requirepass and masterauth of every node, and the operator's password. Only the hashes in
    /// ACL LIST decide: after `ACL SETUSER default >new <old`, CONFIG GET requirepass still returns the old password
    /// (Redis 7.2.11 and 8.8.0, Valkey 9.1.0).
    ///
    /// - Returns: empty text if none of the nodes requires a password; nil if no known password is accepted.
    package func acceptedPassword(for user: String = "default", at nodes: [Server]) -> CommandWord? {
        guard let first = nodes.first else { return nil }
        var candidates: [CommandWord] = [.text("")]
        for name in ["requirepass", "masterauth"] {
            candidates += (nodes + deployment.queried).map { .secret(node: $0.name, name: name, shown: "password") }
        }
        candidates.append(.secret(node: first.name, name: SecretVault.givenPassword, shown: "password"))
        var tried: Set<Secret> = []
        return candidates.first { word in
            guard let password = vault[word], tried.insert(password).inserted else { return false }
            return nodes.allSatisfy { isAccepted(password, for: user, at: $0) }
        }
    }

    /// Whether a node is known to reject clients that do not authenticate.
    func requiresPassword(_ node: Server) -> Bool {
        if node.hasPasswordHashes, let rules = node.rules(of: "default") { return !rules.isOn || !rules.nopass }
        return node.authRequired == true || vault[node.name, "requirepass"]?.isEmpty == false
    }

    private func isAccepted(_ password: Secret, for user: String, at node: Server) -> Bool {
        if node.hasPasswordHashes { return node.rules(of: user).map { $0.isOn && $0.accepts(password) } ?? false }
        guard user == "default", vault[node.name, "requirepass"] == password else { return false }
        if password.isEmpty { return node.authRequired != true }
        // If ACL LIST is denied or renamed, only the scan's own authentication confirms requirepass.
        return !node.hidesUsers || password == vault.given
    }
}
