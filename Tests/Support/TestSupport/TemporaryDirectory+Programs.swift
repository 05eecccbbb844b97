import Foundation
import Platform

/// Processes that use the directory as their home.
extension TemporaryDirectory {
    /// A minimal environment, so that the user's own settings have no effect.
    package var environment: [String: String] {
        [
            "PATH": getenv("PATH").map { String(cString: $0) } ?? "/usr/bin:/bin",
            "HOME": path,
            "LANG": "C.UTF-8",
        ].merging(BusyHost.environment) { $1 }
    }

    /// The processes whose working directory is this one, or below it.
    package var processIDs: [Int32] {
        let files = FileManager.default
        let prefix = URL(filePath: path).resolvingSymlinksInPath().path + "/"
        return FileTree().names(in: "/proc").compactMap { Int32($0) }.filter {
            (try? files.destinationOfSymbolicLink(atPath: "/proc/\($0)/cwd") + "/")?.hasPrefix(prefix) == true
        }
    }

    /// Kills them, and waits for their last threads: until then their ports accept connections.
    func killProcesses() {
        for process in processIDs.filter({ kill($0, SIGKILL) == 0 }) {
            while let status = try? String(contentsOfFile: "/proc/\(process)/status", encoding: .utf8),
                !(status.contains("State:\tZ") && status.contains("Threads:\t1\n"))
            {
                usleep(2_000)
            }
        }
    }

    /// Starts the built `rcdoctor`.
    package func startDoctor(
        _ arguments: [String],
        environment more: [String: String] = [:]
    ) throws -> ProcessRun.Running {
        try ProcessRun.start(
            try BuiltBinary.path(),
            arguments: arguments,
            environment: environment.merging(more) { $1 }
        )
    }

    /// Runs it to completion.
    package func doctor(
        _ arguments: [String],
        environment more: [String: String] = [:]
    ) async throws -> ProcessRun {
        try await startDoctor(arguments, environment: more).end()
    }
}
