import ClusterModel
import Deployment
import Examination

/// The nodes of a rebalance, by what becomes of them; some may have joined or left in an earlier run.
struct RebalanceMembers {
    /// The members that stay, including the added nodes.
    let staying: [Server]
    let added: [Server]
    /// The nodes of `--remove` that respond.
    let removed: [Server]
    /// The removed nodes that still know the cluster, or that it still lists.
    let leaving: [Server]
    /// The members that don't respond, as a target lists them.
    let silent: [ClusterNode]
    /// The staying and the leaving nodes.
    let all: [Server]
    /// The masters that own slots.
    let owners: [Server]
    private let nodesByID: [NodeID?: [Server]]
    private let nodesByMasterID: [NodeID?: [Server]]

    init(_ request: RebalanceRequest, in examination: Examination) throws(PlanningError) {
        let deployment = examination.deployment
        func names(_ selection: NodeSelection?) -> [NodeName] {
            // A node that was named by its hostname is listed by its address once it has joined.
            (selection?.nodes ?? []).map { name in name.endpoint.map(deployment.copies.node(at:)) ?? name }
        }
        let addedNames = names(request.added)
        let removedNames = names(request.removed)
        if let node = addedNames.first(where: removedNames.contains) {
            throw PlanningError(RebalanceObstacle.addedAndRemoved(node))
        }
        let nodes = deployment.queried.filter { $0.isExamined && $0.view?.myself != nil }
        let informed = nodes.filter { $0.view?.nodes.contains { !$0.slots.isEmpty } == true }
        let remaining = informed.filter { !removedNames.contains($0.name) }
        guard let view = remaining.first(where: \.isSeed)?.view else {
            let isRemoved = informed.contains(where: \.isSeed)
            throw PlanningError(isRemoved ? RebalanceObstacle.targetRemoved(other: remaining.first?.name) : .noCluster)
        }
        func isMember(_ node: Server) -> Bool { node.view?.nodes.contains { view[$0.id] != nil } == true }

        let foreign = nodes.filter { !isMember($0) && (!$0.isLoneNode || !$0.servedSlots.isEmpty) }
        if let node = foreign.first(where: { (addedNames + removedNames).contains($0.name) || !$0.isLoneNode }) {
            let named = foreign.first { (addedNames + removedNames).contains($0.name) }
            throw PlanningError(RebalanceObstacle.otherCluster((named ?? node).name))
        }
        added = nodes.filter { addedNames.contains($0.name) }
        if let name = addedNames.first(where: { name in !nodes.contains { $0.name == name } }) {
            let node = deployment.queried.first { $0.name == name }
            throw PlanningError(
                node?.isExamined == true
                    ? RebalanceObstacle.notInClusterMode(name) : .unreachableNewNode(name, reason: node?.failure ?? "")
            )
        }
        staying = nodes.filter { !removedNames.contains($0.name) && (isMember($0) || addedNames.contains($0.name)) }
        removed = nodes.filter { removedNames.contains($0.name) }
        leaving = removed.filter(isMember)
        all = staying + leaving
        owners = all.filter { $0.isClusterMaster && !$0.servedSlots.isEmpty }
        nodesByID = Dictionary(grouping: all, by: \.id)
        nodesByMasterID = Dictionary(grouping: all, by: \.masterID)
        let answered = Set(nodes.compactMap(\.id))
        silent = view.nodes.filter { !answered.contains($0.id) && !$0.flags.contains(.handshake) }
    }

    func isLeaving(_ node: Server) -> Bool { leaving.contains { $0.name == node.name } }

    func isAdded(_ node: Server) -> Bool { added.contains { $0.name == node.name } }

    func master(of replica: Server) -> Server? {
        replica.masterID.flatMap { nodesByID[$0]?.first }
    }

    func replicas(of master: Server) -> [Server] { master.id.flatMap { nodesByMasterID[$0] } ?? [] }

    /// The replicas of a master that stay in the cluster.
    func stayingReplicas(of master: Server) -> [Server] { replicas(of: master).filter { !isLeaving($0) } }
}

extension Server {
    /// Whether the node is a master that has keys, although it neither owns nor imports a slot.
    var hasKeysWithoutSlots: Bool {
        isClusterMaster && servedSlots.isEmpty && hasKeys
            && view?.myself?.openSlots.isEmpty == true
    }
}
