package import ClusterModel
package import Facts

extension Deployment {
    private static let loginSettings: Set = ["masterauth", "masteruser"]

    /// The result of a login at the time of the scan; nil if an event has changed the credentials.
    package func login(_ purpose: AuthenticationPurpose, from origin: NodeName, to target: NodeName)
        -> AuthenticationFact?
    {
        let sendsNewCredentials = !Self.loginSettings.isDisjoint(
            with: changedEntries[origin, default: []].compactMap(\.settingName)
        )
        guard !sendsNewCredentials, !hasChangedUsers(on: target) else { return nil }
        return authentication.check(purpose, from: origin, to: target)
    }

    /// Whether an event has changed a user, so that the scan no longer shows who may connect.
    package func hasChangedUsers(on node: NodeName) -> Bool { changedEntries[node]?.contains(where: \.isUser) == true }

    /// The logins of replicas and Sentinels that nothing prevents now, and that would fail after a change of a user.
    ///
    /// - Parameter rules: the arguments of ACL SETUSER; nil for ACL DELUSER.
    package func lockouts(changing name: String, on node: NodeName, by rules: [String]?) -> [AuthenticationFact] {
        guard let server = known(node), let old = server.rules(of: name) else { return [] }
        let new = rules.map(old.applying)
        return connections[node, default: []].compactMap { link in
            guard link.target == node, let before = login(link.purpose, from: link.origin, to: node),
                before.user == name, !before.result.isRefusal, !before.failing
            else { return nil }
            var users = server.credentials.access.users
            users[name] = new.flatMap { new in
                var user = users[name]
                user?.isOn = new.isOn
                user?.permissions = new
                guard !old.nopass, !new.nopass, let origin = known(link.origin) else { return user }
                if new.passwordCount == 0 || origin.secret("masterauth").map(new.accepts) == false {
                    user?.passwords = []
                }
                return user
            }
            let after = authentication.changingUsers(of: node, to: users).check(link)
            return after.result.isRefusal ? after : nil
        }
    }

}
