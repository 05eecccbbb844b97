import ClusterModel
import Foundation

/// A URI as redis-cli -u takes it: `redis://user:password@host:port`, with `rediss://` for TLS.
struct ServerURI {
    let endpoint: Endpoint
    let user: String?
    let password: Secret?
    let isTLS: Bool

    init(_ text: String) throws {
        // The text may hold a password, so no message repeats it.
        guard let parts = URLComponents(string: text), let scheme = parts.scheme,
            ["redis", "rediss", "valkey", "valkeys"].contains(scheme), let host = parts.host, !host.isEmpty
        else {
            throw CommandError(
                .usage,
                "invalid URL: expected redis://[user[:password]@]host[:port], or rediss:// for TLS"
            )
        }
        let bare = host.hasPrefix("[") ? String(host.dropFirst().dropLast()) : host
        endpoint = Endpoint(host: bare, port: parts.port ?? Target.defaultPort)
        isTLS = scheme.hasSuffix("s") && scheme != "redis"
        user = parts.user.flatMap { $0.isEmpty ? nil : $0 }
        password = parts.password.map { Secret($0) }
    }

    /// Returns the user name and password to authenticate with.
    ///
    /// As in redis-cli, `redis://word@host` specifies a password. If `other` supplies one, `word` is the user name.
    func credentials(fallbackPassword other: Secret?) -> (user: String?, password: Secret?) {
        if let password { return (user, password) }
        return other == nil ? (nil, user.map { Secret($0) }) : (user, other)
    }
}
