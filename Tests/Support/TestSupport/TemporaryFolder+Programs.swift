import Glibc

/// Programs that are at home in the folder.
extension TemporaryFolder {
    /// Nothing but what is needed, so that no setting of the user's own account gets in.
    package var environment: [String: String] {
        [
            "PATH": getenv("PATH").map { String(cString: $0) } ?? "/usr/bin:/bin",
            "HOME": path,
            "LANG": "C.UTF-8",
        ].merging(BusyMachine.environment) { $1 }
    }

    /// Starts the built `rcdoctor`.
    package func startDoctor(
        _ arguments: [String],
        environment more: [String: String] = [:]
    ) throws -> ProgramRun.Running {
        try ProgramRun.start(
            try BuiltBinary.path(),
            arguments + BusyMachine.options(for: arguments),
            environment: environment.merging(more) { $1 }
        )
    }

    /// Runs it to its end.
    package func doctor(
        _ arguments: [String],
        environment more: [String: String] = [:]
    ) async throws -> ProgramRun {
        try await startDoctor(arguments, environment: more).end()
    }
}
