import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import RuleFormat

/// Brings back masters that have lost their nodes.conf and kept their data, where no replica can be promoted.
///
/// Such a node claims only the slots that its keys are in, and so does a former replica with the same keys. If claims
/// overlap, the node with the newest dataset rejoins; the others stay outside, with their data.
struct RejoinNodes {
    private let finding: Finding
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }
    /// One node for each shard; empty if the datasets of a shard have diverged.
    private let chosen: [Server]

    init(_ finding: Finding, examination: Examination) {
        self.finding = finding
        self.examination = examination
        let copies = examination.deployment.copies
        let alone = examination.deployment.queried.filter { $0.isLoneNode && !$0.slots.isEmpty }
        var chosen: [Server] = []
        for node in alone.sorted(by: { $0.name < $1.name }) {
            let rivals = alone.filter { $0.name != node.name && !$0.slots.intersection(node.slots).isEmpty }
            // The other nodes keep their data, so nothing is lost if the newest dataset can't be determined.
            let isBest = rivals.allSatisfy {
                $0.slots.subtracting(node.slots).isEmpty
                    && copies[node.name].containment(of: copies[$0.name]) > .lacking
            }
            if isBest, !chosen.contains(where: { !$0.slots.intersection(node.slots).isEmpty }) { chosen.append(node) }
        }
        let isComplete = alone.allSatisfy { node in chosen.contains { node.slots.subtracting($0.slots).isEmpty } }
        self.chosen = isComplete ? chosen : []
    }

    /// Steps that rejoin one node in place of `lost`, the old ID that still owns its slots.
    func steps(replacing lost: ClusterNode) -> [RepairStep] {
        guard let node = chosen.first(where: { $0.slots.subtracting(lost.slots).isEmpty }), let id = node.id,
            let member = deployment.masters.first
        else { return [] }
        let introduction = MeetNode().meet(
            finding,
            node: node,
            id: id,
            from: [member],
            isNewcomer: true,
            in: examination
        ).steps
        guard !introduction.isEmpty else { return [] }
        let replicas = member.view?.nodes.filter { $0.masterID == lost.id }.map(\.id) ?? []
        // Forget before meeting: the old ID has the higher config epoch, so the node would lose its slots and keys to
        // it.
        var forgetting = (replicas + [lost.id]).flatMap { ForgetNode.steps($0, for: finding, in: examination) }
        for index in forgetting.indices {
            forgetting[index].risk = .disruptive
            forgetting[index].parameters.newSlotOwner = node.name
        }
        return claim(lost.slots, for: node) + forgetting + introduction
    }

    /// Steps for when all nodes have lost their nodes.conf; slots without keys go to the owner of the preceding slot.
    func stepsForAll() -> [RepairStep] {
        guard chosen.count > 1, deployment.queried.allSatisfy({ $0.isExamined }) else { return [] }
        let gaps = chosen.reduce(SlotSet.all) { $0.subtracting($1.slots) }.ranges
        // A gap as large as half a shard probably belongs to a node that was not given as a target.
        guard gaps.allSatisfy({ $0.count * 2 * (chosen.count + 1) < HashSlot.count }) else { return [] }
        var steps = chosen.flatMap { node in
            let own = gaps.filter { node.slots.contains($0.lowerBound == 0 ? $0.upperBound + 1 : $0.lowerBound - 1) }
            return claim(SlotSet(own), for: node)
        }
        for node in chosen.dropFirst() {
            guard let id = node.id else { return [] }
            steps += MeetNode().meet(finding, node: node, id: id, from: [chosen[0]], in: examination).steps
        }
        guard var last = steps.popLast() else { return [] }
        last.verification.checks += chosen.map { Condition($0.name, kind: .stateOK) }
        return steps + [last]
    }

    private func claim(_ slots: SlotSet, for node: Server) -> [RepairStep] {
        let missing = slots.subtracting(node.slots)
        var step = RepairStep(
            finding,
            on: node.name,
            title: "assign the empty slots in the node's slot range",
            action: .addSlots(missing)
        )
        step.risk = .disruptive
        step.undo = Undo(.deleteSlots(missing))
        return missing.isEmpty ? [] : [step]
    }
}
