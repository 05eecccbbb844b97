package import ClusterModel
package import Examination
import Nodes

extension Examination {
    /// The seeds for the scans during a repair, without the nodes that are permanently lost.
    package func seedsForRescans(from seeds: [Endpoint]) -> [Endpoint] {
        var known = seeds.filter { lost?.contains(NodeName($0)) != true }
        if known.isEmpty { known = servers.prefix(1).map(\.endpoint) }
        // After CLUSTER FORGET of a foreign node's old ID, that node may no longer be listed anywhere.
        let foreignNodes = sample.nodes.filter { $0.state == .answered && $0.isLoneNode }
        return known + foreignNodes.map(\.endpoint).filter { !known.contains($0) }
    }
}
