/// The result of each rule.
package struct RuleResultFact: Fact {
    /// Rule id.
    package var rule: String
    /// fired, clean, not_evaluated or broken.
    package var status: String
    /// Why it was not evaluated, or how it broke.
    package var detail: String?
}
