import Facts
import Localization

extension AuthenticationFact {
    /// Whether a Sentinel can't get a vote or promote a replica, even over a connection that is already open.
    var preventsFailover: Bool {
        guard let missing else { return failing }
        // A failover can still happen without these permissions (Redis 6.2.6 to 8.8.0, Valkey 9.1.0).
        return !Set(missing.split(separator: " ")).isSubset(of: ["+ping", "+multi", "+publish"])
    }

    /// Which connection would fail and what to correct, as sentences; nil unless the connection is known to fail.
    func refusal(in language: Language) -> String? {
        guard let remedy = remedy(in: language) else { return nil }
        let failure =
            switch purpose {
            case .sentinelServer, .sentinelPeer: language.localized("\(target) would reject the Sentinel \(origin).")
            default: language.localized("As a replica, \(origin) would fail to authenticate to \(target).")
            }
        return language.sentences([failure, remedy])
    }

    private func remedy(in language: Language) -> String? {
        let user = user ?? "default"
        let setting =
            switch purpose {
            case .sentinelServer: "auth-pass"
            case .sentinelPeer: "sentinel-pass"
            default: "masterauth"
            }
        return switch result {
        case .accepted, .unknown: nil
        case .noPassword, .wrongPassword:
            language.localized("Its \(setting) must be a password of the user \"\(user)\" on \(target).")
        case .noPasswordWanted: language.localized("Its \(setting) is set, but \(target) has no password.")
        case .unknownUser, .userOff: language.localized("The user \"\(user)\" must exist and be enabled on \(target).")
        case .noPermission: language.localized("The user \"\(user)\" needs \(missing ?? "") on \(target).")
        }
    }
}
