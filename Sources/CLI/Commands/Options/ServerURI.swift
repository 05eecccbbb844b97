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
        else { throw Failure(.usage, "write redis://[user[:password]@]host[:port], or rediss:// for TLS") }
        let bare = host.hasPrefix("[") ? String(host.dropFirst().dropLast()) : host
        endpoint = Endpoint(host: bare, port: parts.port ?? Target.defaultPort)
        isTLS = scheme.hasSuffix("s") && scheme != "redis"
        user = parts.user.flatMap { $0.isEmpty ? nil : $0 }
        password = parts.password.map { Secret($0) }
    }

    /// Whom to log in as.
    ///
    /// `redis://word@host` holds a password without a user name, as in redis-cli, unless there is a password from elsewhere.
    func credentials(_ other: Secret?) -> (user: String?, password: Secret?) {
        if let password { return (user, password) }
        return other == nil ? (nil, user.map { Secret($0) }) : (user, other)
    }
}
