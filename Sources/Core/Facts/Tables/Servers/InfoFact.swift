package import ClusterModel

/// INFO of each node, field by field, as the server wrote it.
package struct InfoFact: Fact {
    static let filledBy: [CollectorName] = [.info]
    static let indexes = [["field", "node"]]

    /// Address of the node.
    package var node: NodeName
    /// Section title, lower case, for example replication.
    package var section: PublicText
    /// Field name.
    package var field: PublicText
    /// Verbatim value.
    package var value: ValueText
}
