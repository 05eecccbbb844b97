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

    /// The row with the rule's words in place of codes; for display only.
    package func worded(_ rule: Rule) -> ResultRow { worded(rule.words, in: rule.language) }

    /// A text may use the words of other columns.
    private func worded(_ words: [String: [String: String]], in language: Language) -> ResultRow {
        let texts = cells.map { column, value -> FactValue in
            guard !value.isNull, let text = words[column]?[value.description], let template = try? Template(text) else {
                return words[column] != nil || Self.codeColumns.contains(column) ? Self.spelled(value) : value
            }
            let others = worded(words.filter { $0.key != column && template.columns.contains($0.key) }, in: language)
            // As in advice and evidence, a text about an unknown value is unknown.
            let isKnown = template.columns.allSatisfy { others[$0]?.isNull == false }
            return isKnown ? .text(template.filled(with: others, in: language)) : .null
        }
        return ResultRow(columns: columns, values: texts, queryName: queryName)
    }

    /// Columns in which facts have codes, whether the rule has words for them or not.
    private static let codeColumns: Set<String> = ["state", "result", "outcome"]

    /// A code that has no words: `timed_out` reads as `timed out`.
    private static func spelled(_ value: FactValue) -> FactValue {
        guard let text = value.text, text.allSatisfy({ $0.isLowercase || $0 == "_" }) else { return value }
        return .text(text.replacing("_", with: " "))
    }

    /// The same row with its texts replaced.
    package func mapTexts(_ replace: (_ column: String, _ text: String) -> String) -> ResultRow {
        let texts = cells.map { column, value in value.text.map { .text(replace(column, $0)) } ?? value }
        return ResultRow(columns: columns, values: texts, queryName: queryName)
    }

    /// The row of a case's own query; it names that case unless it selects another.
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
