import Facts

extension AuthenticationFact {
    /// Why the connection would fail; nil unless it is known to fail.
    package var refusal: AuthenticationRefusal? {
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
