package import ClusterModel
package import Gate
import Localization
package import RepairPlanning

/// Why a step's command was not sent, or got no reply.
package enum StepError: Error {
    case memoryShortage(MemoryShortage)
    case valueNotUTF8([CommandWord])
    case notACommand([CommandWord])
    case unknownPassword([CommandWord])
    case forgottenNodeOwnsSlots(id: NodeID, slots: SlotSet, observer: NodeName)
    case guardFailed(Condition)
    case refusedByGate(GateRefusal)
    case riskNotConfirmed(Gate.Verdict)
    /// Replicas that the scan has not examined are waiting for the server that the step would start.
    case unlistedReplicas([Endpoint])
    case replicasNotSought(reason: String)
    case outcomeUnknown(cause: RepairError)
}

extension StepError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .memoryShortage(let reason):
            reason.description
        case .valueNotUTF8(let arguments):
            "a value in \(arguments.shown) is not valid UTF-8. Run this command manually"
        case .notACommand(let arguments):
            "not a command: \(arguments.shown)"
        case .unknownPassword(let arguments):
            "rcdoctor does not have the password for this command: \(arguments.shown)"
        case .forgottenNodeOwnsSlots(let id, let slots, let observer):
            "node \(id.short) still owns slots \(slots.shortened), according to \(observer). Forgetting it would "
                + "leave these slots without an owner"
        case .guardFailed(let condition):
            "precondition failed: expected that \(condition)"
        case .refusedByGate(let refusal):
            refusal.description
        case .riskNotConfirmed(let verdict):
            "the step is destructive, and you have not confirmed that risk. \(verdict.warning(in: .current))"
        case .unlistedReplicas(let addresses):
            "the data of these waiting replicas has to be compared first: "
                + addresses.map(\.description).joined(separator: ", ")
        case .replicasNotSought(let reason):
            "rcdoctor can't check whether further replicas are waiting for this server, whose data a sync would "
                + "overwrite: \(reason)"
        case .outcomeUnknown(let cause):
            "\(cause). The command may or may not have run"
        }
    }
}
