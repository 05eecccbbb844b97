/// Other addresses of a node: host names, what others call it, and its second client port.
package struct AliasFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// The address.
    package var address: String
    /// Address by which all other tables call the node.
    package var node: String
}
