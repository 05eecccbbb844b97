package import ClusterModel

/// Each address in the files of a server that was not queried, and where that address leads according to the files.
package struct ConfiguredAddressFact: Fact {
    static let filledBy: [CollectorName] = [.configFile]

    /// Address that the server would have.
    package var node: NodeName
    /// The server, as in config_file.
    package var file: PathText
    /// replicaof, monitor, announced, announced_bus, or published for a container port that is published.
    package var purpose: AddressPurpose
    /// The address as host:port.
    package var address: AddressText
    /// File:line that has the address.
    package var source: PathText
    /// The server that the address leads to.
    package var server: NodeName?
    /// 1 if the files should describe a server at that address, but do not.
    package var isDangling: Bool
    /// For a dangling address, the address that was probably meant.
    package var target: AddressText?
}
