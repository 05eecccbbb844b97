package import ClusterModel

/// An entry of ACL LOG: a denied command or a failed authentication.
package struct ACLLogFact: Fact {
    static let filledBy: [CollectorName] = [.aclLog]

    /// Address of the node.
    package var node: NodeName
    /// auth, command, key or channel.
    package var reason: PublicText
    /// toplevel, multi, lua or module.
    package var context: PublicText?
    /// The command that was refused; for keys and channels only with --include-user-data.
    package var object: UserText?
    /// User name that was used; <secret> if it contains one of the passwords of the nodes.
    package var user: UserNameText?
    /// Host of the client.
    package var clientHost: AddressText?
    /// Occurrences.
    package var count: Int?
    /// How long ago the last one was, seconds.
    package var ageSeconds: Double?
}
