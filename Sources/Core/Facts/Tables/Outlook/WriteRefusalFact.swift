package import ClusterModel

/// A reason for which a running master rejects or blocks writes; a master may have several.
package struct WriteRefusalFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the master.
    package var node: NodeName
    /// As in client_impact, which has only the first reason of each master.
    package var reason: OutageReason
}
