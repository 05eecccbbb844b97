/// Other addresses at which a node answered: names, and what others call it.
package struct AliasFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// The address.
    package var address: String
    /// Address by which all other tables call the node.
    package var node: String
}
