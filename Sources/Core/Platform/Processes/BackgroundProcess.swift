import Glibc
package import SystemPackage

/// A child process that is killed when this process exits for any reason.
///
/// Ctrl-C does not reach the child, so it stays available while a repair finishes its step.
package struct BackgroundProcess: Sendable {
    /// The shell waits for EOF on a pipe, which the kernel closes after SIGKILL too, and kills its process group.
    private static let script = #""$@" </dev/null & exec >/dev/null 2>&1; read -r _; kill -KILL 0"#

    private let shell: ChildProcess
    private let input: Int32
    private let output: Int32

    /// - Parameter command: an executable in the search path, and its arguments.
    package init(_ command: [String]) throws(Errno) {
        let input = try ChildProcess.pipe()
        let output = try ChildProcess.pipe()
        defer { for descriptor in [input.read, output.write] { close(descriptor) } }
        do {
            shell = try ChildProcess(
                ["/bin/sh", "-c", Self.script, "sh"] + command,
                input: input.read,
                output: output.write,
                errors: output.write,
                signals: .detached
            )
        } catch {
            for descriptor in [input.write, output.read] { close(descriptor) }
            throw error
        }
        self.input = input.write
        self.output = output.read
        _ = fcntl(self.output, F_SETFL, O_NONBLOCK)
    }

    /// Returns the output of both streams since the last call, without blocking.
    package func read() -> (text: String, hasEnded: Bool) {
        var bytes: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 4096)
        while true {
            let count = Glibc.read(output, &chunk, chunk.count)
            guard count > 0 else { return (String(decoding: bytes, as: UTF8.self), count == 0) }
            bytes += chunk[..<count]
        }
    }

    /// To be called once.
    package func stop() {
        for descriptor in [input, output] { close(descriptor) }
        _ = shell.wait()
    }
}
