package import ClusterModel

/// A log that was read.
package struct ServerLogFact: Fact {
    static let filledBy: [CollectorName] = [.serverLog]

    /// Address of the node.
    package var node: NodeName?
    /// Path of the log.
    package var file: PathText
    /// Size.
    package var bytes: Int?
    /// How much of it was read: the end, if it is long.
    package var readBytes: Int?
    /// Lines that were read.
    package var lines: Int?
    /// Lines in no known format.
    package var unparsed: Int?
    /// plain, plain-without-year, logfmt, json or iso.
    package var format: PublicText?
    /// Why it could not be read.
    package var problem: MessageText?
    /// The time since the log was read, if the second check of a scan has reused it.
    package var secondsSinceRead: Int?
    /// The message that shows a failed write to the AOF, unless a complete rewrite or a restart followed.
    package var aofWriteFailure: MessageText?
}
