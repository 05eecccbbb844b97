/// Who holds the most connections to a server that accepts no more, according to the kernel: CLIENT LIST is unavailable
/// then.
package struct ConnectionHolderFact: Fact {
    static let filledBy: [CollectorName] = [.host]

    /// Address of the node.
    package var node: String
    /// Host from which most connections come.
    package var clientHost: String  // client_host
    /// Name of the program that holds them; NULL if it runs on another machine or is not visible.
    package var program: String?
    /// How many connections it holds.
    package var connections: Int
    /// Total connections.
    package var total: Int
}
