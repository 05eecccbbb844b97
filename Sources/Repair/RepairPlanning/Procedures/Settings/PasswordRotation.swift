import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import Localization

/// A half-done change of the password of the ACL user that replicas authenticate as.
///
/// Servers show only hashes, and nothing indicates which password is the new one, so the operator has to supply it.
struct PasswordRotation {
    private let user: String
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }

    /// Nil unless all servers have that user, and no known password is valid on all of them.
    init?(_ examination: Examination) {
        let users = Set(examination.deployment.servers.compactMap(\.replicationUser))
        guard users.count == 1, let user = users.first, examination.snapshot == nil else { return nil }
        let servers = examination.deployment.servers
        guard servers.allSatisfy({ $0.rules(of: user)?.isOn == true && !$0.passwordHashes(of: user).isEmpty }),
            examination.acceptedPassword(for: user, at: servers) == nil
        else { return nil }
        self.user = user
        self.examination = examination
    }

    /// The choice that finishes the rotation: all servers accept the new password, then send it, then drop the old one.
    func result(for finding: Finding) -> ProcedureResult {
        let language = examination.language
        guard let password = examination.vault[SecretVault.key(forUser: user), SecretVault.newPassword] else {
            let title = language.localized(
                """
                finish the password change of the user \"\(user)\" on all nodes (replace FILE with a file that holds \
                the new password)
                """
            )
            let arguments = ["--replication-password", ShellWord.quoted("\(user)=FILE")]
            return ProcedureResult(options: [RepairOption(title: title, steps: [], arguments: arguments)])
        }
        let servers = deployment.servers
        let outdated = servers.filter { !$0.hasPassword(password, for: user) }
        guard outdated.count < servers.count else {
            return ProcedureResult(advice: [
                language.localized(
                    "No node accepts the password in --replication-password for the user \"\(user)\". Check that file."
                )
            ])
        }
        let word = CommandWord.secret(
            node: SecretVault.key(forUser: user),
            name: SecretVault.newPassword,
            shown: "new password"
        )
        let change = PasswordChange(of: user, to: word, for: finding, in: examination)
        var steps = change.accept(on: outdated)
        steps += change.send(from: servers.filter { $0.replicationUser == user })
        steps += change.update(deployment.copies.sentinels.filter { examination.user(of: $0) == user })
        // A password that the updated servers have kept may still be in use.
        let kept = Set(servers.filter { $0.hasPassword(password, for: user) }.flatMap(change.otherHashes))
        steps += change.retire(.allOthers, on: outdated.filter { change.otherHashes(on: $0).isDisjoint(with: kept) })
        steps += change.saves(after: steps, on: servers)
        let title = language.localized("finish the password change of the user \"\(user)\" on all nodes")
        return ProcedureResult(options: [RepairOption(title: title, steps: steps)])
    }
}
