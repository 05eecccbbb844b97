package import ClusterModel
package import Deployment
package import Diagnosis
package import Localization
import RuleFormat

/// Decides whether an action may run, and at what risk.
///
/// The gate predicts the ``Effects`` of the action on a `Deployment`, and passes them to each ``SafetyCheck``. It
/// is not told who proposes the action, so repairs, maintenance commands, advice and undo get the same ``Verdict``.
///
/// The checks can object in two ways:
/// - A *refusal* means that the action must not run, even with confirmation. ``GateRefusal`` lists the reasons, and
///   ``judge(_:)`` says which check looks for what.
/// - A higher *risk* only means that the operator has to confirm the action. An action that may lose data is
///   destructive rather than refused, and the endangered datasets are backed up first.
///
/// The gate sends nothing, so a verdict is only as recent as `deployment`. Each step is therefore evaluated when it is
/// planned (`PlanReview`), and again with new replies right before it runs (`StepPreconditions`).
package struct Gate: Sendable {
    /// What rcdoctor or the operator does around a change of roles, besides sending the command.
    package struct Terms: Sendable {
        /// Whether the writes of the old master are paused until it is a replica.
        package var pausesOldMaster = false
        /// Whether the old master is restarted with a newer version right afterwards.
        package var upgradesOldMaster = false
        /// Whether the failover gives the role back to the only server that the clients know.
        package var endsOutage = false
        /// The replicas of which a Sentinel may promote any; nil for the one that it prefers now.
        package var successors: [NodeName]?
        /// Whether a new replica joins on request, and not as a part of a repair.
        package var addsMember = false
        /// Whether the action puts back what the operator had before an earlier change.
        package var restoresEarlierState = false

        package static let none = Terms()
    }

    /// The deployment as it is, or as earlier actions will leave it.
    package var deployment: Deployment
    /// The deployment before any action.
    let scanned: Deployment
    /// See `Diagnosis.blockers`.
    package var blockers: [Finding]
    package var language: Language
    /// Whether the actions are to begin now, so that the deployment must be ready for planned work.
    ///
    /// Work that is under way is not abandoned for a momentary lag, because its steps wait for the replicas themselves.
    package var isBeginning = true
    let vault: SecretVault
    let remedies: (any Remedies)?
    /// The masters that the scan could not reach, if fewer than a majority have responded.
    private(set) var minority: Minority?
    /// Every handover of a large cluster asks for them.
    let knownObstacles = Cached<[ServiceObstacle]>()

    struct Minority {
        let unreached: [String]
        let masterCount: Int
        /// Whether the unreached masters are numerous enough to be the other side of a partition.
        let mayBePartitioned: Bool
    }

    package init(
        _ deployment: Deployment,
        blockers: [Finding] = [],
        language: Language = .english,
        vault: SecretVault = SecretVault(),
        remedies: (any Remedies)? = nil
    ) {
        self.deployment = deployment
        scanned = deployment
        self.blockers = blockers
        self.language = language
        self.vault = vault
        self.remedies = remedies
        guard deployment.scan.isLive, deployment.scan.lost == nil, !deployment.hasMajority else { return }
        let unreached = deployment.unreachedOwners.map { $0.endpoint?.description ?? $0.id.short }
        guard !unreached.isEmpty else { return }
        minority = Minority(
            unreached: unreached.sorted(),
            masterCount: deployment.slotOwners.count,
            mayBePartitioned: deployment.mayBePartitioned
        )
    }

    /// Computes the verdict on running an action on a node; nothing is sent.
    package func evaluate(_ action: Action, on node: NodeName, terms: Terms = .none) -> Verdict {
        judge(effects(of: action, on: node, terms: terms))
    }

    /// Updates the deployment as if the action had run, so that later steps are evaluated against the result.
    package mutating func apply(_ action: Action, on node: NodeName) {
        deployment.apply(.change(node, entries: action.changedEntries))
        for event in action.events(on: node, in: deployment) { deployment.apply(event) }
        if case .failover = action, minority?.mayBePartitioned == false { minority = nil }
    }

    /// Runs all checks; if several refuse the action, the verdict shows the refusal of the first one.
    func judge(_ effects: Effects) -> Verdict {
        // Each comment says when the check refuses an action.
        let checks: [any SafetyCheck] = [
            // Planned work would begin while the deployment is unhealthy, or promote a replica that is leased or behind.
            ReadinessCheck(gate: self),
            // Planned work would give keys to a server that exposes them, or that does not serve their clients.
            // It precedes the findings about the same difference, because it prints the remedy.
            ReceiverCheck(gate: self),
            // A finding blocks all repairs, or the promotion of this replica.
            FindingCheck(gate: self),
            // The scan has missed nodes that matter, a lost node is back, or a server would get an unusable address.
            VisibilityCheck(gate: self),
            // The new value of a setting would do harm, or the command would expose a password.
            SettingCheck(gate: self),
            // The new master lacks memory, or the failover could fail or promote the wrong server.
            RoleCheck(gate: self),
            // A replica or a Sentinel could not log in any more, or a replica could not read its new master's RDB format.
            LinkCheck(gate: self),
            // Two masters would accept writes for the same data.
            SingleWriterCheck(gate: self),
            // A node would exit, because it can't save the change in nodes.conf.
            NodesConfCheck(gate: self),
            // Keys would be deleted or hidden, the target of a migration can't hold them, or two clusters could merge.
            SlotCheck(gate: self),
            // A server lacks the memory to fork, or would overwrite a file that is not its own.
            DataFileCheck(gate: self),
            // Never; this check only warns about the side effects of a rewritten file.
            ConfigFileCheck(gate: self),
            // A dataset that the action may lose can't be backed up, because of its server's state or a full disk.
            DataLossCheck(gate: self),
        ]
        var verdict = Verdict()
        if effects.disruptsClients { verdict.raise(to: .disruptive) }
        for check in checks { check.judge(effects, into: &verdict) }
        return verdict
    }

    private func effects(of action: Action, on node: NodeName, terms: Terms = .none) -> Effects {
        var predictor = EffectPredictor(on: node, in: deployment, terms: terms)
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
        let copies = deployment.copies
        if case .moved(let move) = effects.slotChange {
            let replicasOfSource = copies.attachedReplicas(of: move.source.node).map(\.node)
            return Set([move.source.node, move.target.node] + replicasOfSource)
        }

        var nodes: Set = [node]
        // A node that was declared lost may be running again.
        if effects.replacesMaster, let lost = deployment.scan.lost { nodes.formUnion(lost) }
        if effects.slotChange != nil { return nodes.union(deployment.clusterMasters.map(\.name)) }

        // A Sentinel may affect any server, and outside a cluster any server may have been promoted since the scan.
        let mayBeSentinel = !copies.contains(node)
        let mayMeetSecondMaster = effects.writer != nil && deployment.isOutsideCluster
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
        guard let ownSlots = deployment[node]?.slots else { return SlotSet() }
        var slotsOfOthers = SlotSet()
        for master in deployment.clusterMasters where master.name != node {
            slotsOfOthers.formUnion(master.slots)
        }
        return slotsOfOthers.intersection(ownSlots)
    }
}

/// One precondition of the gate, or one source of risk.
protocol SafetyCheck {
    var gate: Gate { get }

    /// Adds a refusal, a risk or a warning to the verdict, if the effects call for one.
    func judge(_ effects: Effects, into verdict: inout Gate.Verdict)
}

extension SafetyCheck {
    var deployment: Deployment { gate.deployment }
    var copies: Copies { gate.deployment.copies }
    var language: Language { gate.language }
}

/// Writes the commands that remove an obstacle, which depend on how rcdoctor was started.
package protocol Remedies: Sendable {
    func commands(removing difference: ReceiverDifference) -> [String]
    func command(endingLeaseOf nodes: [NodeName]) -> String
    /// The commands that save the running configuration, or notes on why there are none.
    func advice(toSaveBy action: Action, on node: NodeName) -> [Instruction]
    /// Whether CONFIG REWRITE or ACL SAVE writes a file that the server reads at its next start.
    func canSave(by action: Action, on node: NodeName) -> Bool
}
