import ClusterModel
import Deployment
import Examination
import Gate
import Localization

/// Gives the nodes of `--add` their roles, and plans how they join.
struct Enlargement {
    /// The added nodes that are to become replicas, with their masters.
    private(set) var pairs: [(replica: Server, master: Server)] = []

    private let members: RebalanceMembers
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }

    /// - Parameter wanted: the number of replicas for each master; nil for the number that most masters have.
    init(_ members: RebalanceMembers, replicas wanted: Int?, in examination: Examination) {
        let deployment = examination.deployment
        self.members = members
        self.examination = examination
        let present = members.owners.filter { !members.isAdded($0) }
        func oldReplicas(of master: Server) -> Int {
            members.replicas(of: master).count { !members.isAdded($0) }
        }
        let counts = present.map(oldReplicas).sorted()
        let perMaster = wanted ?? counts.dropFirst(counts.count / 2).first ?? 0
        let lacking = present.filter { !members.isLeaving($0) }.map { max(0, perMaster - oldReplicas(of: $0)) }
        let forNewShards = max(0, members.added.count - (wanted == nil ? 0 : lacking.reduce(0, +)))

        // The added masters that have slots or replicas have got their role in an earlier run.
        var free = members.added.filter {
            $0.isClusterMaster && $0.servedSlots.isEmpty && members.stayingReplicas(of: $0).isEmpty
        }
        var masters = members.staying.filter { node in node.isClusterMaster && !free.contains { $0.name == node.name } }
        while masters.count(where: members.isAdded) < forNewShards / (perMaster + 1), !free.isEmpty {
            func load(_ node: Server) -> (Int, NodeName) {
                (masters.count { deployment.host(of: $0) == deployment.host(of: node) }, node.name)
            }
            free.sort { load($0) < load($1) }
            masters.append(free.removeFirst())
        }
        // A new master comes first, because it gets slots only once its replicas have synced.
        pairs = ClusterLayout.assign(free, to: masters, host: deployment.host) { master in
            2 * members.stayingReplicas(of: master).count - (members.isAdded(master) ? 1 : 0)
        }
    }

    func becomesReplica(_ node: Server) -> Bool { pairs.contains { $0.replica.name == node.name } }

    /// The added nodes that have keys, although they have neither slots nor a master yet.
    var obstacles: [any Refusal] {
        members.added.filter(\.hasKeysWithoutSlots).map { RebalanceObstacle.hasKeys($0.name) }
    }

    /// Introduces the added nodes, and waits until all nodes know each other and the new replicas have synced.
    func steps(_ builder: RebalanceSteps) throws(PlanningError) -> [RepairStep] {
        let language = examination.language
        guard let introducer = members.owners.first(where: { !members.isLeaving($0) }) ?? members.owners.first else {
            return []
        }
        var meeting: [RepairStep] = []
        let ids = members.staying.compactMap(\.id) + members.owners.compactMap(\.id)
        for node in members.added where !knowsAll(node, ids: ids) {
            guard let meet = deployment.introduction(of: node, to: introducer) else {
                throw PlanningError(RebalanceObstacle.noAddress(node.name, peer: introducer.name))
            }
            meeting.append(
                builder.step(meet, on: introducer, title: language.localized("add \(node.name) to the cluster"))
            )
        }
        let observers = members.staying + members.owners.filter(members.isLeaving)
        meeting = meeting.checked(
            by: observers.map { Condition($0.name, kind: .knows(ids.withoutDuplicates)) }
                + members.added.map { Condition($0.name, kind: .stateOK) }
        )

        let hasSeveralHosts = Set(members.staying.map(deployment.host)).count > 1
        let replicating = pairs.compactMap { replica, master -> RepairStep? in
            guard var step = builder.replicate(master, on: replica) else { return nil }
            step.guards = [Condition(replica.name, kind: .noKeys)]
            step.parameters.addsMember = true
            if hasSeveralHosts, deployment.host(of: replica) == deployment.host(of: master) {
                step.impact.add(warning: language.localized("the replica is on the same host as its master"))
            }
            return step
        }
        // The first sync of a master with data may take longer than any timeout, and nothing depends on it.
        let links = pairs.filter(\.master.servedSlots.isEmpty).map { Condition($0.replica.name, kind: .linkUp) }
        return meeting + replicating.checked(by: links)
    }

    /// Whether a node and the other members list each other.
    private func knowsAll(_ node: Server, ids: [NodeID]) -> Bool {
        ids.allSatisfy { node.view?[$0] != nil }
            && members.staying.allSatisfy { other in
                node.id.map { other.view?[$0] != nil } == true
            }
    }
}
