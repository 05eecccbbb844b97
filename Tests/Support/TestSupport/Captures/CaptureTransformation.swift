import Foundation

/// Rewrites a capture as another network or tool would have recorded it, with `scripts/transform-capture`.
package enum CaptureTransformation {
    /// Returns the files that it wrote.
    package static func apply(_ name: String, to capture: String, in directory: TemporaryDirectory) async throws
        -> [String]
    {
        try await run([name, capture, directory.path])
    }

    package static func names() async throws -> [String] { try await run(["--list"]) }

    private static func run(_ arguments: [String]) async throws -> [String] {
        let script = try ProjectDirectory.url().appending(path: "scripts/transform-capture").path
        let run = try await ProcessRun.start(
            script,
            arguments: arguments,
            environment: ProcessInfo.processInfo.environment
        ).end()
        guard run.exit == 0 else { throw TestError("transform-capture \(arguments): \(run.errors)") }
        return run.output.split(separator: "\n").map(String.init)
    }
}
