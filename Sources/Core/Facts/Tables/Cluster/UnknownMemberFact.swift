package import ClusterModel

/// A node that does not know a member of the cluster which others know.
package struct UnknownMemberFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the node that lacks it.
    package var observer: NodeName
    /// ID of the member that it lacks.
    package var id: String
    /// Address of that member.
    package var node: NodeName
    /// How many nodes know it.
    package var knownBy: Int
    /// 1 if that member responds.
    package var answered: Bool
}
