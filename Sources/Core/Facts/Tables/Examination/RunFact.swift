/// What was examined: one row.
package struct RunFact: Fact {
    static let columnNames: ColumnNames = [\.timeoutMilliseconds: "timeout_ms"]

    /// Start of the scan, RFC 3339 in UTC.
    package var started: PublicText
    /// live, files, pasted (replies or logs), snapshot or capture.
    package var kind: PublicText
    /// Targets as given, separated by spaces.
    package var targets: AddressText
    /// Version of rcdoctor.
    package var toolVersion: PublicText
    /// Timeout per node, in milliseconds.
    package var timeoutMilliseconds: Int
    /// 1 if --map or a container option decides how the nodes are reached, so that a client may take another path.
    package var translated: Bool?
}
