import ClusterModel
import Diagnosis
import Nodes
import RuleFormat

/// Persists changed users: ACL SAVE where there is an aclfile, else CONFIG REWRITE.
enum PersistUsers {
    static func step(_ finding: Finding, _ node: NodeSample) -> RepairStep {
        let hasFile = node.config?["aclfile"]?.text?.isEmpty == false
        var step = RepairStep(
            finding,
            on: node,
            "persist the change",
            hasFile ? .plain("ACL", "SAVE") : .plain("CONFIG", "REWRITE")
        )
        step.undo = step.run
        step.undoLast = true
        return step
    }
}
