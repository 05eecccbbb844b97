/// SQLite type of a column in a STRICT table.
package enum FactType: String, Sendable {
    case text = "TEXT"
    case integer = "INTEGER"
    case real = "REAL"
}

/// Whether a column may leave this host inside a snapshot or a report.
package enum Sensitivity: Sendable {
    /// Addresses, counters, settings: always kept.
    case open
    /// Key names, values, client names: left out unless the operator requests them.
    case userData
}

/// A column of a fact table.
package struct FactColumn: Sendable {
    package let name: String
    package let type: FactType
    package let meaning: String
    var content = TextContent.opaque
    package var sensitivity = Sensitivity.open
    /// Whether it may be NULL; this is also enforced when a snapshot is read.
    package var canBeUnknown = false
    /// In a view of INFO: the fields, of which the first one present supplies the value.
    package var fields: [String] = []
}
