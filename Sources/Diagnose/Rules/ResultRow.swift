package import Facts
import Localization
package import RuleFormat

/// One row of a rule's query: a finding as data, columns in the query's order.
package struct ResultRow: Sendable, Hashable {
    package let columns: [String]
    package let values: [FactValue]
    /// The case whose own query returned it.
    package var queryName: String?

    package init(columns: [String], values: [FactValue], queryName: String? = nil) {
        self.columns = columns
        self.values = values
        self.queryName = queryName
    }

    package subscript(column: String) -> FactValue? {
        columns.firstIndex(of: column).map { values[$0] }
    }

    /// The columns with their values, in order.
    package var cells: [(column: String, value: FactValue)] { Array(zip(columns, values)) }

    /// Returns the row with codes replaced by the rule's texts for them; for display only.
    package func replacingCodes(using rule: Rule, labels: NodeLabels = NodeLabels()) -> ResultRow {
        replacingCodes(using: rule.words, in: rule.language, labels: labels)
    }

    /// Recurses, because the text for a code may refer to other columns that hold codes.
    private func replacingCodes(using words: [String: [String: String]], in language: Language, labels: NodeLabels)
        -> ResultRow
    {
        let texts = cells.map { column, value -> FactValue in
            guard !value.isNull, let text = words[column]?[value.description], let template = try? Template(text) else {
                return words[column] != nil || Self.codeColumns.contains(column) ? Self.spelled(value) : value
            }
            let others = replacingCodes(
                using: words.filter { $0.key != column && template.columns.contains($0.key) },
                in: language,
                labels: labels
            )
            // As in advice and evidence, a text about an unknown value is unknown.
            let isKnown = template.columns.allSatisfy { others[$0]?.isNull == false }
            return isKnown ? .text(template.filled(with: others, in: language, labels: labels)) : .null
        }
        return ResultRow(columns: columns, values: texts, queryName: queryName)
    }

    /// Columns that hold codes, whether or not the rule has texts for them.
    private static let codeColumns: Set<String> = ["state", "result", "outcome"]

    /// The fallback for a code without a text: `timed_out` becomes `timed out`.
    private static func spelled(_ value: FactValue) -> FactValue {
        guard let text = value.text, text.allSatisfy({ $0.isLowercase || $0 == "_" }) else { return value }
        return .text(text.replacing("_", with: " "))
    }

    /// The same row with its texts replaced.
    package func mapTexts(_ replace: (_ column: String, _ text: String) -> String) -> ResultRow {
        let texts = cells.map { column, value in value.text.map { .text(replace(column, $0)) } ?? value }
        return ResultRow(columns: columns, values: texts, queryName: queryName)
    }

    /// Tags the row with the case whose query returned it, unless the row selects another case.
    func returned(by query: Rule) -> ResultRow {
        guard let name = query.queryName else { return self }
        let others = cells.filter { $0.column != Rule.caseColumn }
        return ResultRow(
            columns: others.map(\.column) + [Rule.caseColumn],
            values: others.map(\.value) + [.text(self[Rule.caseColumn]?.text ?? name)],
            queryName: name
        )
    }
}

extension Rule {
    /// The rule with the parts of the case that this row selects.
    package func applying(_ row: ResultRow) -> Rule {
        cases.isEmpty ? self : applying(row.queryName).applying(row[Self.caseColumn]?.text)
    }
}
