package import ClusterModel

/// An address that is announced for a node ID, with who announces it.
package struct AddressClaimFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Node ID.
    package var id: String
    /// Address at which rcdoctor reached it.
    package var node: NodeName
    /// Address that is announced, host:port.
    package var address: String
    /// Bus port that is announced.
    package var busPort: Int?
    /// How many nodes list this address.
    package var observers: Int
    /// 1 if the node announces it itself.
    package var own: Bool
    /// Node ID found at the announced address; NULL if there was no response or no attempt.
    package var answersID: String?
    /// open, refused, timed_out, unreachable; NULL if it was not tried.
    package var result: String?
}
