package import ClusterModel

/// The outcome of each query to each node.
package struct CollectionFact: Fact {
    static let columnNames: ColumnNames = [\.milliseconds: "ms"]

    /// Address of the node.
    package var node: NodeName
    /// The query: connect, INFO, CONFIG GET, CLUSTER NODES and so on.
    package var collector: CollectorName
    /// ok, denied, unsupported, renamed, unreachable, timed_out or not_asked.
    package var status: CollectionStatus
    /// Time it took, in milliseconds.
    package var milliseconds: Double?
    /// The verbatim server or system error.
    package var detail: MessageText?
}
