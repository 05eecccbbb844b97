/// What was examined: one row.
package struct RunFact: Fact {
    static let columnNames: ColumnNames = [\.timeoutMilliseconds: "timeout_ms"]

    /// Start of the scan, RFC 3339 in UTC.
    package var started: String
    /// live, files, pasted (replies or logs), snapshot or capture.
    package var kind: String
    /// Targets as given, separated by spaces.
    package var targets: String
    /// Version of rcdoctor.
    package var toolVersion: String
    /// Timeout per node, in milliseconds.
    package var timeoutMilliseconds: Int
}
