package import ClusterModel

/// An entry of SLOWLOG or COMMANDLOG: a command that was slow or large.
package struct SlowEntryFact: Fact {
    static let filledBy: [CollectorName] = [.slowlog]
    static let columnNames: ColumnNames = [\.durationMicroseconds: "duration_us"]

    /// Address of the node.
    package var node: NodeName
    /// slow, large-request or large-reply.
    package var kind: PublicText
    /// Number of the entry.
    package var entryID: Int?
    /// How long ago, by the node's clock.
    package var ageSeconds: Int?
    /// Time that the command took in the server, microseconds; for slow entries.
    package var durationMicroseconds: Int?
    /// Size of a large request or reply, excluding possible earlier replies in its transaction; NULL if those are
    /// unknown.
    package var bytes: Int?
    /// Name of the command, lower case, with the subcommand where it has one; never an argument.
    package var command: PublicText
    /// Number of arguments, including the command name.
    package var arguments: Int
    /// Host of the client (4.0+); NULL for a command that the node replicated from its master.
    package var clientHost: AddressText?
}
