import Foundation
import RuleFormat

extension FixSummary {
    /// The rule's manual advice, for examinations that allow no automatic repair.
    package init(adviceFor finding: Finding) {
        let words = finding.advice()
        self.init(
            available: false,
            risk: .manual,
            steps: [],
            advice: words.isEmpty ? nil : words.joined(separator: "\n")
        )
    }
}
