import Facts
import Localization
import RuleFormat
import Rules

/// Translates the parts of a finding's evidence that rcdoctor has worded; what a server has said stays as it is.
///
/// A line is matched after its values are filled in, so it makes no difference whether a rule or a query has worded it.
struct EvidenceTranslation {
    private let language: Language
    private var sources: [String: String] = [:]
    private var texts: [String: String] = [:]

    init(of rule: Rule, for row: ResultRow, labels: NodeLabels) throws {
        language = rule.language
        for (english, translation) in rule.evidenceTranslations {
            let (original, translated) = (try Template(english), try Template(translation))
            guard original.columns.allSatisfy({ row[$0]?.isNull == false }) else { continue }
            sources[original.filled(asSourceWith: row, labels: labels).withReadableServerNames] =
                translated.filled(asSourceWith: row, in: language, labels: labels).withReadableServerNames
            texts[original.filled(with: row).withReadableServerNames] =
                translated.filled(with: row, in: language).withReadableServerNames
        }
    }

    func applied(to line: Evidence) -> Evidence {
        guard language != .english else { return line }
        var source = sources[line.source] ?? line.source
        if source.hasSuffix(EvidenceQuoter.filesSuffix) {
            let subject = String(source.dropLast(EvidenceQuoter.filesSuffix.count))
            source = language.localized("\(subject), according to its files")
        }
        let text =
            texts[line.text]
            ?? line.text.replacing("<not set>", with: language.localized("<not set>"))
            .replacing("<set>", with: language.localized("<set>"))
        return line.translated(source: source, text: text)
    }
}
