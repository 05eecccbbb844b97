package import ClusterModel
import Deployment
package import Examination
import Nodes
package import RepairPlanning

/// Keeps rcdoctor able to authenticate while a plan changes passwords.
extension ClusterAccess {
    private var ownUser: String { username ?? "default" }

    /// Provides the passwords for a change; rcdoctor authenticates with them only if they belong to its own user.
    package mutating func addPasswords(new: Secret, old: Secret?, of user: String) {
        newPasswords[user] = new
        if let old { addOldPassword(old, of: user) }
        guard user == ownUser else { return }
        // An earlier run may have changed the password on some of the servers.
        password = password ?? new
        fallbackPasswords.insert(new)
    }

    /// Provides the password that a change retires, or that its undo restores.
    package mutating func addOldPassword(_ old: Secret, of user: String) {
        oldPasswords[user] = old
        if user == ownUser { fallbackPasswords.insert(old) }
    }

    /// Remembers the passwords that rcdoctor itself may need once the plan has changed them.
    package mutating func learnPasswords(from examination: Examination, for plan: RepairPlan) {
        let user = ownUser
        let new = newPasswords[user]
        // A repair may give a node the password of another.
        let known = examination.vault.passwords(for: "requirepass").union([new].compactMap(\.self))
        fallbackPasswords.formUnion(
            known.filter { password in examination.deployment.servers.contains { $0.hasPassword(password, for: user) } }
        )
        guard let new, case .password = plan.maintenance else { return }
        for server in examination.deployment.servers where server.isOpen(to: user) || server.hasPassword(new, for: user)
        {
            nodePasswords[server.endpoint] = new
            nodePasswords[server.requestedEndpoint] = new
        }
    }
}
