import ClusterModel
import Facts

/// Pairs of nodes that both responded, where one has lost its link to the other or flags it as failing.
///
/// Only such pairs have rows; the consensus is expanded per observer only if it is unhealthy.
enum BlindSpotDerivation {
    static func derive(from views: Views) -> [BlindSpotFact] {
        var spots: [Pair: Views.NodeView] = [:]
        for (id, own) in views.own {
            if let consensus = views.consensus[id], isBad(consensus) {
                for observer in views.agreeingObservers(about: id) {
                    spots[Pair(observer, node: own.subject)] = consensus
                }
            }
            for (observer, nodeView) in views.disagreements[id] ?? [] where isBad(nodeView) {
                spots[Pair(observer, node: own.subject)] = nodeView
            }
        }
        return spots.sorted { ($0.key.observer, $0.key.node) < ($1.key.observer, $1.key.node) }.map { pair, nodeView in
            BlindSpotFact(
                observer: pair.observer,
                node: pair.node,
                health: nodeView.health,
                connected: nodeView.connected,
                mutual: spots[Pair(pair.node, node: pair.observer)] != nil
            )
        }
    }

    private struct Pair: Hashable {
        let observer: NodeName
        let node: NodeName

        init(_ observer: NodeName, node: NodeName) {
            self.observer = observer
            self.node = node
        }
    }

    /// A node in handshake is still joining, and an ID without an address is a ghost.
    private static func isBad(_ nodeView: Views.NodeView) -> Bool {
        nodeView.isFailing || (nodeView.health == "ok" && !nodeView.connected)
    }
}
