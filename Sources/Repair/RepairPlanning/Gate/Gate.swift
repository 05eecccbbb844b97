package import ClusterModel
import Derivations
package import Examination
import Localization
import RuleFormat

/// Decides whether an action may run, and at what risk.
///
/// The gate predicts the ``Effects`` of the action on a ``ClusterState``, and passes them to each ``SafetyCheck``. It
/// is not told who proposes the action, so repairs, maintenance commands, advice and undo get the same verdict. Every
/// step passes the gate when it is planned, and again right before it runs.
package struct Gate: Sendable {
    /// What rcdoctor or the operator does around a failover, besides sending the command.
    package struct Terms: Sendable {
        /// Whether the writes of the old master are paused until it is a replica.
        var pausesOldMaster = false
        /// Whether the old master is restarted with a newer version right afterwards.
        var upgradesOldMaster = false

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
            upgradesOldMaster: step.parameters.isForUpgrade
        )
        return gate.evaluate(step.action, on: step.node, terms: terms)
    }

    /// Updates the state as if the action had run, so that later steps are evaluated against the result.
    package mutating func apply(_ action: Action, on node: NodeName) { state.apply(action, on: node) }

    /// Runs all checks; the first refusal is the one that is reported.
    func judge(_ effects: Effects) -> Verdict {
        let checks: [any SafetyCheck] = [
            FindingCheck(state: state),
            VisibilityCheck(state: state),
            SettingCheck(state: state),
            RoleCheck(state: state),
            LinkCheck(state: state),
            SingleWriterCheck(state: state),
            NodesConfCheck(state: state),
            SlotCheck(state: state),
            ConfigFileCheck(state: state),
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
        if action.rewritesFile { return [] }
        if case .forget = action { return [] }
        let effects = effects(of: action, on: node)
        let copies = state.copies
        var nodes: Set = [node]
        if effects.replacesMaster, let lost = state.facts.lost { nodes.formUnion(lost) }
        if case .moved(let move) = effects.slotChange {
            return Set(
                [move.source.node, move.target.node] + copies.attachedReplicas(of: move.source.node).map(\.node)
            )
        }
        if effects.slotChange != nil { return nodes.union(state.masters.map(\.name)) }
        // A Sentinel may affect any server, and outside a cluster any server may have been promoted since the scan.
        let mayMeetSecondMaster = effects.writer != nil && !state.facts.isCluster
        if !copies.contains(node) || mayMeetSecondMaster { return nodes.union(copies.all.map(\.node)) }
        nodes.formUnion(effects.links.map(\.master))
        if let address = action.address { nodes.insert(copies.node(at: address)) }
        let masters = nodes.map { copies[$0].master ?? $0 }
        return nodes.union(masters).union(masters.flatMap(copies.descendants).map(\.node))
    }

    /// The slots whose keys must be counted again right before an action.
    package func slotsToCount(for action: Action, on node: NodeName) -> SlotSet {
        switch effects(of: action, on: node).slotChange {
        case .assigned(let slots, _), .unassigned(let slots), .closed(let slots): return slots
        case .moved(let move): return move.slots
        case .claimed:
            let others = state.masters.filter { $0.name != node }.reduce(SlotSet()) { $0.union($1.server.slots) }
            return others.intersection(state.nodes[node]?.slots ?? SlotSet())
        case nil: return SlotSet()
        }
    }
}

/// One precondition of the gate, or one source of risk.
protocol SafetyCheck {
    var state: ClusterState { get }
    func judge(_ effects: Effects, into verdict: inout Gate.Verdict)
}

extension SafetyCheck {
    var copies: Copies { state.copies }
    var nodes: [NodeName: ServerState] { state.nodes }
    var language: Language { state.language }
}
