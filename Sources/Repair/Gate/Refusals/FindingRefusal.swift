import Diagnosis
package import Localization
import RuleFormat

/// A refusal that rests on a finding, and that the operator can therefore override.
package struct FindingRefusal: Refusal, Equatable {
    let rule: String
    let message: String

    package func text(in language: Language) -> String {
        language.localized("\(rule): \(message). To accept this risk, add --override \(rule).")
    }
}

extension Finding {
    package var refusal: FindingRefusal { FindingRefusal(rule: rule.id, message: message) }
}
