package import ClusterModel

/// Other addresses of a node: host names, addresses that other nodes use for it, and its second client port.
package struct AliasFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// The address.
    package var address: AddressText
    /// Address that identifies the node in all other tables.
    package var node: NodeName
}
