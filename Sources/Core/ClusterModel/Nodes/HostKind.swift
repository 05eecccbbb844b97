import Glibc

/// What a host name or address refers to, judged by its text alone.
package enum HostKind: Sendable {
    /// `localhost`, `::1`, or an address in 127.0.0.0/8, also in its IPv4-mapped form.
    case loopback
    /// No particular address: empty, `0.0.0.0`, `::`, or the wildcards `*` and `::*` of `bind`.
    case unspecified
    /// The path of a Unix socket.
    case unixSocket
    /// Any other address or name, including a name such as `127.example.com`.
    case network

    /// `localhost` and the two addresses that it resolves to; 127.0.0.2 is a different loopback address.
    package static let localhostSpellings = ["127.0.0.1", "::1", "localhost"]

    /// Classifies a host that has no port and no brackets.
    package init(_ host: String) {
        if host.hasPrefix("/") {
            self = .unixSocket
        } else if ["", "0.0.0.0", "::", "*", "::*"].contains(host) {
            self = .unspecified
        } else if host.lowercased() == "localhost" || Self.isLoopbackAddress(host) {
            self = .loopback
        } else {
            self = .network
        }
    }

    private static func isLoopbackAddress(_ host: String) -> Bool {
        // A capture appends the number of an overlay network, as in `127.0.0.1%200`, and a scan of files that of
        // a deployment, as in `127.0.0.1#2`.
        let address = String(host.prefix { $0 != "%" && $0 != "#" })
        guard host.dropFirst(address.count + 1).allSatisfy(\.isNumber) else { return false }
        guard address.contains(":") else {
            // Like the resolver, inet_aton accepts short forms such as 127.1. It ignores any text after a space.
            var ipv4 = in_addr()
            return address.hasPrefix("127.") && !address.contains(where: \.isWhitespace)
                && inet_aton(address, &ipv4) == 1
        }
        var bytes = [UInt8](repeating: 0, count: 16)
        guard inet_pton(AF_INET6, address, &bytes) == 1 else { return false }
        return bytes == ipv6Loopback || bytes.starts(with: mappedLoopbackPrefix)
    }

    private static let ipv6Loopback = [UInt8](repeating: 0, count: 15) + [1]
    private static let mappedLoopbackPrefix = [UInt8](repeating: 0, count: 10) + [0xFF, 0xFF, 127]
}
