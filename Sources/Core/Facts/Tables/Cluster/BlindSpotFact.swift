package import ClusterModel

/// A pair of responding nodes, one of which has no working bus link to the other.
package struct BlindSpotFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the node that does not see the other.
    package var observer: NodeName
    /// Address of the node that it does not see.
    package var node: NodeName
    /// ok, pfail or fail, as the observer sees it.
    package var health: String
    /// 1 if the observer has a bus link to it.
    package var connected: Bool
    /// 1 if the other does not see the observer either.
    package var mutual: Bool
}
