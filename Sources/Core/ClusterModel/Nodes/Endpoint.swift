/// Where a server listens: a host (name, IPv4 or IPv6 address without brackets) and a port.
package struct Endpoint: Sendable, Hashable {
    package let host: String
    package let port: Int

    /// A placeholder for the invalid host that a node reports after misparsing another node's bus messages.
    package static let misreadHost = "not-an-address.invalid"

    package init(host: String, port: Int) {
        self.host = Self.checked(host)
        self.port = port
    }

    /// The host, or `misreadHost` for 40 hex digits.
    ///
    /// Those are another field of a bus message, which must be neither looked up nor shown.
    package static func checked(_ host: String) -> String {
        host.utf8.count == 40 && NodeID(host) != nil ? misreadHost : host
    }

    /// Reads `127.0.0.1:9001`, `host:9001` or `[::1]:9001`.
    ///
    /// An IPv6 address needs its brackets here, because `::1:9001` is an address of its own. Nil for anything else.
    package init?(_ text: some StringProtocol) {
        guard let (name, number) = Substring(text).utf8.cut(atLast: UInt8(ascii: ":")), let port = Self.port(number)
        else { return nil }
        var host = name
        let isBracketed = name.first == UInt8(ascii: "[") && name.last == UInt8(ascii: "]")
        if isBracketed { host = name.dropFirst().dropLast() }
        guard !host.isEmpty, host.contains(UInt8(ascii: ":")) == isBracketed,
            !host.contains(where: { $0 <= 0x20 || $0 == 0x7F || $0 == UInt8(ascii: "[") || $0 == UInt8(ascii: "]") })
        else { return nil }
        self.init(host: host.text, port: port)
    }

    package var isLoopback: Bool { HostKind(host) == .loopback }

    /// Whether the host is loopback, unspecified or a Unix socket: another host given this address would reach itself.
    package var isOnlyLocal: Bool { HostKind(host) != .network }

    /// Returns an IPv4-mapped address such as `::ffff:10.0.0.1` as IPv4, and any other host unchanged.
    package static func unmapped(_ host: String) -> String { String(host.trimmingPrefix("::ffff:")) }

    /// Whether the host is an IP address and not a name.
    package var hostIsAddress: Bool {
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        return host.utf8.contains(UInt8(ascii: ":")) || host.utf8.allSatisfy { digits ~= $0 || $0 == UInt8(ascii: ".") }
    }

    /// Returns the text if its characters and length are valid for a host name or address, otherwise nil.
    package static func plainHost(_ text: some StringProtocol) -> String? {
        let isPlain = text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-:".contains($0)) }
        return isPlain && (1...253).contains(text.count) && text.first != "-" ? String(text) : nil
    }

    /// Returns the host, or nil if it is invalid or masked (`x.x.x.x`, `<ip>`); equal masks may be different hosts.
    package static func unmaskedHost(_ host: some StringProtocol) -> String? {
        let last = host.split(separator: ".").last?.lowercased() ?? ""
        let isMask = last.allSatisfy { $0 == "x" } || ["ip", "host", "redacted", "hidden"].contains(last)
        return isMask ? nil : plainHost(host)
    }

    /// Resolves an address reported by another host: loopback means that host.
    package func advertised(by speaker: Endpoint) -> Endpoint {
        isOnlyLocal && !speaker.isOnlyLocal ? Endpoint(host: speaker.host, port: port) : self
    }

    /// The ports on which a TCP server can listen.
    package static let validPorts = 1...65535

    /// A port from 1 to 65535 in decimal digits, nil for anything else.
    private static func port(_ text: Bytes) -> Int? {
        guard text.allSatisfy((UInt8(ascii: "0")...UInt8(ascii: "9")).contains), let port: Int = text.integer(),
            validPorts.contains(port)
        else { return nil }
        return port
    }
}

extension Endpoint: CustomStringConvertible {
    /// A Unix socket, which has no port, is shown as its path, and a name with an unknown port alone.
    package var description: String {
        if port == 0, host.utf8.first == UInt8(ascii: "/") || !hostIsAddress { return host }
        return host.utf8.contains(UInt8(ascii: ":")) ? "[\(host)]:\(port)" : "\(host):\(port)"
    }
}

extension Endpoint: Comparable {
    package static func < (left: Endpoint, right: Endpoint) -> Bool {
        (left.host, left.port) < (right.host, right.port)
    }
}

/// An endpoint is encoded as its description.
extension Endpoint: Codable {
    package init(from decoder: any Decoder) throws {
        let text = try String(from: decoder)
        self = Endpoint(text) ?? Endpoint(host: text, port: 0)
    }

    package func encode(to encoder: any Encoder) throws { try description.encode(to: encoder) }
}
