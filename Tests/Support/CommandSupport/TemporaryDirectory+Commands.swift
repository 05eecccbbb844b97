import Commands
import Glibc
import Platform
package import TestSupport

extension TemporaryDirectory {
    /// Runs a command in this process with the directory as its home, which is much cheaper than `doctor`.
    ///
    /// Not for what depends on a process of its own: signals, standard input, limits, the working directory.
    package func run(_ arguments: [String], environment more: [String: String] = [:]) async throws -> ProcessRun {
        let files = try TemporaryDirectory("run")
        defer { files.remove() }
        let streams = ["output", "errors"].map {
            open(files.file($0), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        }
        defer { for stream in streams { close(stream) } }
        let started = ContinuousClock.now
        let status = await Environment.$variables.withValue(environment.merging(more) { $1 }) {
            await Program.run(arguments, output: streams[0], errors: streams[1])
        }
        return ProcessRun(exit: Int(status), outputsIn: files, started: started)
    }
}
