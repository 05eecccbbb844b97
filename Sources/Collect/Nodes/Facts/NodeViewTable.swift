import ClusterModel
import Facts
import Samples

/// Interns the nodes' views of each other: each distinct node view is kept once, and only disagreements are listed.
///
/// A thousand nodes that agree about a thousand others make a thousand rows, not a million.
struct NodeViewTable {
    struct NodeView: Hashable {
        var subject: NodeID
        var role: Role
        var health: String
        var connected: Bool
        var masterID: NodeID?
        var configEpoch: Int64
        var slots: SlotSet
        var own: Bool
        var handshakePort: Int?
    }

    /// A node view and the observers that share it.
    struct ObservedView {
        let nodeView: NodeView
        /// Indexes into `names`, in order.
        var holders: [Int32]
    }

    private(set) var entries: [ObservedView] = []
    /// Nodes that have a view, sorted.
    private(set) var names: [NodeName] = []
    /// How many nodes each node lists, itself included.
    private(set) var viewSizes: [NodeName: Int] = [:]
    private var addresses: [NodeID: NodeName] = [:]

    init(_ sample: LiveSample) {
        let named = sample.nodes.map { (name: $0.name, id: $0.id, endpoint: $0.endpoint, view: $0.nodes) }
            .sorted { $0.name < $1.name }
        for node in named {
            if let id = node.id { addresses[id] = node.name }
        }
        let reached = Dictionary(named.map { ($0.endpoint, $0.name) }) { first, _ in first }
        let views = named.compactMap { node in node.view.map { (name: node.name, view: $0) } }
        names = views.map(\.name)
        for (name, view) in views { viewSizes[name] = view.nodes.count }
        var places: [NodeView: Int] = [:]
        var merged: Set<Int> = []
        for (line, holders) in DistinctLines.grouping(views.map(\.view)) {
            let place = place(of: line, places: &places, reached: reached)
            if entries[place].holders.isEmpty {
                entries[place].holders = holders
            } else {
                entries[place].holders += holders
                merged.insert(place)
            }
        }
        for place in merged { entries[place].holders.sort() }
    }

    func observers(_ held: ObservedView) -> [NodeName] { held.holders.map { names[Int($0)] } }

    private mutating func place(
        of line: ClusterNode,
        places: inout [NodeView: Int],
        reached: [Endpoint: NodeName]
    ) -> Int {
        if addresses[line.id] == nil, let endpoint = line.endpoint {
            addresses[line.id] = reached[endpoint] ?? NodeName(endpoint)
        }
        let nodeView = NodeView(
            subject: line.id,
            role: line.isReplica ? .replica : .master,
            health: Self.health(line.flags),
            connected: line.isMyself || line.linkConnected,
            masterID: line.masterID,
            configEpoch: line.configEpoch,
            slots: line.slots,
            own: line.isMyself,
            handshakePort: line.flags.contains(.handshake) ? line.busPort : nil
        )
        if let place = places[nodeView] { return place }
        places[nodeView] = entries.count
        entries.append(ObservedView(nodeView: nodeView, holders: []))
        return entries.count - 1
    }

    private static func health(_ flags: NodeFlags) -> String {
        if flags.contains(.handshake) { return "handshake" }
        if flags.contains(.noaddr) { return "noaddr" }
        if flags.contains(.fail) { return "fail" }
        return flags.contains(.pfail) ? "pfail" : "ok"
    }

    func facts() -> (nodeViews: [NodeViewFact], disagreements: [DisagreementFact]) {
        var nodeViews: [NodeViewFact] = []
        var disagreements: [DisagreementFact] = []
        let groups = Dictionary(grouping: entries) { $0.nodeView.subject }
        for subject in groups.keys.sorted() {
            let held = (groups[subject] ?? []).sorted { left, right in
                let leftHolder = left.holders.first ?? 0
                let rightHolder = right.holders.first ?? 0
                // The first holder is the one whose name sorts first.
                return left.holders.count == right.holders.count
                    ? leftHolder < rightHolder : left.holders.count > right.holders.count
            }
            let consensus = held.first { !$0.nodeView.own }?.nodeView
            for entry in held {
                let number = nodeViews.count + 1
                let isConsensus = entry.nodeView == consensus
                nodeViews.append(
                    fact(entry.nodeView, number: number, observers: entry.holders.count, isConsensus: isConsensus)
                )
                guard !isConsensus, !entry.nodeView.own else { continue }
                disagreements += observers(entry).map {
                    DisagreementFact(observer: $0, subjectID: subject.text, nodeView: number)
                }
            }
        }
        return (nodeViews, disagreements)
    }

    private func fact(_ nodeView: NodeView, number: Int, observers: Int, isConsensus: Bool) -> NodeViewFact {
        NodeViewFact(
            nodeView: number,
            subjectID: nodeView.subject.text,
            subject: addresses[nodeView.subject]?.text ?? NodeName(withoutAddress: nodeView.subject).text,
            role: nodeView.role,
            health: nodeView.health,
            connected: nodeView.connected,
            masterID: nodeView.masterID?.text,
            configEpoch: nodeView.configEpoch,
            slots: nodeView.slots.description,
            observers: observers,
            isConsensus: isConsensus,
            own: nodeView.own,
            handshakePort: nodeView.handshakePort
        )
    }
}
