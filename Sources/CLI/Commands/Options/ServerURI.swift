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
        // As in redis-cli, the password may have characters that would end this part of a URL, such as a slash.
        let match = text.wholeMatch(of: /(?s)([a-zA-Z]+):\/\/(?:(.*)@)?([^@]*)/)
        guard let match, case let scheme = match.1.lowercased(),
            ["redis", "rediss", "valkey", "valkeys"].contains(scheme),
            let parts = URLComponents(string: "redis://\(match.3)"), (1...65535).contains(parts.port ?? 1)
        else {
            throw CommandError(
                .usage,
                "invalid URL: expected redis://[user[:password]@]host[:port], or rediss:// for TLS"
            )
        }
        let host = parts.host.flatMap { $0.isEmpty ? nil : $0 } ?? Target.defaultServer.host
        let bare = host.hasPrefix("[") ? String(host.dropFirst().dropLast()) : host
        endpoint = Endpoint(host: bare, port: parts.port ?? Target.defaultServer.port)
        isTLS = scheme.hasSuffix("s") && scheme != "redis"
        let credentials = (match.2 ?? "").split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
            .map { $0.removingPercentEncoding ?? String($0) }
        user = credentials[0].isEmpty ? nil : credentials[0]
        password = credentials.dropFirst().first.map { Secret($0) }
    }

    /// Returns the user name and password to authenticate with.
    ///
    /// As in redis-cli, `redis://word@host` specifies a password. If `other` supplies one, `word` is the user name.
    func credentials(fallbackPassword other: Secret?) -> (user: String?, password: Secret?) {
        if let password { return password.isEmpty ? (user, other) : (user, password) }
        return other == nil ? (nil, user.map { Secret($0) }) : (user, other)
    }
}
