import Foundation
import RuleFormat

extension FixSummary {
    /// The rule's manual advice, for examinations that allow no automatic repair.
    package init(adviceFor finding: Finding) {
        let adviceText = finding.advice()
        self.init(
            available: false,
            risk: .manual,
            steps: [],
            advice: adviceText.isEmpty ? nil : adviceText.joined(separator: "\n")
        )
    }
}
