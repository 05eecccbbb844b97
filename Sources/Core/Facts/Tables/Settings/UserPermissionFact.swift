package import ClusterModel

/// Whether the user of --as-user may run a command that its library needs to start, by ACL DRYRUN (7.0+).
package struct UserPermissionFact: Fact {
    static let filledBy: [CollectorName] = [.aclUsers]

    /// Address of the node.
    package var node: NodeName
    /// Name of the user.
    package var user: UserNameText
    /// The command as in ACL rules: cluster|slots.
    package var command: PublicText
    /// 1 if the user may run it.
    package var allowed: Bool
    /// The library that needs it; NULL if none was named.
    package var library: PublicText?
}
