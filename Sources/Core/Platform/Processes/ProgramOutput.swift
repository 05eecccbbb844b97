import Glibc

/// The output of a harmless program call, such as a version query.
package struct ProgramOutput: Sendable {
    /// Exit status; nil if it was killed, including on timeout.
    package let status: Int32?
    /// Combined stdout and stderr, the first 64 kB.
    package let text: String

    private static let limit = 64 << 10

    /// Runs a program without a shell, with an empty input and next to no environment; nil if it can't be started.
    ///
    /// - Parameter sink: gets standard output of any length in place of `text`; false from it kills the program.
    package static func of(
        _ path: String,
        arguments: [String],
        seconds: Int = 3,
        sink: ((ArraySlice<UInt8>) -> Bool)? = nil
    ) -> ProgramOutput? {
        guard let pipe = try? ChildProcess.pipe() else { return nil }
        defer { close(pipe.read) }
        let child = try? ChildProcess(
            [path] + arguments,
            environment: ["PATH": "/usr/bin:/bin", "LANG": "C"],
            output: pipe.write,
            errors: sink == nil ? pipe.write : nil
        )
        close(pipe.write)
        guard let child else { return nil }
        var bytes: [UInt8] = []
        let isDone = read(pipe.read, until: .now + .seconds(seconds)) { chunk in
            if let sink { return sink(chunk) }
            bytes += chunk
            return bytes.count < limit
        }
        let text = String(decoding: bytes, as: UTF8.self)
        return ProgramOutput(status: isDone ? child.wait() : child.kill(), text: text)
    }

    /// Whether the output was read to its end.
    private static func read(
        _ descriptor: Int32,
        until end: ContinuousClock.Instant,
        into sink: (ArraySlice<UInt8>) -> Bool
    ) -> Bool {
        var chunk = [UInt8](repeating: 0, count: limit)
        while true {
            var wait = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
            let left = (end - ContinuousClock.now).milliseconds
            guard left > 0, poll(&wait, 1, Int32(min(left, 120_000))) > 0 else { return false }
            let count = Glibc.read(descriptor, &chunk, chunk.count)
            guard count > 0 else { return true }
            guard sink(chunk[..<count]) else { return false }
        }
    }
}
