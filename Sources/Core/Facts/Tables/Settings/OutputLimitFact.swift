package import ClusterModel

/// An output buffer limit (client-output-buffer-limit), one row for each class of clients.
package struct OutputLimitFact: Fact {
    static let filledBy: [CollectorName] = [.config]

    /// Address of the node.
    package var node: NodeName
    /// normal, replica or pubsub.
    package var kind: String
    /// A client above this is disconnected at once; 0 for no limit.
    package var hardBytes: Int
    /// A client that stays above this is disconnected; 0 for no limit.
    package var softBytes: Int
    /// For how long it may stay above it.
    package var softSeconds: Int
}
