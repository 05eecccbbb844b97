package import ClusterModel

/// A kind of line in a node's log: one row for all occurrences.
package struct LogEventFact: Fact {
    static let filledBy: [CollectorName] = [.serverLog]

    /// Address of the node.
    package var node: NodeName?
    /// Path of the log.
    package var file: PathText
    /// Event type: \(LogEventKind.glossary).
    package var kind: PublicText
    /// debug, verbose, notice or warning.
    package var level: PublicText?
    /// Occurrences.
    package var count: Int
    /// Time first seen, RFC 3339 as far as the log allows; the zone is the server's.
    package var firstAt: PublicText?
    /// Time last seen.
    package var lastAt: PublicText?
    /// How long ago the last was, if the log gives the year.
    package var ageSeconds: Int?
    /// How many in the last ten minutes of the log.
    package var recentCount: Int?
    /// 1 if the last one came after the last start of the server that the log shows, NULL if it shows none.
    package var sinceStart: Bool?
    /// Node ID that the last one mentions.
    package var subjectID: AddressText?
    /// The last one, truncated to 200 characters, secrets and key names removed.
    package var text: MessageText
    /// Line number of the last one; NULL where only the end of the log was read.
    package var line: Int?
    /// How many of the recent ones are requested failovers, or clean shutdowns of a replica or Sentinel; rules read
    /// these in `maintenance`.
    package var requestedCount: Int?
}
