package import ClusterModel

/// How often a node responded with an error, by its first word (6.2+).
package struct ErrorStatFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// First word of the error: MOVED, NOAUTH, OOM and so on.
    package var error: String
    /// How often since the start or CONFIG RESETSTAT; the table `counter` shows whether the errors continue.
    package var count: Int
}
