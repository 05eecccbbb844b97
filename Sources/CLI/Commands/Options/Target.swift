import ClusterModel
import Foundation
import Localization
import Platform

/// A server argument: `localhost`, `db1:7000`, `db1:7000-7005`, `:7000`, `[::1]`, a URI, or the path of a socket.
struct Target {
    static let defaultPort = 6379
    /// The server if none is named, which valkey-cli takes from the environment.
    static var defaultServer: Endpoint {
        let variables = Environment.variables.filter { !$0.value.isEmpty }
        let port = variables["VALKEYCLI_PORT"].flatMap { UInt16($0) }.map(Int.init)
        return Endpoint(host: variables["VALKEYCLI_HOST"] ?? "127.0.0.1", port: port ?? defaultPort)
    }
    /// A longer range of ports is a port scan, not a cluster.
    private static let maxPorts = 1000

    let endpoint: Endpoint
    /// Credentials and TLS, if the target is a URI.
    let uri: ServerURI?
    /// Whether the port was omitted.
    private let isBareHost: Bool

    /// Parses targets, expanding port ranges and reading `db1 7000` as one address; throws for an invalid one.
    static func parse(_ texts: [String]) throws -> [Target] {
        var targets: [Target] = []
        for text in try texts.flatMap(expanded) {
            if let last = targets.last, last.isBareHost, let port = Endpoint("\(last.endpoint.host.bracketed):\(text)")
            {
                targets[targets.count - 1] = Target(port)
            } else {
                targets.append(try Target(text))
            }
        }
        return targets
    }

    /// Parses the comma-separated nodes of an option; nil unless each has a port.
    static func endpoints(inList list: Substring) -> [Endpoint]? {
        let texts = list.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
        guard let targets = try? texts.flatMap(expanded).map({ try Target($0) }),
            targets.allSatisfy({ !$0.isBareHost && $0.uri == nil })
        else { return nil }
        return targets.map(\.endpoint)
    }

    /// One address for each port of `HOST:FIRST-LAST`; any other text as it is.
    static func expanded(_ text: String) throws -> [String] {
        guard text.contains("-"), !text.contains("/"),
            let match = text.wholeMatch(of: /(.*:)?([0-9]{1,5})-([0-9]{1,5})/),
            let first = Int(match.2), let last = Int(match.3)
        else { return [text] }
        guard first <= last, last - first < maxPorts else {
            throw CommandError(
                .usage,
                localized:
                    """
                    '\(text)' is not a valid port range. Put the lower port first, and include at most \
                    \(maxPorts) ports.
                    """
            )
        }
        return (first...last).map { "\(match.1 ?? ":")\($0)" }
    }

    private init(_ endpoint: Endpoint, uri: ServerURI? = nil, isBareHost: Bool = false) {
        self.endpoint = endpoint
        self.uri = uri
        self.isBareHost = isBareHost
    }

    init(_ text: String) throws {
        if text.contains("://") {
            let uri = try ServerURI(text)
            self.init(uri.endpoint, uri: uri)
        } else if text.hasPrefix("/") {
            guard access(text, F_OK) == 0 else {
                throw CommandError(
                    .unreachable,
                    localized:
                        """
                        \(text) does not exist. Specify a server, socket, directory, config file or snapshot.
                        """
                )
            }
            self.init(Routes.socket(text))
        } else if let endpoint = Endpoint(text) ?? Self.local(text) {
            self.init(endpoint)
        } else if !text.contains("/"), let endpoint = Endpoint("\(text.bracketed):\(Self.defaultPort)") {
            self.init(endpoint, isBareHost: true)
        } else {
            throw CommandError(
                .usage,
                localized:
                    """
                    '\(text)' is not an address. Use HOST, HOST:PORT, [::1]:9001 or redis://HOST:PORT, with a port \
                    from 1 to 65535.
                    """
            )
        }
    }

    /// `:7000` and `7000`: a port of this host.
    private static func local(_ text: String) -> Endpoint? {
        let port = text.hasPrefix(":") ? text.dropFirst() : text[...]
        return Endpoint("127.0.0.1:\(port)")
    }
}

extension String {
    /// The host in brackets if it is an IPv6 address, so that a port can be appended.
    fileprivate var bracketed: String { count { $0 == ":" } > 1 && !hasPrefix("[") ? "[\(self)]" : self }
}
