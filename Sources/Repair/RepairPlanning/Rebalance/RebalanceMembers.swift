import ClusterModel
import Derivations
import Examination
import Nodes
import Samples

/// The nodes of a rebalance, by what becomes of them; some may have joined or left in an earlier run.
struct RebalanceMembers {
    /// The members that stay, including the added nodes.
    let staying: [NodeSample]
    let added: [NodeSample]
    /// The nodes of `--remove` that respond.
    let removed: [NodeSample]
    /// The removed nodes that still know the cluster, or that it still lists.
    let leaving: [NodeSample]
    /// The members that don't respond, as a target lists them.
    let silent: [ClusterNode]
    /// The staying and the leaving nodes.
    let all: [NodeSample]
    /// The masters that own slots.
    let owners: [NodeSample]
    private let nodesByID: [NodeID?: [NodeSample]]
    private let nodesByMasterID: [NodeID?: [NodeSample]]

    init(_ request: RebalanceRequest, in examination: Examination) throws(PlanningError) {
        func names(_ selection: NodeSelection?) -> [NodeName] {
            // A node that was named by its hostname is listed by its address once it has joined.
            (selection?.nodes ?? []).map { name in name.endpoint.map(examination.copies.node(at:)) ?? name }
        }
        let addedNames = names(request.added)
        let removedNames = names(request.removed)
        if let node = addedNames.first(where: removedNames.contains) {
            throw PlanningError(RebalanceObstacle.addedAndRemoved(node))
        }
        let nodes = examination.sample.nodes.filter { $0.state == .answered && $0.nodes?.myself != nil }
        let informed = nodes.filter { $0.nodes?.nodes.contains { !$0.slots.isEmpty } == true }
        let remaining = informed.filter { !removedNames.contains($0.name) }
        guard let view = remaining.first(where: \.isSeed)?.nodes else {
            let isRemoved = informed.contains(where: \.isSeed)
            throw PlanningError(isRemoved ? RebalanceObstacle.targetRemoved(other: remaining.first?.name) : .noCluster)
        }
        func isMember(_ node: NodeSample) -> Bool { node.nodes?.nodes.contains { view[$0.id] != nil } == true }

        let foreign = nodes.filter { !isMember($0) && (!$0.isLoneNode || !$0.servedSlots.isEmpty) }
        if let node = foreign.first(where: { (addedNames + removedNames).contains($0.name) || !$0.isLoneNode }) {
            let named = foreign.first { (addedNames + removedNames).contains($0.name) }
            throw PlanningError(RebalanceObstacle.otherCluster((named ?? node).name))
        }
        added = nodes.filter { addedNames.contains($0.name) }
        if let name = addedNames.first(where: { name in !nodes.contains { $0.name == name } }) {
            let node = examination.sample.nodes.first { $0.name == name }
            throw PlanningError(
                node?.state == .answered
                    ? RebalanceObstacle.notInClusterMode(name) : .unreachableNewNode(name, reason: node?.failure ?? "")
            )
        }
        staying = nodes.filter { !removedNames.contains($0.name) && (isMember($0) || addedNames.contains($0.name)) }
        removed = nodes.filter { removedNames.contains($0.name) }
        leaving = removed.filter(isMember)
        all = staying + leaving
        owners = all.filter { $0.isClusterMaster && !$0.servedSlots.isEmpty }
        nodesByID = Dictionary(grouping: all, by: \.id)
        nodesByMasterID = Dictionary(grouping: all, by: \.nodes?.myself?.masterID)
        let answered = Set(nodes.compactMap(\.id))
        silent = view.nodes.filter { !answered.contains($0.id) && !$0.flags.contains(.handshake) }
    }

    func isLeaving(_ node: NodeSample) -> Bool { leaving.contains { $0.name == node.name } }

    func isAdded(_ node: NodeSample) -> Bool { added.contains { $0.name == node.name } }

    func master(of replica: NodeSample) -> NodeSample? {
        replica.nodes?.myself?.masterID.flatMap { nodesByID[$0]?.first }
    }

    func replicas(of master: NodeSample) -> [NodeSample] { master.id.flatMap { nodesByMasterID[$0] } ?? [] }

    /// The replicas of a master that stay in the cluster.
    func stayingReplicas(of master: NodeSample) -> [NodeSample] { replicas(of: master).filter { !isLeaving($0) } }
}

extension NodeSample {
    /// Whether the node's own line in CLUSTER NODES has the master flag.
    var isClusterMaster: Bool { nodes?.myself?.isMaster == true }

    /// Whether the node is a master that has keys, although it neither owns nor imports a slot.
    var hasKeysWithoutSlots: Bool {
        isClusterMaster && servedSlots.isEmpty && info?.databases.isEmpty == false
            && nodes?.myself?.openSlots.isEmpty == true
    }
}
