import Foundation

/// The environment variables of this run.
package enum Environment {
    /// The variables of the process, unless a test overrides them.
    @TaskLocal package static var variables = ProcessInfo.processInfo.environment

    /// For tools that need the operator's agent and settings, but no password of a server.
    package static var withoutPasswords: [String: String] {
        variables.filter { !["REDISCLI_AUTH", "VALKEYCLI_AUTH"].contains($0.key) }
    }
}
