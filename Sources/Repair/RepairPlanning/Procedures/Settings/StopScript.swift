import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Localization
import RuleFormat
import Rules

/// Kills the script that blocks a node; if it has written and can't be killed, fails over to a replica.
struct StopScript: Procedure {
    static let name = "stop-script"
    static let stage = RepairStage.answers
    static let columns: [[String]] = [["node", "kill_command"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let node = finding.row["node"]?.nodeName, let kill = finding.row["kill_command"]?.text,
            ["SCRIPT KILL", "FUNCTION KILL"].contains(kill)
        else { return ProcedureResult() }
        let action = Action.killScript(isFunction: kill == "FUNCTION KILL")
        var step = RepairStep(finding, on: node, title: "kill the script", action: action, risk: .disruptive)
        step.impact.warning = finding.rule.language.localized("the client that started the script will get an error")
        step.verification.checks = [Condition(node, kind: .answers)]
        let endpoint = examination.deployment.queried.first { $0.name == node }?.endpoint
        let line = examination.deployment.clusterMembers.lazy.compactMap { other in
            other.view?.nodes.first { $0.endpoint == endpoint && $0.isMaster && !$0.slots.isEmpty }
        }.first
        let why = "but only if the script can't be killed"
        guard let line, var takeover = PromoteReplica.takeover(from: line, why: why, for: finding, in: examination),
            takeover.action == .failover(.force)
        else {
            return ProcedureResult(steps: [step])
        }
        takeover.ordering.isFallback = true
        return ProcedureResult(steps: [step, takeover])
    }
}
