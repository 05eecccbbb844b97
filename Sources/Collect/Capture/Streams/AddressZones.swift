/// Keeps equal addresses of different virtual networks apart: all but the first get their VNI as a zone.
///
/// A VNI may also name the sender or a route, as in Cilium and EVPN, so it needs evidence to count as a network.
struct AddressZones {
    private static let limit = 65_536

    /// The first VNI seen for each address, and whether the address has sent packets with that VNI.
    private var owners: [IPAddress: (network: UInt32, hasSent: Bool)] = [:]
    private var networks: Set<UInt32> = []
    /// False once a connection has used two VNIs.
    private var areNetworks = true

    /// Records that one connection was seen with both VNIs.
    mutating func join(_ network: UInt32, with other: UInt32) {
        if network != 0, other != 0, network != other { areNetworks = false }
    }

    /// Both directions of a connection use this VNI.
    mutating func confirm(_ network: UInt32) {
        if network != 0, networks.count < Self.limit { networks.insert(network) }
    }

    mutating func address(_ address: IPAddress, in network: UInt32, isSender: Bool) -> IPAddress {
        guard network != 0, areNetworks else { return address }
        guard let owner = owners[address], owner.network != network else {
            let hasSent = isSender || owners[address]?.hasSent == true
            if owners.count < Self.limit { owners[address] = (network, hasSent) }
            return address
        }
        if isSender, owner.hasSent { confirm(owner.network) }
        return IPAddress(high: address.high, low: address.low, zone: networks.contains(owner.network) ? network : 0)
    }
}
