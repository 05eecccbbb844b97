package import ClusterModel
package import Foundation
package import ServerConnection

/// The credentials that the operator supplied, which take precedence over a container's.
package struct GivenCredentials: Sendable {
    /// With a named user, no other password is tried.
    let hasUser: Bool
    let password: @Sendable (ServerContainer) -> Secret?
    let tls: TLSOptions?

    package init(hasUser: Bool, tls: TLSOptions?, password: @escaping @Sendable (ServerContainer) -> Secret?) {
        self.hasUser = hasUser
        self.tls = tls
        self.password = password
    }
}

/// The password that a Secret holds now; a server that has started earlier may have another.
package struct StoredPassword: Sendable {
    package struct Place: Sendable {
        package let secret: String
        package let key: String
        /// When the data of the Secret was last written.
        package let changed: Date?
    }

    package let value: Secret
    package let place: Place
}

/// The credentials for the server of one container, held in memory only.
package struct ContainerCredentials: Sendable {
    /// A missing requirement for authentication.
    package struct Obstacle: Sendable, Hashable {
        /// Sentences that say what is missing and where it probably is.
        package let explanation: String
        /// The options with which the operator can supply it.
        package let options: [String]
    }

    /// Nil for plain text.
    package internal(set) var tls: TLSContext?
    /// The password that the server has accepted; the likeliest one if it has accepted none.
    package internal(set) var password: Secret?
    package internal(set) var stored: StoredPassword?
    /// The TLS options for a redis-cli that runs in the container.
    package internal(set) var clientOptions: [String] = []
    /// The source of the password; nil if the operator supplied the password or the server rejects it.
    package internal(set) var passwordOrigin: String?
    package internal(set) var certificateOrigin: String?
    package internal(set) var obstacles: [Obstacle] = []
    /// Whether the server has rejected every password that was tried.
    package internal(set) var isRefused = false
    /// Whether the server rejected any password.
    package internal(set) var hasFailedAttempts = false
}
