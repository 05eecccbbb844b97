/// The repair that the scan proposed for a finding: one row per step, or a single row if it has no steps.
package struct FixFact: Fact {
    static let tableName = "fix_step"

    /// ID of the finding.
    package var finding: String
    /// 1 if rcdoctor fix can do it.
    package var available: Bool
    /// safe, disruptive, destructive or manual.
    package var risk: String
    /// Manual steps for the operator.
    package var advice: String?
    /// Number of the step, from 1.
    package var step: Int?
    /// Address of the node.
    package var target: String?
    /// Command; passwords appear as <masterauth>.
    package var command: String?
    /// Command that undoes it.
    package var undo: String?
    /// The advice as a JSON list of steps.
    package var adviceSteps: String?
}
