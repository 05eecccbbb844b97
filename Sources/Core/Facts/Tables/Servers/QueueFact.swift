/// A list or stream that was not empty during a measurement of `why`; the longest ten of a sample on each master.
package struct QueueFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: String
    /// Number of the database.
    package var database: Int
    /// Name of the key; only with --include-user-data.
    package var keys: UserText?
    /// list or stream.
    package var kind: String
    /// Entries at the end of the measurement.
    package var length: Int
    /// Increase during it.
    package var growth: Int
    /// 1 if both ends of a list changed, it shrank, or a group of a stream read on; NULL where that can't be told:
    /// for a stream without groups, a list of equal entries, and one that may be trimmed at a length that it has not reached.
    package var consumed: Bool?
    /// Length of the measurement, seconds.
    package var seconds: Int
}
