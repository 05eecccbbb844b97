/// Whether a node's ACL user has the password that some node would replicate with, by the hashes in ACL LIST (6.0+).
///
/// requirepass is not conclusive: it keeps its value when ACL SETUSER revokes that password or adds another.
package struct PasswordCheckFact: Fact {
    static let filledBy: [CollectorName] = [.aclUsers]

    /// Address of the node that would be the master.
    package var node: String
    /// Name of the user; users that need no password are left out.
    package var user: String
    /// Number of the masterauth, as in the table secret.
    package var valueNumber: Int?  // value_no
    /// 1 if it is among the user's passwords.
    package var accepted: Bool
}
