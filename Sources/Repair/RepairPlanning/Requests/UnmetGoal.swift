package import ClusterModel
import Gate
package import Localization

/// A difference between the servers and what the operator has requested.
package enum UnmetGoal: Refusal {
    case notMaster(NodeName)
    case stoppedMaster(NodeName)
    case stillMaster(NodeName)
    case fenced(NodeName)
    case twoMasters(former: NodeName, successor: NodeName)
    case unsaved(reason: String)
    case unsavedRoles([NodeName])
    case stepLeft(RepairStep)
    case incompleteUndo
    case unverified(PlanningError)

    /// Whether the obstacle to the remaining steps may end by itself, as a sync or a Sentinel's failover does.
    package var mayNeedTime: Bool {
        switch self {
        case .notMaster, .stillMaster, .fenced: true
        case .stoppedMaster, .twoMasters, .unsaved, .unsavedRoles, .stepLeft, .incompleteUndo, .unverified: false
        }
    }

    package func text(in language: Language) -> String {
        switch self {
        case .notMaster(let node), .stoppedMaster(let node):
            language.localized("\(node) is not the master yet.")
        case .stillMaster(let node):
            language.localized("\(node) is still a master.")
        case .fenced(let node):
            language.localized(
                "\(node) still has the temporary min-replicas settings of a failover. To remove them, run rcdoctor fix."
            )
        case .twoMasters(let former, let successor):
            language.localized(
                """
                Both \(former) and its successor \(successor) are masters now, and each may have writes that the other \
                lacks. Scan both servers, and follow the advice.
                """
            )
        case .unsaved(let reason): reason
        case .unsavedRoles(let nodes):
            language.localized(
                "A restart would revert the role of \(language.names(nodes)). Correct replicaof in the config file."
            )
        case .stepLeft(let step):
            language.localized("\(step.node) still needs \(step.command.prefix(6).shown).")
        case .incompleteUndo:
            language.localized("Some steps were not undone. The plan above gives the reasons.")
        case .unverified(let error):
            language.sentences([language.localized("The result can't be verified."), error.text(in: language)])
        }
    }
}
