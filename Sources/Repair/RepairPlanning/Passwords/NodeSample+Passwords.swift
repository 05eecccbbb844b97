package import ClusterModel
import Samples

extension NodeSample {
    /// Whether the server has ACL users, which can have several passwords (6.0 and later).
    var hasACL: Bool { (info.flatMap { ServerVersion(info: $0) }?.number ?? 0) >= 60_000 }

    /// The value of masteruser; nil if it is not set.
    var masterUser: String? { config?["masteruser"]?.text.flatMap { $0.isEmpty ? nil : $0 } }

    /// Nil if the node replicates as the default user.
    var replicationUser: String? { masterUser == "default" ? nil : masterUser }

    /// The value of a password setting at the scan, for guards and undo: a reference to the secret, or empty text.
    func previousPassword(of directive: String) -> CommandWord {
        let isSet = config?[directive]?.isEmpty == false
        return isSet ? .secret(node: name, name: directive, shown: "old \(directive)") : .text("")
    }

    /// The hashes of a user's passwords.
    ///
    /// requirepass counts only without ACL LIST, because it keeps its value after ACL SETUSER has removed that password
    /// (Redis 7.0.15 to 8.8.0, Valkey 9.1.0).
    func passwordHashes(of user: String) -> Set<Secret> {
        if hasPasswordHashes { return rules(of: user)?.hashes ?? [] }
        guard user == "default", let password = config?["requirepass"]?.secret, !password.isEmpty else { return [] }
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
}
