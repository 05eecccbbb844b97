package import ClusterModel

/// The client with the most connections to a server at its limit, according to the kernel, because CLIENT LIST is
/// unavailable.
package struct ConnectionHolderFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [
        \.clientHost: "client_host",
        \.executable: "program",
    ]

    /// Address of the node.
    package var node: NodeName
    /// Host from which most connections come.
    package var clientHost: AddressText
    /// Name of the process that holds them; NULL if it runs on another host or is not visible.
    package var executable: PathText?
    /// How many connections it holds.
    package var connections: Int
    /// Total connections.
    package var total: Int
}
