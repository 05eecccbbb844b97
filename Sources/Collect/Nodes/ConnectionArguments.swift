package import MachineAccess

/// The command-line arguments that reproduce the operator's connection, for use in suggested commands.
package struct ConnectionArguments: Sendable {
    /// The options that redis-cli and rcdoctor share (TLS, user, `--askpass`), quoted for a shell.
    package var options: [String] = []
    /// Further options that only rcdoctor has.
    package var ownOptions: [String] = []
    /// The environment variable that held the password, if one did.
    package var passwordVariable: String?
    package var routes = Routes()

    package init() {}
}
