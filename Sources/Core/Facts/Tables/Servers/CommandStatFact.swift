package import ClusterModel

/// How often a command was called since the start or CONFIG RESETSTAT.
package struct CommandStatFact: Fact {
    static let filledBy: [CollectorName] = [.info]
    static let columnNames: ColumnNames = [\.durationMicroseconds: "duration_us"]

    /// Address of the node.
    package var node: NodeName
    /// Command, lower case; subcommands as config|get (7.0+).
    package var command: String
    /// How often it ran.
    package var calls: Int
    /// Total time, microseconds; that of EXEC and scripts includes their commands, which are listed, too.
    package var durationMicroseconds: Int?
    /// Calls refused before they ran (6.2+).
    package var rejected: Int?
    /// Calls that failed while they ran (6.2+).
    package var failed: Int?
}
