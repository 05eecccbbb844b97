/// A node whose view lacks an id that other views have.
///
/// A node that knows nobody but itself has no row.
package struct UnawareFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the node that does not list the id.
    package var observer: String
    /// The node id.
    package var subjectID: String
}
