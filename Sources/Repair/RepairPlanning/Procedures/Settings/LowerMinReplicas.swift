import Deployment
import Diagnosis
import Examination
import Facts
import Gate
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
        guard let node = examination.deployment.running(finding.row["node"]?.nodeName),
            let wanted = finding.row["wanted"]?.integer, let replicas = finding.row["replicas"]?.integer
        else { return ProcedureResult() }
        // Without any replica the limit is working as intended.
        guard replicas > 0, replicas < wanted else { return ProcedureResult() }
        let change = SettingChange(of: "min-replicas-to-write", on: node, from: String(wanted), to: String(replicas))
        let title = "require only as many replicas as the shard has (\(replicas))"
        var result = ProcedureResult(
            steps: SettingSteps(for: finding, title: title).steps(for: [change].compactMap(\.self))
        )
        if !result.steps.isEmpty { result.steps[0].verification.resolutionTimeout = .seconds(10) }
        return result
    }
}
