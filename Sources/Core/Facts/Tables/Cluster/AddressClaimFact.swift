/// An address that is announced for a node id, with who announces it.
package struct AddressClaimFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Node id.
    package var id: String
    /// Address at which rcdoctor reached it.
    package var node: String
    /// Address that is announced, host:port.
    package var address: String
    /// Bus port that is announced.
    package var busPort: Int?
    /// How many nodes list this address.
    package var observers: Int
    /// 1 if the node announces it itself.
    package var own: Bool
    /// Id that answers at the announced address; NULL if nothing does or nobody asked.
    package var answersID: String?
    /// open, refused, timed_out, unreachable; NULL if it was not tried.
    package var result: String?
}
