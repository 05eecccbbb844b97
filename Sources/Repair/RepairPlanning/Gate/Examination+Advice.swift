import Diagnosis
package import Examination
import Localization
import RuleFormat
import Rules

extension Examination {
    /// The language that its rules were loaded in: that of the words of a plan, which nothing but people reads.
    var language: Language { diagnosis.outcomes.lazy.map(\.rule.language).first { $0 != .english } ?? .english }

    /// Advice that belongs to no finding, as it is shown: its commands pass the gate and get the options of this scan.
    package func fitted(advice: String) -> String {
        var gate = AdviceGate(gate: Gate(self), examination: self)
        return gate.fitted(advice, to: nil)
    }
}
