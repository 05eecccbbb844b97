package import ClusterModel

/// A node whose view lacks an ID that other views have.
///
/// A node that knows no other nodes has no row.
package struct UnawareFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the node that does not list the ID.
    package var observer: NodeName
    /// The node ID.
    package var subjectID: AddressText
}
