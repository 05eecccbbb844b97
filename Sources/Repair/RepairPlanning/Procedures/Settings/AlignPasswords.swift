import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Localization
import Nodes
import RuleFormat
import Rules

/// Gives all nodes one password, in an order that breaks nothing.
///
/// masterauth comes first, on *every* node, since roles change; then requirepass where it is missing; then the config
/// files. A node without a password rejects a replica that sends one, so masterauth alone would only move the fault.
///
/// The repair is automatic only if the masters share a password and no client is locked out. Otherwise, a replica that
/// can't authenticate gets the password of its own master, and the other changes are optional.
struct AlignPasswords: Procedure {
    static let name = "align-passwords"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [[], ["replica", "file", "master_file", "has_password"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        if let rotation = PasswordRotation(examination) { return rotation.result(for: finding) }
        let alignment = PasswordAlignment(for: finding, in: examination)
        var result = ProcedureResult(steps: alignment.automaticSteps)
        let isLockedOut = !examination.lockedNodes.isEmpty
        guard let (word, holder) = alignment.reference, !isLockedOut else {
            let usesOnlyACL = examination.vault.passwords(for: "requirepass").isEmpty && !isLockedOut
            if result.steps.isEmpty || !usesOnlyACL { result.advice = [Self.missingReferenceAdvice(in: examination)] }
            return result
        }
        let all = alignment.steps(enforcing: word)
        if all.map(\.node) != result.steps.map(\.node) {
            let title = finding.rule.language.localized(
                "set the password of \(holder) on every node (clients without it will be rejected)"
            )
            result.options = [RepairOption(title: title, steps: all)]
        }
        return result
    }

    func edits(_ finding: Finding) -> [FileStep] {
        guard let master = finding.row["master_file"]?.text else { return [] }
        // A replica without a password would reject the others' masterauth once it is promoted.
        let names = finding.row["has_password"]?.integer == 1 ? ["masterauth"] : ["masterauth", "requirepass"]
        return names.flatMap { name in
            let remark = name == "requirepass" ? ", and comment out any unrestricted 'user default on nopass' line" : ""
            return finding.edit(
                .copySecret(name: name, from: "requirepass", ofFile: master),
                title: "use the master's password" + remark
            )
        }
    }

    /// Why no common password can be set: rcdoctor does not know it, or most masters require no password.
    private static func missingReferenceAdvice(in examination: Examination) -> String {
        let nodes = examination.servers
        if case let closed = examination.lockedNodes.map(\.name), !closed.isEmpty {
            return
                "rcdoctor does not have the password of \(closed.joined(separator: ", ")). Supply it with "
                + "--node-password."
        }
        let locked = nodes.filter(examination.requiresPassword).map(\.name)
        let open = nodes.filter { $0.isOpen(to: "default") }.map(\.name)
        let count = Set(nodes.flatMap { $0.passwordHashes(of: "default") }).count
        if count == 1, open.isEmpty {
            return "rcdoctor does not know the password that the nodes accept. Put it in REDISCLI_AUTH, and run the "
                + "command again without --user."
        }
        guard count < 2 else {
            return
                "The nodes have \(count) different passwords. Put the one to keep in REDISCLI_AUTH, and run the "
                + "command again without --user. Add --node-password HOST:PORT=FILE for each node with a "
                + "different password."
        }
        guard !locked.isEmpty, !open.isEmpty else {
            return
                "No node has requirepass set, so replicas must authenticate as an ACL user. On each replica, "
                + "set masteruser and masterauth to credentials that its master accepts."
        }
        return
            "A password is required on \(locked.joined(separator: ", ")), but not on "
            + "\(open.joined(separator: ", ")). Set one password on every node with rcdoctor password, or "
            + "remove requirepass and masterauth from all nodes."
    }
}
