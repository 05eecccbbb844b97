package import MachineAccess

/// How the operator connected, as words for commands that are printed for the operator to run.
package struct ConnectionWords: Sendable {
    /// Options of redis-cli and rcdoctor alike: TLS, user, `--askpass`; quoted for a shell.
    package var options: [String] = []
    /// Further options that only rcdoctor has.
    package var ownOptions: [String] = []
    /// The environment variable that held the password, if one did.
    package var passwordVariable: String?
    package var routes = Routes()

    package init() {}
}
