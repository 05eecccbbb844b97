import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Localization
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
        let automaticSteps = alignment.automaticSteps

        guard examination.deployment.lockedNodes.isEmpty else {
            return ProcedureResult(steps: automaticSteps, advice: [Self.adviceOnLockedNodes(in: examination)])
        }
        guard let commonPassword = alignment.reference else {
            // Servers that use only ACL users need no common requirepass, so the automatic steps are a complete repair.
            let usesOnlyACL = examination.vault.passwords(for: "requirepass").isEmpty
            if usesOnlyACL, !automaticSteps.isEmpty { return ProcedureResult(steps: automaticSteps) }
            return ProcedureResult(steps: automaticSteps, advice: [Self.adviceWithoutCommonPassword(in: examination)])
        }

        // Enforcing the password is offered as an option, unless the automatic steps already change the same nodes.
        let enforcingSteps = alignment.steps(enforcing: commonPassword.word)
        let enforcingChangesMore = enforcingSteps.map(\.node) != automaticSteps.map(\.node)
        guard enforcingChangesMore else { return ProcedureResult(steps: automaticSteps) }
        let title = finding.rule.language.localized(
            "set the password of \(commonPassword.holder) on every node (clients without it will be rejected)"
        )
        return ProcedureResult(steps: automaticSteps, options: [RepairOption(title: title, steps: enforcingSteps)])
    }

    /// Copies the requirepass of the master's config file to the config file of its replica.
    func edits(_ finding: Finding) -> [FileStep] {
        guard let masterFile = finding.row["master_file"]?.text else { return [] }
        let masterauthEdits = finding.edit(
            .copySecret(name: "masterauth", from: "requirepass", ofFile: masterFile),
            title: "use the master's password"
        )
        let replicaHasPassword = finding.row["has_password"]?.integer == 1
        if replicaHasPassword { return masterauthEdits }

        // A replica without a password would reject the masterauth of the other servers once it is promoted.
        let requirepassEdits = finding.edit(
            .copySecret(name: "requirepass", from: "requirepass", ofFile: masterFile),
            title: "use the master's password, and comment out any unrestricted 'user default on nopass' line"
        )
        return masterauthEdits + requirepassEdits
    }

    private static func adviceOnLockedNodes(in examination: Examination) -> String {
        let names = examination.deployment.lockedNodes.map(\.name).joined(separator: ", ")
        return "rcdoctor does not have the password of \(names). Supply it with --node-password."
    }

    /// Why no common password can be set, and what the operator can do about it.
    private static func adviceWithoutCommonPassword(in examination: Examination) -> String {
        let servers = examination.deployment.servers
        let protectedServers = servers.filter(examination.requiresPassword).map(\.name)
        let openServers = servers.filter { $0.isOpen(to: "default") }.map(\.name)
        let passwordCount = Set(servers.flatMap { $0.passwordHashes(of: "default") }).count

        if passwordCount == 1, openServers.isEmpty {
            return "rcdoctor does not know the password that the nodes accept. Put it in REDISCLI_AUTH, and run the "
                + "command again without --user."
        }
        if passwordCount > 1 {
            return
                "The nodes have \(passwordCount) different passwords. Put the one to keep in REDISCLI_AUTH, and run "
                + "the command again without --user. Add --node-password HOST:PORT=FILE for each node with a "
                + "different password."
        }
        if protectedServers.isEmpty || openServers.isEmpty {
            return
                "No node has requirepass set, so replicas must authenticate as an ACL user. On each replica, "
                + "set masteruser and masterauth to credentials that its master accepts."
        }
        return
            "A password is required on \(protectedServers.joined(separator: ", ")), but not on "
            + "\(openServers.joined(separator: ", ")). Set one password on every node with rcdoctor password, or "
            + "remove requirepass and masterauth from all nodes."
    }
}
