/// Nodes whose view differs from the consensus.
///
/// Nodes that agree have no row here.
package struct DisagreementFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the node that holds it.
    package var observer: String
    /// Node id that it is about.
    package var subjectID: String
    /// Number of the node view.
    package var nodeView: Int
}
