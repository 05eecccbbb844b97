package import ClusterModel
import Facts
import Samples

/// A bus link that a repair has caused a node to replace, so that its age does not date an outage of the peer.
package struct RenewedLink: Sendable {
    /// How long a node may take to connect again.
    package static let reconnectTime: Duration = .seconds(2)

    let node: NodeName
    let peer: NodeID
    /// The time in which the new link is made; any later link has another cause.
    let period: ClosedRange<ContinuousClock.Instant>

    package init(from node: NodeName, to peer: NodeID, at time: ContinuousClock.Instant) {
        self.node = node
        self.peer = peer
        period = time...time + Self.reconnectTime
    }
}

extension LiveSample {
    /// Returns the sample with the ages of these links unknown.
    func omittingAges(of renewedLinks: [RenewedLink]) -> LiveSample {
        let renewalsByNode = Dictionary(grouping: renewedLinks, by: \.node)
        var sample = self
        for (index, node) in nodes.enumerated() {
            guard let renewals = renewalsByNode[node.name], let now = node.answeredAt,
                let links = node.details?.busLinks
            else { continue }
            sample.nodes[index].details?.busLinks = links.map { link in
                guard link.direction == "to", let age = link.ageMilliseconds else { return link }
                let created = now - .milliseconds(age)
                var link = link
                if renewals.contains(where: { $0.peer.text == link.peerID && $0.period.contains(created) }) {
                    link.ageMilliseconds = nil
                }
                return link
            }
        }
        return sample
    }
}
