package import ClusterModel
package import Gate
package import Localization

/// A change of the servers that invalidates what the operator has confirmed.
package enum ConsentChange: Refusal {
    case differentServers
    case missingNode(NodeName)
    case newWrites(NodeName)
    case higherRisk(Gate.Verdict)
    case planningFailed(PlanningError)
    case outdatedStep(RepairStep)

    package func text(in language: Language) -> String {
        switch self {
        case .differentServers:
            language.localized("Different servers are now running at these addresses.")
        case .missingNode(let node):
            language.localized("\(node) has stopped responding or has been replaced.")
        case .newWrites(let node):
            language.localized("\(node) has accepted new writes, which would be lost. Stop its clients first.")
        case .higherRisk(let verdict):
            verdict.warning(in: language)
        case .planningFailed(let error):
            error.text(in: language)
        case .outdatedStep(let step):
            language.localized(
                """
                The step \(step.command.prefix(6).shown) on \(step.node) no longer applies, because the state of the \
                nodes has changed.
                """
            )
        }
    }
}
