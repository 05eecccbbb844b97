package import ClusterModel
import Derivations
package import Examination
import Localization
import RuleFormat

/// Decides whether an action may run, and at what risk.
///
/// The gate predicts the ``Effects`` of the action on a ``ClusterState``, and passes them to each ``SafetyCheck``. It
/// is not told who proposes the action, so repairs, maintenance commands, advice and undo get the same ``Verdict``.
///
/// The checks can object in two ways:
/// - A *refusal* means that the action must not run, even with confirmation. ``GateRefusal`` lists the reasons, and
///   ``judge(_:)`` says which check looks for what.
/// - A higher *risk* only means that the operator has to confirm the action. An action that may lose data is
///   destructive rather than refused, and the endangered datasets are backed up first.
///
/// The gate sends nothing, so a verdict is only as recent as `state`. Each step is therefore evaluated when it is
/// planned (``PlanReview``), and again with new replies right before it runs (`StepPreconditions`).
package struct Gate: Sendable {
    /// What rcdoctor or the operator does around a change of roles, besides sending the command.
    package struct Terms: Sendable {
        /// Whether the writes of the old master are paused until it is a replica.
        var pausesOldMaster = false
        /// Whether the old master is restarted with a newer version right afterwards.
        var upgradesOldMaster = false
        /// Whether the failover gives the role back to the only server that the clients know.
        var endsOutage = false
        /// The replicas of which a Sentinel may promote any; nil for the one that it prefers now.
        var successors: [NodeName]?
        /// Whether a new replica joins on request, and not as a part of a repair.
        var addsMember = false

        package static let none = Terms()
    }

    package var state: ClusterState

    var language: Language { state.language }

    init(copies: Copies) { state = ClusterState(copies: copies) }

    package init(_ examination: Examination) { state = ClusterState(examination) }

    /// Computes the verdict on running an action on a node; nothing is sent.
    package func evaluate(_ action: Action, on node: NodeName, terms: Terms = .none) -> Verdict {
        judge(effects(of: action, on: node, terms: terms))
    }

    /// Computes the verdict on a step, whose action runs after the settings in the same transaction.
    package func evaluate(_ step: RepairStep) -> Verdict {
        var gate = self
        for setting in step.precedingSettings { gate.apply(setting, on: step.node) }
        let terms = Terms(
            pausesOldMaster: step.parameters.handover != nil,
            upgradesOldMaster: step.parameters.isForUpgrade,
            endsOutage: step.parameters.endsOutage,
            successors: step.parameters.handover?.possibleSuccessors,
            addsMember: step.parameters.addsMember
        )
        return gate.evaluate(step.action, on: step.node, terms: terms)
    }

    /// Updates the state as if the action had run, so that later steps are evaluated against the result.
    package mutating func apply(_ action: Action, on node: NodeName) { state.apply(action, on: node) }

    /// Runs all checks; if several refuse the action, the verdict has the refusal of the first one.
    func judge(_ effects: Effects) -> Verdict {
        // Each comment says when the check refuses an action.
        let checks: [any SafetyCheck] = [
            // Planned work would give keys to a server that exposes them, or that does not serve their clients.
            // It precedes the findings about the same difference, because it prints the remedy.
            ReceiverCheck(state: state),
            // A finding blocks all repairs, or the promotion of this replica.
            FindingCheck(state: state),
            // The scan has missed nodes that matter, a lost node is back, or a server would get an unusable address.
            VisibilityCheck(state: state),
            // The new value of a setting would do harm, or the command would expose a password.
            SettingCheck(state: state),
            // The new master lacks memory, or the failover could fail or promote the wrong server.
            RoleCheck(state: state),
            // A replica could not authenticate to its new master, or could not read its RDB format.
            LinkCheck(state: state),
            // Two masters would accept writes for the same data.
            SingleWriterCheck(state: state),
            // A node would exit, because it can't save the change in nodes.conf.
            NodesConfCheck(state: state),
            // Keys would be deleted or hidden, the target of a migration can't hold them, or two clusters could merge.
            SlotCheck(state: state),
            // A server lacks the memory to fork, or would overwrite a file that is not its own.
            DataFileCheck(state: state),
            // Never; this check only warns about the side effects of a rewritten file.
            ConfigFileCheck(state: state),
            // A dataset that the action may lose can't be backed up, because of its server's state or a full disk.
            DataLossCheck(state: state),
        ]
        var verdict = Verdict()
        if effects.disruptsClients { verdict.raise(to: .disruptive) }
        for check in checks { check.judge(effects, into: &verdict) }
        return verdict
    }

    private func effects(of action: Action, on node: NodeName, terms: Terms = .none) -> Effects {
        var predictor = EffectPredictor(on: node, in: state, terms: terms)
        predictor.predict(action)
        return predictor.effects
    }

    // MARK: - What a verdict depends on

    /// The nodes to query again right before an action.
    package func nodesToRefresh(for action: Action, on node: NodeName) -> Set<NodeName> {
        // The executor has separate checks for these actions, which read the file or the node's CLUSTER NODES.
        if action.rewritesFile { return [] }
        if case .forget = action { return [] }

        let effects = effects(of: action, on: node)
        let copies = state.copies
        if case .moved(let move) = effects.slotChange {
            let replicasOfSource = copies.attachedReplicas(of: move.source.node).map(\.node)
            return Set([move.source.node, move.target.node] + replicasOfSource)
        }

        var nodes: Set = [node]
        // A node that was declared lost may be running again.
        if effects.replacesMaster, let lost = state.facts.lost { nodes.formUnion(lost) }
        if effects.slotChange != nil { return nodes.union(state.masters.map(\.name)) }

        // A Sentinel may affect any server, and outside a cluster any server may have been promoted since the scan.
        let mayBeSentinel = !copies.contains(node)
        let mayMeetSecondMaster = effects.writer != nil && !state.facts.isCluster
        if mayBeSentinel || mayMeetSecondMaster { return nodes.union(copies.all.map(\.node)) }

        // Otherwise, only the replication groups of the node and of the servers that it will connect to matter.
        nodes.formUnion(effects.links.map(\.master))
        if let address = action.address { nodes.insert(copies.node(at: address)) }
        // A node without a master is the master of its own group.
        let masters = nodes.map { member in copies[member].master ?? member }
        let replicas = masters.flatMap(copies.descendants).map(\.node)
        return nodes.union(masters).union(replicas)
    }

    /// The slots whose keys must be counted again right before an action.
    package func slotsToCount(for action: Action, on node: NodeName) -> SlotSet {
        switch effects(of: action, on: node).slotChange {
        case .assigned(let slots, _), .unassigned(let slots), .closed(let slots): slots
        case .moved(let move): move.slots
        case .claimed: disputedSlots(of: node)
        case nil: SlotSet()
        }
    }

    /// The slots of a node that another master claims too.
    private func disputedSlots(of node: NodeName) -> SlotSet {
        guard let ownSlots = state.nodes[node]?.slots else { return SlotSet() }
        var slotsOfOthers = SlotSet()
        for master in state.masters where master.name != node { slotsOfOthers.formUnion(master.server.slots) }
        return slotsOfOthers.intersection(ownSlots)
    }
}

/// One precondition of the gate, or one source of risk.
protocol SafetyCheck {
    var state: ClusterState { get }

    /// Adds a refusal, a risk or a warning to the verdict, if the effects call for one.
    func judge(_ effects: Effects, into verdict: inout Gate.Verdict)
}

extension SafetyCheck {
    var copies: Copies { state.copies }
    var nodes: [NodeName: ServerState] { state.nodes }
    var language: Language { state.language }
}
