package import ClusterModel

/// A command that every server of its version has and this one does not: `rename-command` removed it.
///
/// Only commands that Sentinels and replicas need are checked.
package struct MissingCommandFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// The command, in lower case.
    package var command: PublicText
}
