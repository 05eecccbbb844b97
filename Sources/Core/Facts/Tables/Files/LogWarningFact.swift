package import ClusterModel

/// Lines of a log that are not known to be harmless: one row for all that differ only in numbers, IDs and quoted text.
package struct LogWarningFact: Fact {
    static let filledBy: [CollectorName] = [.serverLog]

    /// Address of the node.
    package var node: NodeName
    /// Path of the log.
    package var file: PathText
    /// See log_event; other if the wording is not known.
    package var kind: PublicText
    /// What the server failed at, such as sync or start; NULL if the wording is not known.
    package var topic: PublicText?
    /// The message with # for each number and ID.
    package var form: MessageText
    /// Occurrences.
    package var count: Int
    /// Time first seen, RFC 3339 as far as the log allows; the zone is the server's.
    package var firstAt: PublicText?
    /// Time last seen.
    package var lastAt: PublicText?
    /// How long ago the last was, or how long before the end of a log that was pasted.
    package var ageSeconds: Int?
    /// 1 if a later line shows that it was resolved, or if it occurred long before the end of the log.
    package var isOver: Bool
    /// The last one, truncated to 200 characters, secrets and key names removed.
    package var text: MessageText
}
