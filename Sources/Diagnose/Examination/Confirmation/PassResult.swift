import Deployment
import Diagnosis
import RuleFormat
import Rules

/// What the passes of an examination have found so far.
struct PassResult {
    /// The outcomes of all rules in the latest full pass.
    let outcomes: [RuleOutcome]
    /// The diagnosis of these outcomes, including findings that no earlier pass had.
    let fullDiagnosis: Diagnosis
    /// The diagnosis to report if no other pass follows.
    var diagnosis: Diagnosis
    /// Whether any full pass has reached a node.
    var hasReachedNode: Bool
    /// Nil if the store has several independent deployments.
    var deployment: Deployment?
    /// Whether a later pass queried a subset of the nodes, and found all its findings again.
    var isConfirmedBySubset = false

    /// The errors that only the latest full pass has found, and that `diagnosis` therefore omits.
    var unconfirmedErrors: [Finding] {
        let reportedIDs = Set(diagnosis.findings.map(\.id))
        return Confirmation.unconfirmed(in: fullDiagnosis).filter { finding in
            finding.severity >= .error && !reportedIDs.contains(finding.id)
        }
    }
}
