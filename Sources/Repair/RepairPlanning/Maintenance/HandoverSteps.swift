import ClusterModel
import Deployment
import Examination
import Gate
import Localization
import RuleFormat

/// Writes the steps of a handover without Sentinel, and the parts that all handovers share.
struct HandoverSteps {
    private static let verificationTimeout: Duration = .seconds(30)

    let successors: Successors
    let origin: StepOrigin
    let finding: String

    private var deployment: Deployment { successors.deployment }
    private var examination: Examination { successors.examination }
    private var language: Language { successors.language }

    /// The steps of a CLUSTER FAILOVER; empty if the ID of either node is unknown.
    func clusterHandover(from master: Server, to replica: Server) -> [RepairStep] {
        guard let replicaID = replica.id, let masterEntry = master.view?.myself else { return [] }
        var failover = step(
            on: replica.name,
            title: title(promoting: replica.name, over: master),
            action: .failover(.coordinated),
            notes: successors.caveats(of: replica.name)
        )
        failover.guards = [
            Condition(replica.name, kind: .listsAsReplica(replica: replicaID, master: masterEntry.id)),
            Condition(replica.name, kind: .caughtUp(with: master.name)),
        ]
        let allSeeNewOwner = deployment.clusterMembers.map { $0.sees(masterEntry.slots, at: replicaID) }
        failover.verification.checks =
            [Condition(replica.name, kind: .isMaster)] + allSeeNewOwner + [demotion(of: master)]
        // An upgrade has no undo: the old version may skip commands of its new master, so a failback could lose writes.
        if !successors.isForUpgrade { failover.undo = Undo(.failover(.coordinated), on: [master.name]) }

        guard let version = master.version, ServerBug.staysPausedAfterFailover.affects(version) else {
            return [failover]
        }
        let unpauseTitle = language.localized("redirect the clients that are still paused")
        return [failover, step(on: master.name, title: unpauseTitle, action: .unpause)]
    }

    /// The steps of a FAILOVER in a replication group without Sentinel.
    func replicationHandover(from master: Server, to successor: Server) -> [RepairStep] {
        let warning = language.localized(
            "Without Sentinel, clients get READONLY errors until you point them at \(successor.name)."
        )
        var failover = step(
            on: master.name,
            title: title(promoting: successor.name, over: master),
            action: .switchOver(address(of: successor, listedBy: master)),
            notes: [warning] + successors.caveats(of: successor.name)
        )
        failover.guards = [Condition(successor.name, kind: .caughtUp(with: master.name))]
        failover.verification.checks = [Condition(successor.name, kind: .isMaster), demotion(of: master)]

        let otherReplicas = deployment.replicas(of: master.name).filter { $0 != successor.name }
        let redirections = redirect(otherReplicas, to: successor)
        return rejectingWrites(on: master) + [failover, saveRole(of: successor.name), saveRole(of: master.name)]
            + redirections
    }

    /// The step that makes a master read-only once it is a replica; empty if it will be anyway.
    ///
    /// Outside a cluster, its clients would otherwise keep writing to it, and the new master would never get the writes.
    func rejectingWrites(on master: Server) -> [RepairStep] {
        guard master["replica-read-only"] == "no" else { return [] }
        let note = language.localized("\(master.name) keeps this setting, also after an undo.")
        let action = Action.set("replica-read-only", .text("yes"))
        return [step(on: master.name, title: RoleSwap.readOnlyTitle, action: action, notes: [note])]
    }

    /// The steps that point the connected replicas of a former master at its successor.
    func redirect(_ replicas: [NodeName], to successor: Server) -> [RepairStep] {
        var steps: [RepairStep] = []
        for replica in replicas.compactMap(deployment.running) where replica.isLinkUp {
            let address = deployment.peerAddress(of: successor, for: replica.name, purpose: .replication)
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
        step.parameters.isForUpgrade = successors.isForUpgrade
        step.parameters.endsOutage = successors.endsOutage
        step.impact.warning = notes.isEmpty ? nil : language.sentences(notes)
        return step
    }

    func title(promoting replica: NodeName, over master: Server) -> String {
        language.localized("promote \(replica) in place of \(master.name)")
    }

    /// The check that the old master has become a replica.
    func demotion(of master: Server) -> Condition {
        // Before its upgrade, an old master may be unable to load its successor's RDB file, so the link may stay down.
        Condition(master.name, kind: successors.isForUpgrade ? .isDemoted : .linkUp)
    }

    /// The address under which the master lists the replica, or else the replica's usual address.
    private func address(of replica: Server, listedBy master: Server) -> PeerAddress {
        if let listed = deployment.listedAddress(of: replica.name) {
            return deployment.peerAddress(listed, usedBy: master, for: master.name)
        }
        return deployment.peerAddress(of: replica, for: master.name, purpose: .replication)
    }
}
