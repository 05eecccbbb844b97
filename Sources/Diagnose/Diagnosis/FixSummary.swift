package import RuleFormat

/// What can be done about one finding, as shown in a report.
///
/// Passwords appear as `<masterauth>`.
package struct FixSummary: Sendable, Hashable {
    package struct Step: Sendable, Hashable {
        /// Where the command runs.
        package let on: String
        /// The command, as shown to the user.
        package let run: String
        package let undo: String?

        package init(on: String, run: String, undo: String?) {
            self.on = on
            self.run = run
            self.undo = undo
        }
    }

    /// Whether an automatic repair exists.
    package let available: Bool
    package let risk: Risk
    package let steps: [Step]
    /// Manual instructions for what can't be repaired automatically.
    package let advice: [Instruction]

    package init(available: Bool = false, risk: Risk = .manual, steps: [Step] = [], advice: [Instruction]) {
        self.available = available
        self.risk = risk
        self.steps = steps
        self.advice = advice
    }
}
