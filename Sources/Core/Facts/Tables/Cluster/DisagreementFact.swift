package import ClusterModel

/// Nodes whose view differs from the consensus.
///
/// Nodes that agree have no row here.
package struct DisagreementFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the node with the differing view.
    package var observer: NodeName
    /// Node ID that it refers to.
    package var subjectID: AddressText
    /// Number of the node view.
    package var nodeView: Int
}
