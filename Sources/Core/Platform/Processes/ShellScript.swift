import Subprocess

/// Runs `sh -c SCRIPT` to its end; cancelling the task kills it.
///
/// Both functions throw if sh can't be started.
package enum ShellScript {
    package struct Result: Sendable {
        package let succeeded: Bool
        package let output: String
        /// The last line of standard error, which usually says what failed.
        package let lastError: String?
    }

    /// Collects up to 1 MB of each output, and throws beyond that.
    ///
    /// - Parameter arguments: `$1`, `$2` and so on.
    package static func result(of script: String, arguments: [String]) async throws -> Result {
        let result = try await Subprocess.run(
            .name("sh"),
            arguments: Arguments(["-c", script, "sh"] + arguments),
            output: .string(limit: 1 << 20),
            error: .string(limit: 1 << 20)
        )
        return Result(
            succeeded: result.terminationStatus.isSuccess,
            output: result.standardOutput,
            lastError: result.standardError.split(separator: "\n").last.map(String.init)
        )
    }

    /// Discards the output, so a program that the script leaves running is not waited for.
    ///
    /// - Returns: whether it exited with 0.
    @discardableResult
    package static func run(_ script: String, arguments: [String] = [], input: String = "") async throws -> Bool {
        try await Subprocess.run(
            .name("sh"),
            arguments: Arguments(["-c", script, "sh"] + arguments),
            input: .string(input),
            output: .discarded,
            error: .discarded
        ).terminationStatus.isSuccess
    }
}
