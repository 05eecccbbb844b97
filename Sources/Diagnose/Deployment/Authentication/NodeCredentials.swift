package import ClusterModel

/// What a node sends to other nodes and accepts from them, either now or after a restart.
///
/// The initial values mean that nothing is known.
package struct NodeCredentials: Sendable {
    package var version: ServerVersion?
    package var access = AccessControl()
    /// masteruser and masterauth.
    var toMasters = SentCredentials()
    /// auth-user and auth-pass of a Sentinel, by the name of the monitored master.
    var toGroups: [String: SentCredentials] = [:]
    /// What a Sentinel sends to other Sentinels.
    var toSentinels = SentCredentials()
    /// The certificate that the node presents on the connections that it opens.
    var certificate = ClientCertificate.unknown
}

/// A password setting, as far as the facts show it.
package enum PasswordValue: Sendable, Hashable {
    case unset
    /// Equal numbers are equal passwords.
    case number(Int)
    /// The password is set, but can't be compared.
    case incomparable
    /// The password may be set or not.
    case unknown

    init(isSet: Bool, number: Int?) {
        self = isSet ? number.map(Self.number) ?? .incomparable : .unset
    }
}

/// The arguments of the AUTH command that a node sends; without a password, it sends no AUTH.
struct SentCredentials: Sendable, Hashable {
    package enum User: Sendable, Hashable {
        /// AUTH has only a password, which is that of the default user.
        case unset
        case named(String)
        case unknown

        init(_ name: String?) { self = name.flatMap { $0.isEmpty ? nil : .named($0) } ?? .unset }
    }

    var user = User.unknown
    var password = PasswordValue.unknown

    /// The user that AUTH would be about; nil if that user is not known.
    var userName: String? {
        switch user {
        case .unset: AccessControl.defaultUser
        case .named(let name): name
        case .unknown: nil
        }
    }
}

/// The certificate of a connection's origin.
enum ClientCertificate: Sendable, Hashable {
    /// The connection does not use TLS.
    case absent
    case commonName(String)
    case unknown
}
