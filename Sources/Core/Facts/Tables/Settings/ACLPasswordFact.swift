package import ClusterModel

/// Each password that an ACL user accepts, as a number that stands for its hash.
///
/// requirepass does not show what is accepted: that setting keeps its value when ACL SETUSER removes the password.
package struct ACLPasswordFact: Fact {
    static let filledBy: [CollectorName] = [.aclUsers, .aclFile, .configFile]

    /// Address of the node.
    package var node: NodeName
    /// live, or the path of the aclfile or config file.
    package var origin: PathText
    /// Name of the user.
    package var user: UserNameText
    /// Number of the password, as in the table secret; NULL if the password can't be compared.
    package var valueNo: Int?
}
