import Facts

extension AuthenticationFact {
    /// Whether a Sentinel can't get a vote or promote a replica, even over a connection that is already open.
    var preventsFailover: Bool {
        guard let missing else { return failing }
        // A failover can still happen without these permissions (Redis 6.2.6 to 8.8.0, Valkey 9.1.0).
        return !Set(missing.split(separator: " ")).isSubset(of: ["+ping", "+multi", "+publish"])
    }

    /// Why the connection would fail; nil unless it is known to fail.
    var refusal: AuthenticationRefusal? {
        let user = user ?? "default"
        let cause: AuthenticationRefusal.Cause? =
            switch result {
            case .accepted, .unknown: nil
            case .noPassword, .wrongPassword: .wrongPassword(user: user)
            case .noPasswordWanted: .unexpectedPassword
            case .unknownUser, .userOff: .unavailableUser(user)
            case .noPermission: .missingPermissions(user: user, rules: missing ?? "")
            }
        return cause.map { AuthenticationRefusal(purpose: purpose, origin: origin, target: target, cause: $0) }
    }
}
