import Diagnosis
package import Facts
import RuleFormat
import Rules

extension Examiner {
    /// An anonymized copy of the examination, evaluated with the same rules.
    ///
    /// - Returns: the copy, and `pseudonyms` extended by the newly assigned ones.
    package func anonymize(
        _ examination: Examination,
        with pseudonyms: Pseudonyms
    ) async throws -> (examination: Examination, pseudonyms: Pseudonyms) {
        // Any word that a built-in query looks for in a message has to remain. Custom rules may contain real names.
        let builtInRules = rules.filter { !$0.isCustom }
        let publicTexts = builtInRules.flatMap { rule in [rule.explain] + rule.queries.map(\.statement) }
        let (store, replacements, extendedPseudonyms) = try examination.store.anonymized(
            pseudonyms,
            keepingWordsOf: publicTexts
        )
        // A snapshot can't be scanned twice, so it lists the findings that count as confirmed.
        let findingIDs = examination.diagnosis.findings.flatMap { possibleIDs(of: $0, replacements: replacements) }
        let snapshot = Snapshot(store: store, findings: Set(findingIDs), rules: Set(rules.map(\.id)))
        return (try await examine(Sources(snapshot)), extendedPseudonyms)
    }

    /// The ids that a finding may have after the texts of its key have been replaced.
    ///
    /// - Parameter replacements: returns all texts that have replaced a given text somewhere in the store.
    private func possibleIDs(of finding: Finding, replacements: (String) -> Set<String>) -> [String] {
        var possibleRows = [finding.row]
        for keyColumn in finding.rule.applying(finding.row).key {
            guard let original = finding.row[keyColumn]?.text else { continue }
            var replacedRows: [ResultRow] = []
            for replacement in replacements(original) {
                for row in possibleRows {
                    replacedRows.append(row.mapTexts { column, text in column == keyColumn ? replacement : text })
                }
            }
            possibleRows = replacedRows
        }
        return possibleRows.map { row in Fingerprint.of(finding.rule, row: row) }
    }
}
