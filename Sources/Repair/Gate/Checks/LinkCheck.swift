import ClusterModel
import Deployment
import Facts
import Localization

/// Checks that replicas and Sentinels can log in after the action, and that a replica can load a full sync.
///
/// A replica empties its dataset before it finds that it can't read the RDB format, and then retries forever.
struct LinkCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        if let (name, words) = effects.userChange {
            verdict.refuse(lockout(changing: name, on: effects.node, by: words))
        }
        if let (word, isUser, group) = effects.loginChange, word.isSecret || word.literal != nil,
            let value = gate.vault[word],
            let login = deployment.lockout(
                of: effects.node,
                in: group,
                sending: isUser ? .user(value.reveal()) : .password(value)
            )
        {
            verdict.refuse(.unacceptedCredential(login.origin, server: login.target))
        }
        for link in effects.links {
            // If the old master can't authenticate, FAILOVER waits forever, and neither server accepts writes.
            if link.kind == .replacement {
                let login = deployment.login(.replication, from: link.replica, to: link.master)
                verdict.refuse(login?.refusal.map(GateRefusal.authentication))
            }
            guard !link.awaitsUpgrade, let refusal = refusal(ofSyncFrom: link.master, to: link.replica) else {
                continue
            }
            if link.kind == .afterOutage {
                verdict.warn(
                    language.localized("\(link.replica) must be upgraded before it can sync from \(link.master)")
                )
            } else {
                verdict.refuse(refusal)
            }
        }
    }

    /// Open connections outlast most changes of a user, so the lockout would show only in the next outage.
    private func lockout(changing user: String, on node: NodeName, by words: [CommandWord]?) -> GateRefusal? {
        let rules = words?.compactMap { word in
            guard case .marked(let sign, _, _, _) = word else { return word.literal }
            return gate.vault[word].map { sign + $0.reveal() }
        }
        // The operator or another server supplies the other rules, which may permit the login.
        guard rules?.count == words?.count else { return nil }
        return deployment.lockouts(changing: user, on: node, by: rules).first.map {
            .lockout($0.origin, user: user, server: node)
        }
    }

    /// Why a replica can't load a full sync from a master; nil unless their versions are known to rule that out.
    package func refusal(ofSyncFrom master: NodeName, to replica: NodeName) -> GateRefusal? {
        guard let reader = deployment.version(of: replica), let writer = deployment.version(of: master) else {
            return nil
        }
        let sendsOlderFormat = writer.adaptsRDB(for: reader) && deployment[master]?.hasHashFieldTTLs != true
        return sendsOlderFormat ? nil : formatIncompatibility(from: master, at: replica)
    }

    /// Why `reader` can't load the snapshots and MIGRATE payloads of `writer`; nil unless RDB versions rule it out.
    func formatIncompatibility(from writer: NodeName, at reader: NodeName) -> GateRefusal? {
        guard let written = deployment.version(of: writer)?.rdbVersion,
            deployment.version(of: reader)?.reads(rdb: written) == false
        else { return nil }
        return .incompatibleFormat(writer: writer, reader: reader, rdbVersion: written)
    }
}
