import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Enables persistence on a shard that has none, matching the other shards, or on a master, matching its replica.
struct EnablePersistence: Procedure {
    static let name = "save-like-others"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["master"], ["master", "replica"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let master = deployment.running(finding.row["master"]?.nodeName), let id = master.id else {
            return ProcedureResult()
        }
        let replica = deployment.running(finding.row["replica"]?.nodeName)
        let others = [replica].compactMap { $0 } + deployment.masters.filter { $0.name != master.name }
        let example = others.first(where: \.savesWhileRunning)
        let nodes = [master] + (replica == nil ? deployment.liveReplicas(of: id) : [])
        let changes = nodes.filter { !$0.savesWhileRunning }.flatMap { node in
            ["save", "appendonly"].compactMap { name in
                let wanted = example.map { $0[name] ?? "" } ?? (name == "appendonly" ? "yes" : nil)
                return wanted.flatMap { SettingChange(of: name, on: node, to: $0) }
            }
        }
        let title = example.map { "use the same persistence settings as \($0.name)" } ?? "enable AOF"
        var result = ProcedureResult(
            steps: SettingSteps(for: finding, title: title).steps(for: changes.filter(\.isNeeded))
        )
        if !result.steps.isEmpty { result.steps[result.steps.count - 1].verification.resolutionTimeout = .seconds(20) }
        return result
    }

}
