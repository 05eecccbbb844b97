/// The result of each rule.
package struct RuleResultFact: Fact {
    /// Rule ID.
    package var rule: String
    /// fired, clean, not_evaluated or broken.
    package var status: String
    /// Why it was not evaluated, or why it failed.
    package var detail: String?
}
