import ClusterModel
import Diagnosis
import Examination
import Facts
import Localization
import Nodes
import RuleFormat
import Rules

/// Lowers min-replicas-to-write to the shard's replica count, if it is higher.
///
/// If one of the shard's replicas is down, it should be restored instead. Outside of clusters only Sentinels keep track
/// of a lost replica.
struct LowerMinReplicas: Procedure {
    static let name = "lower-min-replicas"
    static let stage = RepairStage.thresholds
    static let columns: [[String]] = [["node", "replicas", "wanted"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let node = examination.member(finding.row["node"]?.nodeName),
            let wanted = finding.row["wanted"]?.integer, let replicas = finding.row["replicas"]?.integer
        else { return ProcedureResult() }
        // Without any replica the limit is working as intended.
        guard replicas > 0, replicas < wanted else { return ProcedureResult() }
        let name = node.config?["min-replicas-to-write"] == nil ? "min-slaves-to-write" : "min-replicas-to-write"
        var step = RepairStep(
            finding,
            on: node.name,
            title: "require only as many replicas as the shard has (\(replicas))",
            action: .set(name, .text(String(replicas)))
        )
        step.undo = Undo(.set(name, .text(String(wanted))))
        step.risk = .disruptive
        step.impact.warning = finding.rule.language.localized("writes will be accepted with fewer replicas than before")
        step.verification.resolutionTimeout = .seconds(10)
        let keep = RepairStep.persist(for: finding, on: node)
        return ProcedureResult(steps: [step, keep])
    }
}
