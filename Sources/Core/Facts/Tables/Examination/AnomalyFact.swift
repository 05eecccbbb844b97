package import ClusterModel

/// An abnormal status or ongoing error that a server reports, whatever the cause.
package struct AnomalyFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// Field of INFO, or command.
    package var name: String
    /// The node and command, or other source, that reported it.
    package var source: String
    /// Verbatim text.
    package var text: String
}
