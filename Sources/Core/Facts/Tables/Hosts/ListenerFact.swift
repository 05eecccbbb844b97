package import ClusterModel

/// A TCP port on which something listens on an examined host.
package struct ListenerFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [
        \.host: "machine",
        \.executable: "program",
    ]

    /// Name of the host.
    package var host: AddressText
    /// Address that it is bound to; 0.0.0.0 or :: for all.
    package var address: AddressText
    /// Port.
    package var port: Int
    /// Process ID; NULL if not visible.
    package var pid: Int?
    /// Name of the process.
    package var executable: PathText?
    /// Address of the node whose process it is; NULL for other processes.
    package var node: NodeName?
    /// Longest queue of connections that are not accepted yet.
    package var backlog: Int?
    /// Connections in that queue now.
    package var waiting: Int?
}
