package import ClusterModel
import Deployment
package import Examination
import Gate
import RuleFormat

/// What `rcdoctor password` was asked to do; the passwords themselves are only in the vault.
package struct PasswordRequest: Sendable, Hashable, Codable {
    package var user: String
    package var newPasswordFile: String
    package var oldPasswordFile: String?
    /// Whether the old password is removed, instead of the new one being added.
    package var retires: Bool
    /// The run IDs of the processes whose password did not come from a file that they can save.
    ///
    /// Servers overwrite their command line, so after CONFIG REWRITE only the journal shows this.
    package var unsavedRuns: [String] = []

    package init(user: String, newPasswordFile: String, oldPasswordFile: String?, retires: Bool) {
        self.user = user
        self.newPasswordFile = newPasswordFile
        self.oldPasswordFile = oldPasswordFile
        self.retires = retires
    }

    var newWord: CommandWord {
        .secret(node: SecretVault.key(forUser: user), name: SecretVault.newPassword, shown: "new password")
    }
    var oldWord: CommandWord {
        .secret(node: SecretVault.key(forUser: user), name: SecretVault.oldPassword, shown: "old password")
    }

    /// The options that name the password files, not quoted.
    package var fileArguments: [String] {
        ["--new-password-file", newPasswordFile] + (oldPasswordFile.map { ["--old-password-file", $0] } ?? [])
    }

    /// All options of the request, not quoted.
    package var arguments: [String] {
        fileArguments + (user == "default" ? [] : ["--for", user]) + (retires ? ["--retire"] : [])
    }

    /// The `--old-password-file` that a resumed run needs too, or it could identify another password as the old one.
    package var oldFileNeededToResume: String? { retires ? oldPasswordFile : nil }

    /// The old password: from its file, or else the one requirepass that is still valid.
    package func oldPassword(in examination: Examination) -> Secret? {
        (try? PasswordPlanner(self, in: examination))?.knownOldWord.flatMap { examination.vault[$0] }
    }

    /// Whether an undo of these steps will need an `--old-password-file` that this request lacks.
    package func needsOldFile(toUndo steps: [RepairStep], in examination: Examination) -> Bool {
        oldPasswordFile == nil && steps.contains { $0.undo?.action.argv.needsOldPasswordFile == true }
            && (retires || oldPassword(in: examination) == nil)
    }

    /// The number of passwords that the user has besides the new one; nil if a member can't be examined.
    package func otherPasswordCount(in examination: Examination) -> Int? {
        (try? PasswordPlanner(self, in: examination))?.otherHashes.count
    }

    /// Throws unless the new password is the one that earlier steps have set.
    ///
    /// A journal holds no hash, but servers list the passwords of a user in the order in which they were added.
    ///
    /// - Parameter steps: the steps that have run, and were not undone.
    package func requireSamePassword(asIn steps: [RepairStep], in examination: Examination) throws(PlanningError) {
        if hasSamePassword(asIn: steps, in: examination) { return }
        throw PlanningError(PasswordObstacle.differentPassword(file: newPasswordFile))
    }

    private func hasSamePassword(asIn steps: [RepairStep], in examination: Examination) -> Bool {
        let password = examination.vault[newWord] ?? Secret("")
        let additions = steps.filter { $0.action == .setUser(user, rules: [newWord.marked(">")]) && $0.risk == .safe }
        let users = additions.compactMap { examination.deployment.running($0.node)?.rules(of: user) }
        // A server that restarted before it saved the password has fewer passwords, and lists an older one last.
        if let most = users.map(\.passwordCount).max() {
            return users.contains { $0.passwordCount == most && $0.newestHash == ACLRules.hash(of: password) }
        }
        let matches = steps.compactMap { step -> Bool? in
            guard let server = examination.deployment.running(step.node) else { return nil }
            return switch step.action {
            case .set(let name, newWord): examination.vault[step.node, name] == password
            case .setUser: server.hasPassword(password, for: user)
            default: nil
            }
        }
        return matches.isEmpty || matches.contains(true)
    }

    /// Throws if the undo of these steps would lock out a client, a replica or a Sentinel.
    func requireSafeUndo(of steps: [RepairStep], in examination: Examination) throws(PlanningError) {
        try PlanningError.requireNone(of: try PasswordPlanner(self, in: examination).obstacles(toUndoing: steps))
    }
}
