import Glibc

/// A program that runs beside this process and ends with it, however this process ends.
///
/// Ctrl-C does not reach it, so it still serves while a repair finishes its step.
package struct BackgroundProcess: Sendable {
    /// The shell waits for the end of a pipe, which the kernel closes after SIGKILL too, and kills its process group.
    private static let script = #""$@" </dev/null & exec >/dev/null 2>&1; read -r _; kill -KILL 0"#

    private let shell: ChildProcess
    private let input: Int32
    private let output: Int32

    /// - Parameter command: a program of the search path, and its arguments.
    package init(_ command: [String]) throws(SystemError) {
        let (input, output) = (try ChildProcess.pipe(), try ChildProcess.pipe())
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
        (self.input, self.output) = (input.write, output.read)
        _ = fcntl(self.output, F_SETFL, O_NONBLOCK)
    }

    /// What it has printed since the last call, on both streams; does not wait.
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
        shell.wait()
    }
}
