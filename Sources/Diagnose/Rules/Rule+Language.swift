package import Localization
package import RuleFormat

// RuleFormat can't import Localization: it is part of a build tool, and SwiftPM runs no plugins for those.

extension Rule {
    /// The language of the rule's texts.
    package var language: Language { Language(rawValue: languageCode) ?? .english }
}
