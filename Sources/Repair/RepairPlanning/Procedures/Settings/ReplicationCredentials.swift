import ClusterModel
import Examination
import Nodes

/// A dedicated replication user: masteruser, and its password in masterauth.
///
/// The two belong together: a password works only for its user, and requirepass belongs to the default user.
struct ReplicationCredentials {
    let user: String
    /// A node that has both settings.
    let holder: String
    let password: Secret

    /// The most common password for this user, preferring nodes that replicate with it; nil if no node has one.
    init?(_ user: String, examination: Examination) {
        let nodes = examination.sample.nodes.filter { $0.replicationUser == user }
        let working = nodes.filter { $0.info.flatMap { ReplicationInfo($0) }?.linkStatus == .up }
        var holders: [Secret: [String]] = [:]
        for node in working.isEmpty ? nodes : working {
            guard let password = examination.vault[node.name, "masterauth"], !password.isEmpty else { continue }
            holders[password, default: []].append(node.name)
        }
        let best = holders.max { ($0.value.count, $1.value[0]) < ($1.value.count, $0.value[0]) }
        guard let best, let holder = best.value.min() else { return nil }
        self.user = user
        self.holder = holder
        password = best.key
    }

    /// Finds a masterauth, on any node, that the default user of `master` accepts.
    init?(acceptedBy master: NodeSample, examination: Examination) {
        for node in examination.servers {
            guard let password = examination.vault[node.name, "masterauth"],
                examination.isValid(password, at: master) == true
            else {
                continue
            }
            (user, holder, self.password) = ("default", node.name, password)
            return
        }
        return nil
    }

    var masterauth: CommandWord { .secret(node: holder, name: "masterauth", shown: "masterauth") }
}

extension NodeSample {
    /// Nil if the node authenticates as the default user.
    var replicationUser: String? {
        guard let user = config?["masteruser"]?.text, !user.isEmpty, user != "default" else { return nil }
        return user
    }

    /// The value of a password setting at the scan, for guards and undo: a reference to the secret, or empty text.
    func previousPassword(of directive: String) -> CommandWord {
        let isSet = config?[directive]?.isEmpty == false
        return isSet ? .secret(node: name, name: directive, shown: "old \(directive)") : .text("")
    }
}

extension Examination {
    /// Whether a node's ACL LIST has the hash of this password.
    ///
    /// Nil if the user is not known or needs none, and for a snapshot, which has neither passwords nor hashes.
    func isValid(_ password: Secret, for user: String? = nil, at node: NodeSample) -> Bool? {
        guard snapshot == nil, let rules = node.rules(of: user ?? "default"), !rules.nopass else { return nil }
        return rules.accepts(password)
    }
}
