import ClusterModel
import Deployment
import Diagnosis
import Localization
import RuleFormat

/// Protects the running nodes that can't save their nodes.conf.
///
/// Every node saves that file when it learns of a change of members, roles or slots, and exits if the write fails.
struct NodesConfCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        guard effects.updatesNodesConf else { return }
        for (node, finding) in endangeredNodes {
            if mayEndOutage(effects), isExpendable(node, after: effects) {
                verdict.warn(language.localized("\(node) will probably exit, because it can't save its nodes.conf"))
            } else {
                verdict.refuse(.nodeWouldExit(node, finding: finding.refusal))
            }
        }
    }

    /// The running nodes that would exit, each with the finding that shows why.
    var endangeredNodes: [(node: NodeName, finding: Finding)] {
        gate.blockers.compactMap { finding in
            guard finding.blocks(.topology), let node = finding.nodes.first else { return nil }
            let isRunningInCluster = copies[node].process != nil && deployment[node]?.clusterID != nil
            return isRunningInCluster ? (node, finding) : nil
        }
    }

    private func mayEndOutage(_ effects: Effects) -> Bool {
        if case .moved = effects.slotChange { return false }
        return effects.promotion?.kind != .planned && gate.scanned.hasClusterOutage
    }

    /// Whether the node remains a replica, and another server has all its data.
    private func isExpendable(_ node: NodeName, after effects: Effects) -> Bool {
        guard !deployment.runningMasters.contains(node), effects.promotion?.replica != node else { return false }
        let copy = copies[node]
        return copy.isEmpty || copies.all.contains { $0.node != node && $0.containment(of: copy) == .contained }
    }
}
