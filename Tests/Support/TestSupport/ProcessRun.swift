import Glibc
import Platform

/// The output and exit status of a finished process.
package struct ProcessRun: Sendable {
    /// The exit code; the negated signal number if a signal killed the process.
    package let exit: Int
    package let output: String
    package let errors: String
    package let seconds: Double

    /// - Parameter directory: has the files `output` and `errors`.
    package init(exit: Int, outputsIn directory: TemporaryDirectory, started: ContinuousClock.Instant) {
        self.exit = exit
        output = directory.read("output") ?? ""
        errors = directory.read("errors") ?? ""
        seconds = started.duration(to: .now) / .seconds(1)
    }

    /// Both outputs.
    package var text: String { output + errors }

    /// A running process.
    package struct Running: Sendable {
        package let process: SpawnedProcess
        private let started = ContinuousClock.now
        private let name: String
        private let directory: TemporaryDirectory

        init(_ executable: String, arguments: [String], environment: [String: String]?) throws {
            name = executable.split(separator: "/").last.map(String.init) ?? executable
            directory = try TemporaryDirectory("run")
            process = try SpawnedProcess(
                executable,
                arguments: arguments,
                output: directory.file("output"),
                errors: directory.file("errors"),
                environment: environment
            )
        }

        /// The output so far.
        package var output: String { directory.read("output") ?? "" }
        /// What the process has written to standard error so far.
        package var errors: String { directory.read("errors") ?? "" }

        /// As ``end(within:)``, and how much memory it had at most, in megabytes.
        package func endMeasured(within limit: Duration = .seconds(300)) async throws -> (
            run: ProcessRun, megabytes: Int
        ) {
            let watch = Task { [process] in
                var peak = 0
                while !Task.isCancelled, process.isRunning {
                    peak = max(peak, process.peakKilobytes)
                    try? await Task.sleep(for: .milliseconds(50))
                }
                return peak
            }
            do {
                let run = try await end(within: limit)
                watch.cancel()
                return (run, await watch.value >> 10)
            } catch {
                watch.cancel()
                throw error
            }
        }

        /// Waits for the process to exit, or kills it and throws after a timeout that allows for a busy host.
        package func end(within limit: Duration = .seconds(300)) async throws -> ProcessRun {
            defer { directory.remove() }
            guard let termination = await process.waitForEnd(limit) else {
                process.signal(SIGKILL)
                _ = await process.waitForEnd(.seconds(2))
                throw TestError("\(name) does not end within \(limit): \(output)")
            }
            switch termination {
            case .exited(let status): return ProcessRun(exit: Int(status), outputsIn: directory, started: started)
            case .killed(let signal): return ProcessRun(exit: -Int(signal), outputsIn: directory, started: started)
            }
        }
    }

    /// Starts a process with both outputs kept apart.
    package static func start(
        _ executable: String,
        arguments: [String],
        environment: [String: String]? = nil
    ) throws -> Running {
        try Running(executable, arguments: arguments, environment: environment)
    }
}

extension ProcessRun {
    /// What follows `--only` in the commands that `fix` has printed for choices.
    package var choices: [String] {
        output.matches(of: /--only '?([^ ']+)/).map { String($0.1) }
    }
}
