import ClusterModel
import Deployment
import Examination
import Gate
import Localization

/// Plans how the nodes of `--remove` leave, before and after their slots have moved.
struct Removal {
    /// With `yes`, a shard that loses its last slot joins that slot's new master, which then forks for a full sync.
    private static let replicaMigration = "cluster-allow-replica-migration"

    let members: RebalanceMembers
    let builder: RebalanceSteps
    let goal: RepairGoal
    let examination: Examination

    private var language: Language { examination.language }

    /// Replicas come first, because a node can't forget its master.
    private var leaving: [Server] {
        members.leaving.filter { !$0.isClusterMaster } + members.leaving.filter(\.isClusterMaster)
    }

    /// The removed nodes that would join another shard by themselves.
    private var migratingNodes: [Server] {
        leaving.filter { node in
            let master = members.master(of: node) ?? node
            return members.isLeaving(master) && !master.servedSlots.isEmpty
                && node[Self.replicaMigration] == "yes"
        }
    }

    /// Why the removal would drop keys, or make a master refuse writes.
    var obstacles: [any Refusal] {
        let withStrayKeys = leaving.filter(\.hasKeysWithoutSlots)
        guard withStrayKeys.isEmpty else { return withStrayKeys.map { RebalanceObstacle.strayKeys($0.name) } }
        let weakened = members.owners.filter { master in
            !members.isLeaving(master) && members.replicas(of: master).contains(where: members.isLeaving)
        }
        return weakened.compactMap { master in
            examination.deployment.writeObstacle(of: master, replicas: members.stayingReplicas(of: master).map(\.name))
        }
    }

    var preparation: [RepairStep] {
        let title = language.localized("keep the node from joining another shard once its own has no slots")
        return migratingNodes.map { builder.step(.set(Self.replicaMigration, .text("no")), on: $0, title: title) }
    }

    /// - Parameter heir: the master that takes the staying replicas of a removed master.
    func steps(heir: (Server) -> Server?, after enlargement: Enlargement) -> [RepairStep] {
        var steps: [RepairStep] = []
        for master in leaving where master.isClusterMaster {
            guard let heir = heir(master) else { continue }
            for var step in members.stayingReplicas(of: master).compactMap({ builder.replicate(heir, on: $0) }) {
                step.impact.add(
                    warning: language.localized(
                        "the shard of \(master.name) is dissolved. To keep it, drain that node before you remove it"
                    )
                )
                steps.append(step)
            }
        }
        for node in leaving { steps += forget(node, after: enlargement) }
        // A node that still knew the cluster would keep replicating, and would sooner or later join again.
        for node in leaving where node.view?.nodes.count != 1 {
            var step = builder.step(
                .reset(isHard: true),
                on: node,
                title: language.localized("make the node leave the cluster")
            )
            step.verification.checks = members.staying.prefix(1).compactMap(\.id).map {
                Condition(node.name, kind: .forgotten($0))
            }
            steps.append(step)
        }
        let title = language.localized("restore the setting")
        let changed = migratingNodes + nodesChangedEarlier
        steps += changed.map { builder.step(.set(Self.replicaMigration, .text("yes")), on: $0, title: title) }
        return steps + members.removed.flatMap(cleanUp)
    }

    /// What CLUSTER RESET leaves behind: subscribers that would get no more messages, and files with old keys.
    private func cleanUp(_ node: Server) -> [RepairStep] {
        let isLeaving = members.isLeaving(node)
        guard isLeaving || node.isEmpty else { return [] }
        let files = OldDataFiles(of: node, in: examination)
        // INFO does not show what a file holds, so a node that has left is clean once it has written the file again.
        var steps = files.removable.map { builder.clear($0, on: node) }.filter { step in
            guard !isLeaving, case .clearFile(let file) = step.action else { return true }
            return goal.isUnfinished(step) || !files.hasWrittenOnRequest(file)
        }
        let disconnection = builder.step(
            .disconnectSubscribers,
            on: node,
            title: language.localized("make the subscribers connect to a node that gets the messages")
        )
        if node.hasSubscribers, isLeaving || goal.isUnfinished(disconnection) { steps.insert(disconnection, at: 0) }
        for index in steps.indices { steps[index].ordering.isBestEffort = true }
        return steps
    }

    /// The removed nodes that have the temporary setting from an interrupted run, and so differ from the others.
    private var nodesChangedEarlier: [Server] {
        guard members.staying.allSatisfy({ $0[Self.replicaMigration] == "yes" }) else { return [] }
        return members.removed.filter { $0[Self.replicaMigration] == "no" }
    }

    private func forget(_ node: Server, after enlargement: Enlargement) -> [RepairStep] {
        guard let id = node.id else { return [] }
        // An added node learns of the removed ones when it joins.
        let listing = members.staying.filter { $0.view?[id] != nil || members.isAdded($0) }
        let title = language.localized("remove \(node.name) from the cluster")
        var steps = listing.map { builder.step(.forget(id), on: $0, title: title) }
        if let master = members.master(of: node), !members.isLeaving(master), !steps.isEmpty,
            members.stayingReplicas(of: master).isEmpty,
            !enlargement.pairs.contains(where: { $0.master.name == master.name })
        {
            steps[0].impact.add(warning: language.localized("\(master.name) will have no replica"))
        }
        return steps.checked(by: listing.map { Condition($0.name, kind: .forgotten(id)) })
    }
}
