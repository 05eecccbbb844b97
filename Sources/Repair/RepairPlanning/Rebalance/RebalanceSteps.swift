import ClusterModel
import Deployment
import Examination
import Gate
import Localization
import RuleFormat
import Rules

/// Makes the steps of a rebalance, for a request or for a finding.
struct RebalanceSteps {
    /// Slots per step, so that the plan can stop between steps.
    static let slotsPerStep = 256

    let origin: StepOrigin
    let finding: String
    let members: RebalanceMembers
    let examination: Examination

    func step(_ action: Action, on node: Server, title: String) -> RepairStep {
        RepairStep(origin: origin, findings: [finding], title: title, node: node.name, action: action, risk: .safe)
    }

    func replicate(_ master: Server, on replica: Server) -> RepairStep? {
        guard let masterID = master.id, let replicaID = replica.id else { return nil }
        let title = examination.language.localized("make the node a replica of \(master.name)")
        var step = step(.replicate(masterID), on: replica, title: title)
        step.verification.checks = [
            Condition(replica.name, kind: .listsAsReplica(replica: replicaID, master: masterID))
        ]
        return step
    }

    func clear(_ file: DataFile, on node: Server) -> RepairStep {
        let title = examination.language.localized(
            "run \(file.command) on the empty node, so that a restart brings no old keys back"
        )
        var step = step(.clearFile(file), on: node, title: title)
        step.guards = [Condition(node.name, kind: .noKeys)]
        return step
    }

    /// Copies the function libraries of the source that the target lacks.
    func libraries(for transfer: SlotTransfer) -> [RepairStep] {
        let present = transfer.target.libraryNames
        let title = examination.language.localized("copy the library from \(transfer.source.name)")
        return transfer.source.libraryNames.filter { !present.contains($0) }.map {
            step(.loadLibrary(.libraryCode(node: transfer.source.name, library: $0)), on: transfer.target, title: title)
        }
    }

    /// - Parameter masters: the masters that are told the new owner directly.
    func moves(of transfer: SlotTransfer, sizes: SlotSizes, masters: [Server]) -> [RepairStep] {
        let (source, target) = (transfer.source, transfer.target)
        guard let from = examination.deployment.party(source, knownTo: target),
            let to = examination.deployment.party(target, knownTo: source)
        else { return [] }
        let others = masters.map(\.name).filter { $0 != source.name && $0 != target.name }
        let size = Formatter.bytes(Int64(sizes.bytes(in: transfer.slots)))
        let title = examination.language.localized(
            """
            move \(transfer.slots.count, "slot") with \(sizes.keys(in: transfer.slots), "key") (about \(size)) to \
            \(target.name)
            """
        )
        // An atomic migration can be cancelled at any time, and each one makes the source fork.
        let isAtomic = target.migratesAtomically(from: source)
        return transfer.slots.parts(of: isAtomic ? HashSlot.count : Self.slotsPerStep).map { part in
            let move = SlotMove(.slots, slots: part, source: from, target: to, others: others)
            var step = RepairStep(origin: origin, findings: [finding], title: title, move: move)
            step.parameters.isPlannedMove = true
            step.guards = [Condition(target.name, kind: .stateOK)]
            step.verification.checks = members.all.map { Condition($0.name, kind: .slotsBelong(part, to: to.id)) }
            step.verification.timeout = .seconds(30)
            return step
        }
    }
}

/// The slots that one master hands to another.
struct SlotTransfer {
    let source: Server
    let target: Server
    let slots: SlotSet
}

extension SlotSet {
    /// Splits into sets of at most this many slots, in order.
    func parts(of size: Int) -> [SlotSet] {
        let slots = Array(self)
        return stride(from: 0, to: slots.count, by: size).map { SlotSet(slots: slots[$0...].prefix(size)) }
    }
}
