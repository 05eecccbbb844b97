import Glibc

/// The result of one of the operator's own programs, such as kubectl, run with the operator's environment.
package struct ToolOutput: Sendable {
    /// Exit status; nil if it was killed, on a timeout or for too much output.
    package let status: Int32?
    package let output: [UInt8]
    package let errors: String

    private static let maxBytes = 128 << 20

    /// Runs a program of the search path, without a shell and with an empty input.
    ///
    /// - Parameter joinsErrors: standard error goes to `output`, too.
    /// - Throws: if it can't be started.
    package static func of(
        _ command: [String],
        within limit: Duration,
        joinsErrors: Bool = false
    ) async throws(SystemError) -> ToolOutput {
        let (output, errors) = (try ChildProcess.pipe(), try ChildProcess.pipe())
        defer { for descriptor in [output.read, errors.read] { close(descriptor) } }
        let child: ChildProcess
        do {
            defer { for descriptor in [output.write, errors.write] { close(descriptor) } }
            child = try ChildProcess(command, output: output.write, errors: joinsErrors ? output.write : errors.write)
        }
        return await BlockingWork.run {
            let (streams, isComplete) = read([output.read, errors.read], until: .now + limit)
            return ToolOutput(
                status: isComplete ? child.wait() : child.kill(),
                output: streams[0],
                errors: String(decoding: streams[1], as: UTF8.self)
            )
        }
    }

    private static func read(_ descriptors: [Int32], until end: ContinuousClock.Instant) -> ([[UInt8]], Bool) {
        var waits = descriptors.map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
        var streams = descriptors.map { _ in [UInt8]() }
        var chunk = [UInt8](repeating: 0, count: 64 << 10)
        while waits.contains(where: { $0.fd >= 0 }) {
            let left = (end - .now) / .milliseconds(1)
            guard left > 0, streams.allSatisfy({ $0.count < maxBytes }) else { return (streams, false) }
            guard poll(&waits, nfds_t(waits.count), Int32(left) + 1) > 0 else { continue }
            for index in waits.indices where waits[index].revents != 0 {
                let count = Glibc.read(waits[index].fd, &chunk, chunk.count)
                if count > 0 { streams[index] += chunk[..<count] } else { waits[index].fd = -1 }
            }
        }
        return (streams, true)
    }
}
