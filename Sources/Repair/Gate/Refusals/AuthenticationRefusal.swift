package import ClusterModel
import Facts
package import Localization

/// A connection between two nodes that would fail to authenticate.
package struct AuthenticationRefusal: Refusal, Equatable {
    enum Cause: Equatable {
        case wrongPassword(user: String)
        case unexpectedPassword
        case unavailableUser(String)
        case missingPermissions(user: String, rules: String)
    }

    let purpose: AuthenticationPurpose
    package let origin: NodeName
    let target: NodeName
    let cause: Cause

    package func text(in language: Language) -> String {
        let failure =
            switch purpose {
            case .sentinelServer, .sentinelPeer:
                language.localized("\(target) would reject the Sentinel \(origin) when that Sentinel authenticates.")
            default: language.localized("As a replica, \(origin) would fail to authenticate to \(target).")
            }
        return language.sentences([failure, remedy(in: language)])
    }

    private func remedy(in language: Language) -> String {
        let setting =
            switch purpose {
            case .sentinelServer: "auth-pass"
            case .sentinelPeer: "sentinel-pass"
            default: "masterauth"
            }
        return switch cause {
        case .wrongPassword(let user):
            language.localized("The \(setting) setting must be a password of the user \"\(user)\" on \(target).")
        case .unexpectedPassword:
            language.localized("The \(setting) setting must be empty, because \(target) has no password.")
        case .unavailableUser(let user):
            language.localized("The user \"\(user)\" must exist and be enabled on \(target).")
        case .missingPermissions(let user, let rules):
            language.localized("The user \"\(user)\" needs \(rules) on \(target).")
        }
    }
}
