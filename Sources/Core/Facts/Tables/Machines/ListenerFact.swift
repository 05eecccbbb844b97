/// A TCP port on which something listens on an examined machine.
package struct ListenerFact: Fact {
    static let filledBy: [CollectorName] = [.host]

    /// Host name of the machine.
    package var machine: String
    /// Address that it is bound to; 0.0.0.0 or :: for all.
    package var address: String
    /// Port.
    package var port: Int
    /// Process id; NULL if not visible.
    package var pid: Int?
    /// Name of the program.
    package var program: String?
    /// Address of the node whose process it is; NULL for other processes.
    package var node: String?
    /// Longest queue of connections that are not accepted yet.
    package var backlog: Int?
    /// Connections in that queue now.
    package var waiting: Int?
}
