import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Sets the timeout on all nodes to more than twice the observed pause, up to half a minute.
struct RaiseNodeTimeout: Procedure {
    static let name = "raise-node-timeout"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["pause_ms"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let pause = finding.row["pause_ms"]?.integer else { return ProcedureResult() }
        // Too long for any timeout set here.
        guard pause < 15_000 else { return ProcedureResult() }
        let wanted = (Int(pause) * 2 / 1_000 + 1) * 1_000
        guard wanted <= 30_000 else { return ProcedureResult() }
        let changes = examination.deployment.clusterMembers
            .compactMap { SettingChange(of: "cluster-node-timeout", on: $0, to: String(wanted)) }
            .filter { change in change.old.flatMap { Int($0) }.map { $0 < wanted } ?? false }
        let title = "raise the node timeout to tolerate these stalls, at the cost of slower failovers"
        var result = ProcedureResult(steps: SettingSteps(for: finding, title: title).steps(for: changes))
        if !result.steps.isEmpty { result.steps[result.steps.count - 1].verification.resolutionTimeout = .seconds(10) }
        return result
    }
}
