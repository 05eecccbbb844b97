/// Passwords of nodes by directive.
///
/// It has no description that shows them and is never stored.
package struct SecretVault: Sendable {
    /// The name of a new password from a file, which is stored under its user instead of a node.
    package static let newPassword = "new password"
    /// The name under which every node has the password ``given``.
    package static let givenPassword = "given password"
    /// The name of the password that a change replaces, which is stored under its user.
    package static let oldPassword = "old password"

    /// The key of a user's old and new passwords, which apply to all nodes; plans store this key in place of a node.
    package static func key(forUser user: String) -> NodeName { NodeName(user) }

    private var secrets: [NodeName: [String: Secret]] = [:]
    /// The password that the operator or a Secret gives to all nodes, and so the one that all should have.
    package var given: Secret?

    /// Returns the distinct non-empty values of a password directive across all nodes.
    package func passwords(for directive: String) -> Set<Secret> {
        Set(secrets.values.compactMap { $0[directive] }.filter { !$0.isEmpty })
    }

    package init() {}

    /// The password called `name` (requirepass, masterauth) of a node; nil if it could not be read.
    package subscript(node: NodeName, name: String) -> Secret? {
        get { name == Self.givenPassword ? given : secrets[node]?[name] }
        set { secrets[node, default: [:]][name] = newValue }
    }
}
