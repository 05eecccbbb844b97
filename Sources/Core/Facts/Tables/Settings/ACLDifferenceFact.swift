package import ClusterModel

/// An ACL user that differs between a running node and the file that it loads users from at startup.
package struct ACLDifferenceFact: Fact {
    static let filledBy: [CollectorName] = [.aclFile, .configFile]

    /// Address of the node.
    package var node: NodeName
    /// Name of the user.
    package var user: String
    /// What differs: only-running, only-written, state, password, keys, channels, databases, commands or selectors.
    package var aspect: String
    /// Runtime value; NULL for passwords and where there is none.
    package var running: String?
    /// Value in the file; NULL for passwords and where there is none.
    package var written: String?
    /// The aclfile; for a node without one its config file.
    package var file: String
    /// Line of the user in it.
    package var line: Int?
}
