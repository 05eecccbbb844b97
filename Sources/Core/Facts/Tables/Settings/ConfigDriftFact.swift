package import ClusterModel

/// A setting that is not the same on all nodes of the cluster.
package struct ConfigDriftFact: Fact {
    static let filledBy: [CollectorName] = [.config, .configFile]

    /// Address of the node whose value is not the usual one.
    package var node: NodeName
    /// Directive.
    package var name: String
    /// Its value there.
    package var value: String
    /// Value on most nodes.
    package var usual: String
    /// How many nodes have the usual value.
    package var nodesUsual: Int
    /// How many nodes were queried.
    package var nodes: Int
    /// danger (it changes how the cluster behaves in a failure), capacity (memory, buffers), persistence, format
    /// (encodings) or other.
    package var kind: String
}
