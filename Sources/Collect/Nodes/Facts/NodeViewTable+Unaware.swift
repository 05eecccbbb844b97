import ClusterModel
import Facts

extension NodeViewTable {
    /// Which nodes are missing from which views.
    ///
    /// A lone node lists no peers, which its known-node count already shows; an ID seen only in handshake is random and
    /// temporary. So a healthy cluster of any size has no rows.
    var unaware: [UnawareFact] {
        let everybody = viewSizes.filter { $0.value > 1 }.keys.sorted()
        var holders: [NodeID: Set<NodeName>] = [:]
        var counts: [NodeID: Int] = [:]
        for entry in entries { counts[entry.nodeView.subject, default: 0] += entry.holders.count }
        let suspects = Set(counts.filter { $0.value < viewSizes.count }.keys)
        for entry in entries where suspects.contains(entry.nodeView.subject) && entry.nodeView.health != "handshake" {
            holders[entry.nodeView.subject, default: []].formUnion(observers(entry))
        }
        for entry in entries where entry.nodeView.health == "handshake" && holders[entry.nodeView.subject] != nil {
            holders[entry.nodeView.subject, default: []].formUnion(observers(entry))
        }
        return holders.keys.sorted().flatMap { id -> [UnawareFact] in
            let aware = holders[id] ?? []
            // A lone node's own line is not a view of the cluster.
            guard aware.contains(where: { (viewSizes[$0] ?? 0) > 1 }) else { return [] }
            return everybody.filter { !aware.contains($0) }.map { UnawareFact(observer: $0, subjectID: id.text) }
        }
    }
}
