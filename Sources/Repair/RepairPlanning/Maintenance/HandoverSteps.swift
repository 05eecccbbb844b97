import ClusterModel
import Examination
import Localization
import RuleFormat
import Samples

/// Writes the steps of a handover without Sentinel, and the parts that all handovers share.
struct HandoverSteps {
    private static let verificationTimeout: Duration = .seconds(30)

    let promotion: PromotionCheck
    let origin: StepOrigin
    let finding: String

    private var state: ServiceState { promotion.state }
    private var examination: Examination { state.examination }
    private var language: Language { state.language }

    /// The steps of a CLUSTER FAILOVER; empty if the ID of either node is unknown.
    func clusterHandover(from master: NodeSample, to replica: NodeSample) -> [RepairStep] {
        guard let replicaID = replica.id, let masterEntry = master.nodes?.myself else { return [] }
        var failover = step(
            on: replica.name,
            title: title(promoting: replica.name, over: master),
            action: .failover(.coordinated),
            notes: promotion.caveats(of: replica.name)
        )
        failover.guards = [
            Condition(replica.name, kind: .listsAsReplica(replica: replicaID, master: masterEntry.id)),
            Condition(replica.name, kind: .caughtUp(with: master.name)),
        ]
        let allSeeNewOwner = examination.clusterMembers.map { $0.sees(masterEntry.slots, at: replicaID) }
        failover.verification.checks =
            [Condition(replica.name, kind: .isMaster)] + allSeeNewOwner + [demotion(of: master)]
        // An upgrade has no undo: the old version may skip commands of its new master, so a failback could lose writes.
        if !promotion.isForUpgrade { failover.undo = Undo(.failover(.coordinated), on: [master.name]) }

        guard let version = promotion.version(of: master), ServerBug.staysPausedAfterFailover.affects(version) else {
            return [failover]
        }
        let unpauseTitle = language.localized("redirect the clients that are still paused")
        return [failover, step(on: master.name, title: unpauseTitle, action: .unpause)]
    }

    /// The steps of a FAILOVER in a replication group without Sentinel.
    func replicationHandover(from master: NodeSample, to successor: NodeSample) -> [RepairStep] {
        let warning = language.localized(
            "Without Sentinel, clients get READONLY errors until you point them at \(successor.name)."
        )
        var failover = step(
            on: master.name,
            title: title(promoting: successor.name, over: master),
            action: .switchOver(address(of: successor, listedBy: master)),
            notes: [warning] + promotion.caveats(of: successor.name)
        )
        failover.guards = [Condition(successor.name, kind: .caughtUp(with: master.name))]
        failover.verification.checks = [Condition(successor.name, kind: .isMaster), demotion(of: master)]

        let otherReplicas = state.replicas(of: master).filter { $0 != successor.name }
        let redirections = redirect(otherReplicas, to: successor)
        return rejectingWrites(on: master) + [failover, saveRole(of: successor.name), saveRole(of: master.name)]
            + redirections
    }

    /// The step that makes a master read-only once it is a replica; empty if it will be anyway.
    ///
    /// Outside a cluster, its clients would otherwise keep writing to it, and the new master would never get the writes.
    func rejectingWrites(on master: NodeSample) -> [RepairStep] {
        guard master.config?["replica-read-only"]?.text == "no" else { return [] }
        let note = language.localized("\(master.name) keeps this setting, also after an undo.")
        let action = Action.set("replica-read-only", .text("yes"))
        return [step(on: master.name, title: RoleSwap.readOnlyTitle, action: action, notes: [note])]
    }

    /// The steps that point the connected replicas of a former master at its successor.
    func redirect(_ replicas: [NodeName], to successor: NodeSample) -> [RepairStep] {
        var steps: [RepairStep] = []
        for replica in replicas.compactMap(examination.member) where replica.info?["master_link_status"] == "up" {
            let address = examination.peerAddress(of: successor, for: replica.name, purpose: .replication)
            var redirection = step(
                on: replica.name,
                title: language.localized("replicate from the new master"),
                action: .replicaOf(address)
            )
            redirection.verification.checks = [Condition(replica.name, kind: .linkUp)]
            steps += [redirection, saveRole(of: replica.name)]
        }
        return steps
    }

    /// The step that writes a node's role to its config file, which REPLICAOF does not do.
    func saveRole(of node: NodeName) -> RepairStep {
        step(on: node, title: language.localized("save the new role in the config file"), action: .rewriteConfig)
    }

    /// A safe step with the settings that all steps of a handover share; the notes become its warning.
    func step(on node: NodeName, title: String, action: Action, notes: [String] = []) -> RepairStep {
        var step = RepairStep(
            origin: origin,
            findings: [finding],
            title: title,
            node: node,
            action: action,
            risk: .safe
        )
        step.verification.timeout = Self.verificationTimeout
        step.parameters.isForUpgrade = promotion.isForUpgrade
        step.parameters.endsOutage = promotion.endsOutage
        step.impact.warning = notes.isEmpty ? nil : language.sentences(notes)
        return step
    }

    func title(promoting replica: NodeName, over master: NodeSample) -> String {
        language.localized("promote \(replica) in place of \(master.name)")
    }

    /// The check that the old master has become a replica.
    func demotion(of master: NodeSample) -> Condition {
        // Before its upgrade, an old master may be unable to load its successor's RDB file, so the link may stay down.
        Condition(master.name, kind: promotion.isForUpgrade ? .isDemoted : .linkUp)
    }

    /// The address under which the master lists the replica, or else the replica's usual address.
    private func address(of replica: NodeSample, listedBy master: NodeSample) -> PeerAddress {
        if let listed = state.links[replica.name]?.address {
            return examination.peerAddress(listed, usedBy: master, for: master.name)
        }
        return examination.peerAddress(of: replica, for: master.name, purpose: .replication)
    }
}
