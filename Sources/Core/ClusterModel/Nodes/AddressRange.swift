/// An IPv4 network, such as `10.0.0.0/24`, or one address.
package struct AddressRange: Sendable, Hashable {
    private let address: UInt32
    private let mask: UInt32

    /// The loopback range, and those that RFC 1918, 3927, 5737 and 6598 reserve.
    private static let reserved = [
        "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.0.2.0/24",
        "192.168.0.0/16", "198.51.100.0/24", "203.0.113.0/24",
    ].compactMap { AddressRange($0) }

    /// Whether a host is an IPv4 address on the public internet.
    package static func isPublic(_ host: String) -> Bool {
        number(host[...]) != nil && !reserved.contains { $0.contains(host) }
    }

    package init?(_ text: some StringProtocol) {
        let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        guard let first = parts.first, let address = Self.number(first) else { return nil }
        let length = parts.count > 1 ? Int(parts[1]) : 32
        guard let length, (0...32).contains(length) else { return nil }
        mask = length == 0 ? 0 : ~UInt32(0) << UInt32(32 - length)
        self.address = address & mask
    }

    /// False for a host name and for IPv6.
    package func contains(_ host: some StringProtocol) -> Bool {
        Self.number(host).map { $0 & mask == address } ?? false
    }

    private static func number(_ text: some StringProtocol) -> UInt32? {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false).map { UInt8($0) }
        guard parts.count == 4 else { return nil }
        return parts.reduce(UInt32?(0)) { sum, part in
            guard let sum, let part else { return nil }
            return sum << 8 | UInt32(part)
        }
    }
}
