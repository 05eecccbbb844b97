import Foundation

/// The environment variables of this run.
package enum Environment {
    /// Those of the process, unless a test has bound others for a command that it runs.
    @TaskLocal package static var variables = ProcessInfo.processInfo.environment

    /// For programs that need the operator's agent and settings, but no password of a server.
    package static var withoutPasswords: [String: String] {
        variables.filter { !["REDISCLI_AUTH", "VALKEYCLI_AUTH"].contains($0.key) }
    }
}
