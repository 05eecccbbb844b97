/// A rule of a host's firewall that drops or rejects packets; one row for each range of ports that it matches.
package struct FirewallRuleFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [\.host: "machine"]

    /// Name of the host.
    package var host: AddressText
    /// Chain that contains it.
    package var chain: MessageText
    /// in, out or forward; NULL for a chain that others jump to.
    package var direction: PublicText?
    /// The rule, or the policy of the chain, as printed by nft or iptables.
    package var text: MessageText
    /// First port of the range; NULL for all ports.
    package var firstPort: Int?
    /// Last port of the range.
    package var lastPort: Int?
    /// Remote addresses or networks that it matches, separated by spaces; NULL for all.
    package var peers: MessageText?
    /// For a policy: ports that rules of the chain let through, such as 22,7000-7005.
    package var exceptPorts: PublicText?
    /// Packets that it has matched; NULL if not counted.
    package var packets: Int?
    /// Family and name of its nftables table, such as inet filter; NULL for iptables.
    package var nftTable: MessageText?
}
