import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Localization
import Rules

/// Clears a stale FAIL flag with CLUSTER FORGET and CLUSTER MEET on the nodes that report the flag.
struct MeetAgain: Procedure {
    static let name = "meet-again"
    static let stage = RepairStage.members
    static let columns: [[String]] = [["node"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let node = examination.deployment.running(finding.row["node"]?.nodeName), let id = node.id else {
            return ProcedureResult()
        }
        let observers = examination.deployment.clusterMembers.filter { observer in
            observer.view?[id]?.flags.contains(.fail) == true && observer.masterID != id
        }
        guard !observers.contains(where: \.spreadsForget) else {
            let names = finding.rule.language.names(observers.map(\.name))
            return ProcedureResult(advice: [
                finding.rule.language.localized(
                    """
                    If the flag is still set after a minute, restart \(names), one at a time, each after rcdoctor drain \
                    and ok-to-stop. Don't use CLUSTER FORGET, which would remove \(node.name) from all nodes.
                    """
                )
            ])
        }
        var result = ProcedureResult()
        for observer in observers {
            var forget = RepairStep(finding, on: observer.name, title: "clear the stale FAIL flag", action: .forget(id))
            forget.verification.checks = [Condition(observer.name, kind: .forgotten(id))]
            let introduction = MeetNode().meet(finding, node: node, id: id, from: [observer], in: examination)
            result.advice += introduction.advice
            guard var meet = introduction.steps.first else { continue }
            forget.undo = Undo(meet.action)
            forget.parameters.newSlotOwner = node.name
            meet.title = "add the node again"
            // Undoing the MEET would leave the node forgotten.
            meet.undo = nil
            result.steps += [forget, meet]
        }
        return result
    }
}

extension Server {
    /// Whether the node tells all members of a CLUSTER FORGET, so that they drop the forgotten node for a minute too.
    ///
    /// Redis has done so since 7.2 (`CLUSTERMSG_EXT_TYPE_FORGOTTEN_NODE`), and so does Valkey.
    fileprivate var spreadsForget: Bool { versionNumber >= 70_200 }
}
