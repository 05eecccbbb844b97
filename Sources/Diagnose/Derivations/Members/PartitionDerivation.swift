import ClusterModel
import Deployment
package import Facts
package import GRDB

/// The cluster's partitions: two nodes are separated if each flags the other PFAIL or FAIL.
///
/// One side alone is not enough: a node that is wrongly marked fail still sees everybody. A link that is merely
/// disconnected at this moment does not count.
package enum PartitionDerivation: Derivation {
    package static func derive(from db: Database) throws -> [PartitionFact] {
        var apart: [NodeName: Set<NodeName>] = [:]
        let sql = "SELECT observer, node FROM blind_spot WHERE mutual AND health IN ('pfail', 'fail')"
        for row in try db.rows(sql) {
            apart[row["observer"], default: []].insert(row["node"])
        }
        guard !apart.isEmpty else { return [] }
        let observers = try db.nodeNames("SELECT DISTINCT subject FROM node_view WHERE own ORDER BY subject")
        let parts = components(of: observers) { apart[$0]?.contains($1) == true && apart[$1]?.contains($0) == true }
        guard parts.count > 1 else { return [] }
        let owners = try Set(db.nodeNames("SELECT node FROM member WHERE role = 'master' AND slot_count > 0"))
        let counted = parts.map { (nodes: $0, owners: $0.count(where: owners.contains)) }
            .sorted { ($0.owners, $0.nodes.count, $1.nodes[0]) > ($1.owners, $1.nodes.count, $0.nodes[0]) }
        return counted.enumerated().flatMap { index, part in
            part.nodes.map { node in
                PartitionFact(
                    node: node,
                    part: index + 1,
                    nodes: part.nodes.count,
                    owners: part.owners,
                    hasMajority: part.owners * 2 > owners.count
                )
            }
        }
    }

    /// Connected components of the graph in which all nodes are adjacent except separated pairs.
    ///
    /// Each step visits only unassigned nodes, so the work grows with the number of nodes and separated pairs.
    private static func components(of nodes: [NodeName], isApart: (NodeName, NodeName) -> Bool) -> [[NodeName]] {
        var left = nodes
        var parts: [[NodeName]] = []
        while let first = left.popLast() {
            var part = [first]
            var next = 0
            while next < part.count, !left.isEmpty {
                var apart: [NodeName] = []
                for node in left {
                    if isApart(part[next], node) { apart.append(node) } else { part.append(node) }
                }
                left = apart
                next += 1
            }
            parts.append(part.sorted())
        }
        return parts
    }
}
