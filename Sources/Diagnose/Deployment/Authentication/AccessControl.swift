package import ClusterModel
import Facts

/// The users of a server, and how the server decides about a new connection.
///
/// Sources: `authCommand` and `ACLCheckUserCredentials` in `acl.c`, and `authRequired` in `networking.c`.
package struct AccessControl: Sendable, Hashable {
    package struct User: Sendable, Hashable {
        package var isOn = true
        /// The accepted passwords; only `unset` for a user with `nopass`.
        package var passwords: Set<PasswordValue>
        /// The rules for commands, keys and channels; nil if they are not known.
        package var permissions: ACLRules?
        /// The databases that the user may select (Valkey 9.1); nil for all.
        package var databases: Set<Int>?
        package var hasSelectors = false
        /// For a user with selectors, a number that is equal for users with equal rules.
        var rulesNumber: Int?
        /// The channel patterns as written; `permissions` only says whether all channels are allowed.
        var channels: Set<Substring> = []

        var acceptsAnyPassword: Bool { passwords == [.unset] }

        /// The default user of a server that has no ACL rules for that user.
        static func unrestricted(requirepass: PasswordValue) -> User {
            User(passwords: [requirepass], permissions: ACLRules(user: defaultUser, rules: ["+@all", "~*", "&*"]))
        }
    }

    /// The field of a client's certificate that `tls-auth-clients-user` takes as the name of its user.
    enum CertificateField: Sendable {
        case commonName, other
    }

    /// The outcome of a step of a new connection.
    struct Answer: Hashable {
        var result: AuthenticationResult
        var user: String?
        var missing: [String] = []
    }

    package static let defaultUser = "default"

    package var users: [String: User] = [:]
    /// Whether a user that is not listed is known not to exist.
    package var hasAllUsers = false
    var certificateField: CertificateField?
    var usesDualChannel = false

    /// The user of a connection that has sent no AUTH.
    ///
    /// With `tls-auth-clients-user`, a certificate that names an enabled user authenticates the connection as that user
    /// (Redis 8.6, Valkey 9).
    func admit(_ certificate: ClientCertificate) -> Answer {
        if let certificateField, certificate != .absent {
            guard certificateField == .commonName, case .commonName(let name) = certificate, hasAllUsers else {
                return Answer(result: .unknown)
            }
            if users[name]?.isOn == true { return Answer(result: .accepted, user: name) }
        }
        let name = Self.defaultUser
        guard let user = users[name], user.passwords != [.unknown] else { return Answer(result: .unknown, user: name) }
        guard user.isOn else { return Answer(result: .userOff, user: name) }
        return Answer(result: user.acceptsAnyPassword ? .accepted : .noPassword, user: name)
    }

    /// The reply to AUTH, which is the same error for a wrong password, an unknown user and a disabled user.
    func authenticate(_ sent: SentCredentials) -> Answer {
        guard let name = sent.userName else { return Answer(result: .unknown) }
        guard let user = users[name] else { return Answer(result: hasAllUsers ? .unknownUser : .unknown, user: name) }
        guard user.isOn else { return Answer(result: .userOff, user: name) }
        if user.acceptsAnyPassword {
            // Only the form of AUTH with a user name succeeds for a user with nopass.
            return Answer(result: sent.user == .unset ? .noPasswordWanted : .accepted, user: name)
        }
        guard case .number = sent.password else {
            return Answer(result: user.passwords.isEmpty ? .wrongPassword : .unknown, user: name)
        }
        if user.passwords.contains(sent.password) { return Answer(result: .accepted, user: name) }
        let isCertain = user.passwords.isDisjoint(with: [.incomparable, .unknown])
        return Answer(result: isCertain ? .wrongPassword : .unknown, user: name)
    }

    /// Adds the check of permissions to the outcome of authentication.
    ///
    /// A user that lacks a permission fails with any password, so the password need not be known.
    func authorize(_ authentication: Answer, for required: RequiredPermissions) -> Answer {
        guard !authentication.result.isRefusal, let name = authentication.user else { return authentication }
        guard let user = users[name], let permissions = user.permissions else {
            return Answer(result: .unknown, user: name)
        }
        let missing = required.missing(from: permissions)
        if missing.isEmpty { return authentication }
        // A selector may grant what the other rules don't.
        if user.hasSelectors { return Answer(result: .unknown, user: name) }
        return Answer(result: .noPermission, user: name, missing: missing)
    }

    /// Adds the check of database permissions to an earlier outcome.
    func authorize(_ answer: Answer, forDatabases needed: Set<Int>) -> Answer {
        guard !answer.result.isRefusal || answer.result == .noPermission, let user = answer.user.flatMap({ users[$0] }),
            user.databases?.isSuperset(of: needed) == false
        else { return answer }
        if user.hasSelectors { return Answer(result: .unknown, user: answer.user) }
        return Answer(result: .noPermission, user: answer.user, missing: answer.missing + ["alldbs"])
    }

    /// Whether both servers are known to decide alike about a connection of this user, or of any user if nil.
    func treats(_ name: String?, like other: AccessControl) -> Bool {
        guard let name, let user = users[name] else { return hasAllUsers && self == other }
        // A connection whose AUTH fails continues as the default user, or as the user of its certificate.
        return user == other.users[name] && user.passwords.isDisjoint(with: [.incomparable, .unknown])
            && admit(.unknown).result.isRefusal
    }
}
