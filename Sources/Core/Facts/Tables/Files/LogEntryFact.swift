package import ClusterModel

/// The latest events of each kind in a log, in order; rules read them in `timeline`.
package struct LogEntryFact: Fact {
    static let filledBy: [CollectorName] = [.serverLog]

    /// Address of the node.
    package var node: NodeName
    /// Path of the log.
    package var file: PathText
    /// Time, RFC 3339 as far as the log allows; the zone is the server's.
    package var at: PublicText
    /// The same in seconds, on the log's own clock.
    package var seconds: Int
    /// How long ago, or how long before the end of a log that was pasted.
    package var ageSeconds: Int?
    /// master, replica or sentinel: the role at that time.
    package var role: Role
    /// See timeline.
    package var kind: PublicText
    /// Address or ID of the other server.
    package var peer: AddressText?
    /// See timeline.
    package var reason: MessageText?
    /// See timeline.
    package var amount: Int?
    /// The message, secrets and key names removed.
    package var text: MessageText
}
