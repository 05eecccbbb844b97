/// The kind of a YAML file in a rule directory, determined by its path.
package enum RuleFileKind: Sendable, Hashable {
    /// `<area>/<name>.yaml`
    case rule
    /// `<area>/<name>.tests.yaml`: the tests of the rule of the same name.
    case tests
    /// `<area>/texts.<language>.yaml`: translations for all rules of the area.
    case texts(languageCode: String)
    /// `dependencies.yaml`: what depends on what.
    case dependencies
    /// Below `why`: symptoms, candidates, libraries and their translation.
    case symptoms

    package init(_ path: String) {
        if SymptomBook.Part(path: path) != nil {
            self = .symptoms
        } else if path.hasSuffix(Self.testsSuffix) {
            self = .tests
        } else if path.split(separator: "/").last?.elementsEqual(Dependencies.fileName) == true {
            self = .dependencies
        } else if let code = Self.languageCode(ofTexts: path) {
            self = .texts(languageCode: code)
        } else {
            self = .rule
        }
    }

    static func languageCode(ofTexts path: String) -> String? { ["en", "zh"].first { path.hasSuffix(".\($0).yaml") } }

    package static let testsSuffix = ".tests.yaml"

    /// The path of the tests of the rule at `rulePath`, which ends in `.yaml`.
    package static func testsPath(ofRule rulePath: String) -> String {
        rulePath.dropLast(".yaml".count) + testsSuffix
    }
}
