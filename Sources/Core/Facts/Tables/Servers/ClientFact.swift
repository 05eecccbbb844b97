package import ClusterModel

/// A connection to a node, as CLIENT LIST shows it.
package struct ClientFact: Fact {
    static let filledBy: [CollectorName] = [.clientList]
    static let columnNames: ColumnNames = [
        \.libraryNumber: "library_num",
        \.protocolVersion: "protocol",
    ]

    /// Address of the node.
    package var node: NodeName
    /// Number of the connection, unique per node and run; NULL before 2.8.12.
    package var clientID: Int?
    /// Host that it comes from.
    package var host: AddressText
    /// Port that it comes from.
    package var port: Int?
    /// Name that the client gave itself; only with --include-user-data.
    package var name: UserText?
    /// First digits of its ID, for a connection of a Sentinel; each has two, for commands and for messages.
    package var sentinel: String?
    /// ACL user (6.0+).
    package var user: UserNameText?
    /// normal, replica, master, pubsub, monitor or migration; by its flags.
    package var kind: PublicText
    /// The flags as the server writes them.
    package var flags: PublicText
    /// Age of the connection.
    package var ageSeconds: Int?
    /// How long it has been idle.
    package var idleSeconds: Int?
    /// Name of its last command.
    package var command: PublicText?
    /// Database that it has selected.
    package var database: Int?
    /// Channels, patterns and shard channels that it subscribes to.
    package var subscriptions: Int?
    /// Unparsed bytes in its query buffer.
    package var queryBytes: Int?
    /// Bytes in its output buffer (omem), which in Redis 8.6.2 and Valkey 9.0.3 excludes large values.
    package var outputBytes: Int?
    /// Total memory used by the connection (tot-mem, 6.2+).
    package var memoryBytes: Int?
    /// Client library and version, if reported (7.2+).
    package var library: PublicText?
    /// Version of the library as a sortable number: 9.7.3 is 90703.
    package var libraryNumber: Int?
    /// RESP version: 2 or 3 (7.0+).
    package var protocolVersion: Int?
    /// 1 for a connection of rcdoctor.
    package var own: Bool?
}
