/// The value of `bind`.
package struct BindSetting: Sendable {
    /// The addresses, without the `-` that marks an address as optional since Redis 6.2.
    package let addresses: [String]
    /// The addresses without which the server does not start.
    package let requiredAddresses: [String]

    package init(_ arguments: [some StringProtocol]) {
        addresses = arguments.map { String($0.hasPrefix("-") ? $0.dropFirst() : $0[...]) }.filter { !$0.isEmpty }
        requiredAddresses = arguments.filter { !$0.isEmpty && !$0.hasPrefix("-") }.map { String($0) }
    }

    /// Reads the value as CONFIG GET shows it.
    package init(text: String) { self.init(text.split(separator: " ")) }

    /// Whether the server listens on all IPv4 addresses.
    package var isWildcard: Bool { addresses.isEmpty || addresses.contains { ["*", "0.0.0.0"].contains($0) } }

    /// Whether there is an address, and each one is a loopback address.
    package var isOnlyLoopback: Bool { !addresses.isEmpty && addresses.allSatisfy { HostKind($0) == .loopback } }

    /// Whether the first address is a loopback address; before Redis 7.0, outgoing connections start from it.
    package var startsWithLoopback: Bool { addresses.first.map(HostKind.init) == .loopback }
}
