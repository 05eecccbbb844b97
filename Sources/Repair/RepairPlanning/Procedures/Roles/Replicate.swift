import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import RuleFormat

/// The step that makes a node the replica of a master.
struct Replicate {
    private let examination: Examination

    init(_ examination: Examination) {
        self.examination = examination
    }

    /// - Parameter why: the reason for choosing this master, for the title.
    func steps(_ finding: Finding, node: Server, master: Server, why: String) -> [RepairStep] {
        guard let id = node.id, let masterID = master.id, id != masterID else { return [] }
        var step = RepairStep(
            finding,
            on: node.name,
            title: "make the node a replica of \(master.name), \(why)",
            action: .replicate(masterID),
            risk: .disruptive
        )
        if let old = node.masterID {
            step.guards = [Condition(node.name, kind: .listsAsReplica(replica: id, master: old))]
            // CLUSTER REPLICATE rejects a replica as its target, so leaving a chain can't be undone.
            if let line = node.view?[old], line.isMaster, line.flags.isDisjoint(with: [.fail, .noaddr]),
                old != masterID
            {
                step.undo = Undo(.replicate(old))
            }
        } else {
            // The server also rejects the command on a master with keys.
            step.guards = [Condition(node.name, kind: .noKeys)]
        }
        step.guards.append(Condition(node.name, kind: .listsAsMaster(masterID)))
        let observers = examination.deployment.clusterMembers.map(\.name)
        step.verification.checks = Set(observers + [node.name]).sorted().map {
            Condition($0, kind: .listsAsReplica(replica: id, master: masterID))
        }
        // If the master rejects the replica's password, the next round repairs that.
        if examination.deployment.authentication.isRefused(node.name, by: master.name) != true {
            step.verification.checks.append(Condition(node.name, kind: .linkUp))
        }
        step.verification.timeout = .seconds(60)
        return [step]
    }

    /// Like `steps`, for a node that an earlier step introduces.
    func stepsForNewNode(_ finding: Finding, node: Server, master: Server, why: String) -> [RepairStep] {
        steps(finding, node: node, master: master, why: why).map { step in
            var step = step
            // The node does not know the master before that step.
            step.guards = [Condition(node.name, kind: .noKeys)]
            step.undo = Undo(.reset(isHard: false))
            return step
        }
    }
}
