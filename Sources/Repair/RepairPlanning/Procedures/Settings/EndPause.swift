import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Ends CLIENT PAUSE on a node that still responds.
///
/// Before 7.0, a node that pauses all clients accepts no command.
struct EndPause: Procedure {
    static let name = "end-pause"
    static let stage = RepairStage.answers
    static let columns: [[String]] = [["node"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let node = examination.deployment.running(finding.row["node"]?.nodeName),
            node.canPauseWrites,
            // Only FAILOVER ABORT ends the pause of a FAILOVER.
            !node.isFailingOver
        else { return ProcedureResult() }
        var step = RepairStep(finding, on: node.name, title: "unpause the clients", action: .unpause)
        step.verification.resolutionTimeout = .seconds(10)
        return ProcedureResult(steps: [step])
    }
}
