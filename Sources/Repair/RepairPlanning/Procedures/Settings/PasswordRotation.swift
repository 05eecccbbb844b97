import ClusterModel
import Diagnosis
import Examination
import Localization
import Nodes
import RuleFormat

/// A half-done change of the password of the ACL user that replicas authenticate as.
///
/// Servers show only hashes, and nothing indicates which password is the new one, so the operator has to supply it.
struct PasswordRotation {
    private let user: String
    private let examination: Examination

    /// Nil unless all servers have that user, and no masterauth is valid on all of them.
    init?(_ examination: Examination) {
        let users = Set(examination.servers.compactMap(\.replicationUser))
        guard users.count == 1, let user = users.first, examination.snapshot == nil else { return nil }
        let hashes = examination.servers.map { $0.rules(of: user)?.hashes ?? [] }
        let known = Set(examination.vault.passwords(for: "masterauth").map(ACLRules.hash))
        guard !hashes.contains(where: \.isEmpty), hashes.reduce(known, { $0.intersection($1) }).isEmpty else {
            return nil
        }
        self.user = user
        self.examination = examination
    }

    /// The choice that finishes the rotation: all servers accept the new password, then send it, then drop the old one.
    func result(for finding: Finding) -> ProcedureResult {
        let language = examination.language
        guard let password = examination.vault[user, SecretVault.newPassword] else {
            let title = language.localized(
                """
                finish the password change of the user \"\(user)\" on all nodes (replace FILE with a file that holds \
                the new password)
                """
            )
            let arguments = ["--replication-password", ShellWord.quoted("\(user)=FILE")]
            return ProcedureResult(options: [RepairOption(title: title, steps: [], arguments: arguments)])
        }
        let servers = examination.servers
        let outdated = servers.filter { examination.isValid(password, for: user, at: $0) != true }
        guard outdated.count < servers.count else {
            return ProcedureResult(advice: [
                language.localized(
                    "No node accepts the password in --replication-password for the user \"\(user)\". Check that file."
                )
            ])
        }
        let sent = CommandWord.secret(node: user, name: SecretVault.newPassword, shown: "masterauth")
        let added = CommandWord.marked(">", node: user, name: SecretVault.newPassword, shown: "password")
        let senders = servers.filter {
            $0.replicationUser == user && examination.vault[$0.name, "masterauth"] != password
        }
        var steps = outdated.map {
            RepairStep(
                finding,
                on: $0.name,
                title: "accept the new password, too",
                action: .setUser(user, rules: [added])
            )
        }
        steps += senders.map {
            RepairStep(
                finding,
                on: $0.name,
                title: "authenticate with the new password",
                action: .set("masterauth", sent)
            )
        }
        steps += outdated.map { node in
            let action = Action.setUser(user, rules: [.text("resetpass"), added])
            var step = RepairStep(
                finding,
                on: node.name,
                title: "remove the old password",
                action: action,
                risk: .disruptive
            )
            step.loses = language.localized(
                "new connections as the user \"\(user)\" with any other password will be refused"
            )
            return step
        }
        steps +=
            senders.map { .persist(for: finding, on: $0) }
            + outdated.map { .persist(for: finding, on: $0, by: $0.saveUsersAction) }
        let title = language.localized("finish the password change of the user \"\(user)\" on all nodes")
        return ProcedureResult(options: [RepairOption(title: title, steps: steps)])
    }
}
