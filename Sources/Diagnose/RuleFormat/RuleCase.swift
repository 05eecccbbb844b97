import UserText

/// A variant of a rule that overrides some of its properties; nil properties are inherited from the rule.
///
/// A row selects it by the column `case`. With a query of its own it finds the same fault in other facts, such as those
/// of a capture.
package struct RuleCase: Sendable, Hashable {
    package var name: String
    package var sql: String?
    package var optionalTables: [String] = []
    /// Parameters that only its query uses, or whose default differs from the rule's.
    package var parameters: [RuleParameter] = []
    /// See `Rule.tableUsage`.
    package var tableUsage: TableUsage?
    package var title: String?
    package var severity: Severity?
    package var basis: Basis?
    package var restsOn: String?
    package var harm: Harm?
    package var clientEffect: ClientEffect?
    package var topology: Topology?
    package var key: [String]?
    package var subjects: [RuleSubject]?
    package var confirmMilliseconds: Int?
    package var message: String?
    package var cause: String?
    package var impact: String?
    package var breaks: [String]?
    package var mayCause: [String]?
    package var blocks: [BlockedWork]?
    package var symptomOf: [String]?
    package var isSymptom: Bool?
    package var isSuspect: Bool?
    package var explains: [String]?
    package var topics: [String]?
    package var evidence: [RuleEvidence]?
    package var fixes: [RuleFix]?
    package var fixKind: FixKind?

    package init(_ name: String) {
        self.name = name
    }
}

/// Constant rows that a rule's queries read like a table.
package struct RuleTable: Sendable, Hashable {
    /// `name(columns) AS (VALUES …)`, for a WITH clause.
    package var definition: String

    package var name: String { String(definition.dropFirst().prefix { $0 != "\"" }) }

    package init(definition: String) {
        self.definition = definition
    }

    init(name: String, columns: [String], rows: [[RuleScalar]]) {
        let names = columns.map { "\"\($0)\"" }.joined(separator: ", ")
        let values = rows.map { "(" + $0.map(\.literal).joined(separator: ", ") + ")" }.joined(separator: ", ")
        definition = "\"\(name)\"(\(names)) AS (VALUES \(values))"
    }
}

extension RuleScalar {
    /// The value as an SQL literal.
    package var literal: String {
        switch self {
        case .null: "null"
        case .integer(let number): "\(number)"
        case .real(let number): "\(number)"
        case .text(let text): "'\(text.escaping { $0 == "'" ? "''" : nil })'"
        }
    }
}
