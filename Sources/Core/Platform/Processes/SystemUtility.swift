import Glibc
package import SystemPackage

/// A system utility whose output is parsed, such as `ss` or `tar`; it gets the C locale and a fixed search path.
///
/// The calling thread is blocked until the utility ends.
package struct SystemUtility {
    private static let maxTextBytes = 64 << 10

    private let command: [String]
    private let timeout: Duration

    /// - Parameter command: the path of the executable, and its arguments.
    package init(_ command: [String], timeout: Duration = .seconds(3)) {
        self.command = command
        self.timeout = timeout
    }

    /// Returns about the first 64 KiB of both output streams, and the exit status, which is nil at a limit.
    ///
    /// - Throws: if the utility can't be started.
    package func run() throws(Errno) -> (text: String, status: Int32?) {
        var bytes: [UInt8] = []
        var text: String { String(decoding: bytes, as: UTF8.self) }
        let pipe = try ChildProcess.pipe()
        defer { close(pipe.read) }
        let process = try start(output: pipe.write)
        let deadline = ContinuousClock.now + timeout
        var output = pollfd(fd: pipe.read, events: Int16(POLLIN), revents: 0)
        var chunk = [UInt8](repeating: 0, count: 64 << 10)
        while ContinuousClock.now < deadline, bytes.count < Self.maxTextBytes {
            let hasEnded = process.termination != nil
            guard poll(&output, 1, hasEnded ? 0 : 2) > 0 else {
                if hasEnded { return (text, process.wait()) }
                continue
            }
            let count = read(pipe.read, &chunk, chunk.count)
            // `poll` ignores a negative descriptor, and then only waits.
            if count == 0 { output.fd = -1 }
            if count > 0 { bytes += chunk[..<count] }
        }
        process.send(signal: SIGKILL)
        return (text, nil)
    }

    /// Closes `output`, even on failure.
    private func start(output: Int32) throws(Errno) -> ChildProcess {
        defer { close(output) }
        return try ChildProcess(
            command,
            environment: ["PATH": "/usr/bin:/bin", "LANG": "C"],
            output: output,
            errors: output,
            signals: .ownGroup
        )
    }
}
