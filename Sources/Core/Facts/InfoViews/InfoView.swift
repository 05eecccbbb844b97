/// Typed views of INFO: one row for each node, one column for each field of interest.
package enum InfoView {
    package static let tables = [
        ProcessView.table, MemoryView.table, PersistenceView.table, ActivityView.table, ClientLoadView.table,
        ReplicationView.table,
    ]

    /// The row of a node in a view.
    ///
    /// A field that a version does not have is NULL, and so is a value that is not a number where a number belongs.
    package static func cells(of table: FactTable, node: String, value: (_ field: String) -> String?) -> [FactValue] {
        table.columns.map { column in
            if column.fields.isEmpty { return .text(node) }
            let text = column.fields.reduce(nil) { $0 ?? value($1) }
            return switch column.type {
            case .text: text.factValue
            case .integer: text.flatMap { Int64($0) }.factValue
            case .real: text.flatMap { Double($0) }.factValue
            }
        }
    }
}

extension FactColumn {
    static let node = Self(name: "node", type: .text, meaning: "Address of the node.")

    /// A column with the text of a field; given several fields, the first one present.
    static func text(_ name: String, from fields: String..., meaning: String) -> Self {
        column(name, type: .text, meaning: meaning, fields: fields)
    }

    static func integer(_ name: String, from fields: String..., meaning: String) -> Self {
        column(name, type: .integer, meaning: meaning, fields: fields)
    }

    static func real(_ name: String, from fields: String..., meaning: String) -> Self {
        column(name, type: .real, meaning: meaning, fields: fields)
    }

    private static func column(_ name: String, type: FactType, meaning: String, fields: [String]) -> Self {
        let meaning = "\(meaning) INFO \(fields.joined(separator: " or "))."
        return Self(name: name, type: type, meaning: meaning, canBeUnknown: true, fields: fields)
    }
}
