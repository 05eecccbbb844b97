/// What can be done about a finding, as the scan reported it: a row for each step, or one without a step.
package struct FixFact: Fact {  // fix_step
    /// Id of the finding.
    package var finding: String
    /// 1 if rcdoctor fix can do it.
    package var available: Bool
    /// safe, disruptive, destructive or manual.
    package var risk: String
    /// What a person must do.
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
