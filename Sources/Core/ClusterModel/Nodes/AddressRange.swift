/// An IPv4 network, such as `10.0.0.0/24`, or one address.
package struct AddressRange: Sendable, Hashable {
    private let address: UInt32
    private let mask: UInt32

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
