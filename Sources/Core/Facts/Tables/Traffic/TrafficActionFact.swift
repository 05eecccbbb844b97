/// An administrative command sent to a server: roles, settings, members, slots, users, pause, shutdown.
package struct TrafficActionFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let indexes = [["client", "node"]]
    static let columnNames: ColumnNames = [\.isSentinel: "by_sentinel"]

    /// Host that it came from.
    package var client: AddressText
    /// Address of the node.
    package var node: AddressText
    /// Command, with its subcommand.
    package var command: PublicText
    /// Setting that CONFIG SET changes, or the command's option, in lower case: force, hard, write, node, no one.
    package var name: PublicText?
    /// New value of the setting, unless it is a secret; milliseconds of a pause, a slot.
    package var value: ValueText?
    /// Address that it names.
    package var target: AddressText?
    /// Node ID that it names.
    package var subjectID: AddressText?
    /// ACL user that it changes.
    package var user: UserNameText?
    /// 1 if a Sentinel sent it.
    package var isSentinel: Bool
    /// Error code of the reply; NULL if it was executed, or if that was not seen.
    package var refusal: PublicText?
    /// Time, RFC 3339 in UTC.
    package var at: PublicText
    /// Frame number, as in Wireshark.
    package var frame: Int
    /// The connection.
    package var stream: Int
    /// Seconds from the start of the capture.
    package var seconds: Double
    /// Key reads on the node before it; only for commands that can empty a node.
    package var readsBefore: Int?
    /// How many of them missed.
    package var missesBefore: Int?
    /// Key reads after it.
    package var readsAfter: Int?
    /// Misses after it.
    package var missesAfter: Int?
}
