import ClusterModel
import Diagnosis
import Examination
import Facts
import Nodes
import RuleFormat
import Rules

/// Enables persistence on a shard that has none, matching the other shards, or on a master, matching its replica.
struct EnablePersistence: Procedure {
    static let name = "save-like-others"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["master"], ["master", "replica"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let master = examination.member(finding.row["master"]?.nodeName), let id = master.id else {
            return ProcedureResult()
        }
        let replica = examination.member(finding.row["replica"]?.nodeName)
        let others = [replica].compactMap { $0 } + examination.masters.filter { $0.name != master.name }
        let example = others.first { Self.saves($0) }
        let nodes = [master] + (replica == nil ? examination.liveReplicas(of: id) : [])
        var result = ProcedureResult()
        for node in nodes where !Self.saves(node) {
            let before = result.steps.count
            for name in ["save", "appendonly"] {
                let wanted = example.map { $0.config?[name]?.text ?? "" } ?? (name == "appendonly" ? "yes" : nil)
                guard let wanted, let value = node.config?[name]?.text, value != wanted else { continue }
                let title = example.map { "use the same persistence settings as \($0.name)" } ?? "enable AOF"
                var step = RepairStep(finding, on: node, title: title, set: name, to: wanted)
                step.verification.checks = [Condition(node.name, kind: .config(name: name, oneOf: [.text(wanted)]))]
                result.steps.append(step)
            }
            guard result.steps.count > before else { continue }
            let keep = RepairStep.persist(for: finding, on: node)
            result.steps.append(keep)
        }
        if !result.steps.isEmpty { result.steps[result.steps.count - 1].verification.resolutionTimeout = .seconds(20) }
        return result
    }

    private static func saves(_ node: NodeSample) -> Bool {
        node.config?["appendonly"]?.text == "yes" || node.config?["save"]?.text?.isEmpty == false
    }
}
