import ClusterModel

/// The addresses of a `bind` line, by what they say about the server's host.
struct BoundAddresses: Sendable {
    let setting: BindSetting
    /// The first address that other hosts can reach.
    let network: String?
    let ipv4Loopback: String?

    init(_ arguments: [String]) {
        setting = BindSetting(arguments)
        network = setting.addresses.first { HostKind($0) == .network }
        ipv4Loopback = setting.addresses.first { HostKind($0) == .loopback && AddressRange($0) != nil }
    }
}
