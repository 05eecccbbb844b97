package import ClusterModel
package import Facts
import Samples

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
                guard !new.nopass, let origin = known(link.origin) else { return user }
                if new.passwordCount == 0 || origin.secret("masterauth").map(new.accepts) == false {
                    user?.passwords = []
                }
                return user
            }
            let after = authentication.changingUsers(of: node, to: users).check(link)
            return after.result.isRefusal ? after : nil
        }
    }

    /// One of the two things that a replica or a Sentinel sends with AUTH.
    package enum Credential {
        case user(String)
        case password(Secret)
    }

    /// The login that nothing prevents now, and that no server would accept with this credential.
    ///
    /// The user and the password change in separate steps, and may be meant for a new master. So it is enough that some
    /// server has a user whom the credential fits.
    ///
    /// - Parameter group: the master name for which a Sentinel gets the credential; nil for a replica.
    package func lockout(of origin: NodeName, in group: String?, sending credential: Credential) -> AuthenticationFact?
    {
        let purpose: AuthenticationPurpose = group == nil ? .replication : .sentinelServer
        guard let master = group.map({ sentinel(origin, of: $0)?.master }) ?? copies[origin].master,
            let before = login(purpose, from: origin, to: master), let user = before.user,
            !before.result.isRefusal, !before.failing
        else { return nil }
        let mayAccept = { (server: Server) in
            server.name != origin && !server.isSentinel
                && (hasChangedUsers(on: server.name) || server.mayAccept(credential, for: purpose, usedBy: user))
        }
        return running(master).map(mayAccept) == false && !responders.contains(where: mayAccept) ? before : nil
    }
}

extension Server {
    /// - Parameter user: the user as which the sender has logged in so far.
    fileprivate func mayAccept(
        _ credential: Deployment.Credential,
        for purpose: AuthenticationPurpose,
        usedBy user: String
    )
        -> Bool
    {
        guard hasPasswordHashes, credentials.access.certificateField == nil else { return true }
        let users = details?.users.filter(\.isOn) ?? []
        let isOpen = users.contains { $0.user == AccessControl.defaultUser && $0.nopass }
        // A Sentinel ignores a failed AUTH.
        if isOpen, purpose == .sentinelServer { return true }
        return switch credential {
        case .user(let name): users.contains { $0.user == (name.isEmpty ? AccessControl.defaultUser : name) }
        case .password(let password) where password.isEmpty: isOpen
        case .password(let password): users.contains { $0.nopass ? $0.user == user : $0.accepts(password) }
        }
    }
}
