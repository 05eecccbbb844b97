package import Localization
package import RuleFormat

/// The rules below `rules/`.
///
/// The EmbedRules plugin generates `Archives`; each of them is decoded when it is first needed.
package enum StockRules {
    /// Sorted by path.
    package static let all: [Rule] = RuleArchive.value(from: Archives.rules)
    /// The ids of `all`, which are much quicker to decode.
    package static let ids: [String] = RuleArchive.value(from: Archives.ids)
    package static let dependencies: Dependencies = RuleArchive.value(from: Archives.dependencies)
}

/// The texts of the stock rules in other languages, from rules/*/texts.*.yaml.
package enum StockTexts {
    private static let chinese: [String: RuleTexts] = RuleArchive.value(from: Archives.chineseTexts)

    /// By the rule's id; English needs none.
    package static func all(in language: Language) -> [String: RuleTexts] {
        switch language {
        case .english: [:]
        case .chinese: chinese
        }
    }
}

/// An example for each stock rule, from its tests.
package enum StockExamples {
    private static let all: [String: RuleExample] = RuleArchive.value(from: Archives.examples)

    package static func example(of rule: String) -> RuleExample? { all[rule] }
}

package enum StockSymptoms {
    /// The texts of the files below `rules/why`, by their paths.
    package static let files: [String: String] = RuleArchive.value(from: Archives.symptoms)
}
