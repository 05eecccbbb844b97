import ClusterModel
import Facts
package import RuleFormat
package import Rules

/// The stable name of a finding: FNV-1a (64 bit) over the rule's id and the key columns.
///
/// Not cryptographic and need not be: it only has to stay the same between runs and differ between subjects.
package enum Fingerprint {
    private static let groupColumn = "server_group"

    /// Returns the row with a further column that becomes part of its key.
    package static func distinguishing(_ row: ResultRow, byGroup group: Int) -> ResultRow {
        ResultRow(columns: row.columns + [groupColumn], values: row.values + [.integer(Int64(group))])
    }

    package static func of(_ rule: Rule, row: ResultRow) -> String {
        let key = rule.applying(row).key + (row[groupColumn] == nil ? [] : [groupColumn])
        let parts = [rule.id] + key.flatMap { [$0, (row[$0] ?? .null).description] }
        let hash = FNV1a.hash(parts.joined(separator: "\u{1F}"))
        let hex = String(hash, radix: 16)
        return String(repeating: "0", count: 16 - hex.count) + hex
    }
}
