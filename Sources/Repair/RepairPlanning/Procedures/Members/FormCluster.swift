import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import RuleFormat

/// Forms a cluster from empty nodes: masters and replicas spread over the hosts, every step verified from every node.
///
/// The order is that of redis-cli's create: config epochs, slots, MEET, then REPLICATE once all know each other.
struct FormCluster: Procedure {
    static let name = "form-cluster"
    static let stage = RepairStage.members
    static let columns: [[String]] = [[]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let nodes = examination.deployment.queried.filter { $0.isExamined && $0.id != nil }
        if let objection = objection(nodes, in: examination) {
            return ProcedureResult(advice: [objection.text(in: examination.language)])
        }
        let layout = ClusterLayout(nodes.map(\.endpoint))
        let samples = Dictionary(nodes.map { ($0.endpoint, $0) }) { first, _ in first }
        let ids = nodes.compactMap(\.id)
        let names = nodes.map(\.name)
        let base = { (title: String, node: NodeName, action: Action) in
            RepairStep(finding, on: node, title: title, action: action, risk: .disruptive)
        }
        var steps: [RepairStep] = []
        for (index, endpoint) in layout.nodes.enumerated() {
            guard let node = samples[endpoint] else { continue }
            var step = base(
                "set a unique config epoch",
                node.name,
                .setEpoch(index + 1)
            )
            step.guards = [.init(node.name, kind: .noKeys)]
            step.verification.checks = [.init(node.name, kind: .ownEpoch(index + 1))]
            // RESET is refused by a master with keys, and the guard checks this for all of them before anything is
            // undone.
            step.undo = Undo(.reset(isHard: true))
            step.undo?.nodesRequiredEmpty = names
            steps.append(step)
        }
        var meeting: [RepairStep] = []
        for endpoint in layout.nodes.dropFirst() {
            guard let first = samples[layout.nodes[0]], let node = samples[endpoint] else { continue }
            guard let meet = examination.deployment.introduction(of: node, to: first) else {
                return ProcedureResult(advice: [
                    "\(first.name) can't reach \(node.name) at this address. Specify the addresses that the "
                        + "nodes use to reach each other."
                ])
            }
            meeting.append(base("add the node to the cluster", first.name, meet))
        }
        meeting = meeting.checked(by: names.map { .init($0, kind: .knows(ids)) })
        return ProcedureResult(
            steps: Self.steps(
                for: layout,
                of: nodes,
                epochs: steps,
                meeting: meeting,
                finding: finding,
                in: examination
            )
        )
    }

    /// Assigns slots and roles; nodes that already know each other need neither `epochs` nor `meeting`.
    static func steps(
        for layout: ClusterLayout,
        of nodes: [Server],
        epochs: [RepairStep] = [],
        meeting: [RepairStep] = [],
        finding: Finding,
        in examination: Examination
    ) -> [RepairStep] {
        let samples = Dictionary(nodes.map { ($0.endpoint, $0) }) { first, _ in first }
        let names = nodes.map(\.name)
        var steps = epochs
        for shard in layout.shards {
            guard let master = samples[shard.master] else { continue }
            steps.append(
                assign(
                    SlotSet(range: shard.slots),
                    to: master,
                    title: "assign a share of the slots to this master",
                    for: finding
                )
            )
        }
        steps += meeting
        var links: [Condition] = []
        var views: [Condition] = []
        for (replica, master) in layout.replicas {
            guard let replica = samples[replica], let master = samples[master], let replicaID = replica.id,
                let masterID = master.id
            else { continue }
            var step = RepairStep(
                finding,
                on: replica.name,
                title: "make the node a replica of \(master.name)",
                action: .replicate(masterID),
                risk: .disruptive
            )
            let listsAsReplica = Condition.Kind.listsAsReplica(replica: replicaID, master: masterID)
            step.verification.checks = [.init(replica.name, kind: listsAsReplica)]
            views += names.filter { $0 != replica.name }.map { .init($0, kind: listsAsReplica) }
            links.append(.init(replica.name, kind: .linkUp))
            step.verification.timeout = .seconds(60)
            steps.append(step)
        }
        // Wait only once, at the end: gossip takes a second or two per node, and a link takes up to
        // repl-diskless-sync-delay (5 s by default).
        return (links.isEmpty ? [] : passwords(finding, in: examination))
            + steps.checked(by: views + links + names.map { .init($0, kind: .stateOK) })
    }

    /// If nodes require a password, a replica without masterauth would never sync, and forming would time out.
    private static func passwords(_ finding: Finding, in examination: Examination) -> [RepairStep] {
        let isLocked = examination.deployment.queried.contains(where: examination.requiresPassword)
        return isLocked ? AlignPasswords().plan(finding, in: examination).steps : []
    }

    private func objection(_ nodes: [Server], in examination: Examination) -> FormationObjection? {
        guard nodes.count >= 3 else {
            return .tooFewNodes(count: nodes.count)
        }
        let silent = examination.deployment.queried.filter { !$0.isExamined }.map(\.name)
        guard silent.isEmpty else { return .unresponsiveNodes(silent) }
        let full = nodes.filter { node in
            node.hasKeys
        }
        guard full.isEmpty else {
            return .nodesWithKeys(full.map(\.name))
        }
        return nil
    }

    /// The step that assigns slots, with ADDSLOTSRANGE for a single range on 7.0 and later, or else with ADDSLOTS.
    static func assign(_ slots: SlotSet, to node: Server, title: String, for finding: Finding) -> RepairStep {
        let version = node.versionNumber
        let action: Action =
            version >= 70_000 && slots.ranges.count == 1 ? .addSlotRange(slots.ranges[0]) : .addSlots(slots)
        var step = RepairStep(finding, on: node.name, title: title, action: action, risk: .disruptive)
        step.verification.checks = [Condition(node.name, kind: .slotsBelong(slots, to: node.id))]
        return step
    }
}
