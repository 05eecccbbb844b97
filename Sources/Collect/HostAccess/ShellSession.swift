import ClusterModel
import Foundation
import Glibc
import Platform

/// A remote shell that replies to requests in sequence, through a transport tool.
package struct ShellSession: Sendable {
    /// The limit on the output of one batch, well above what collectors read from a host.
    private static let maxBytes = 64 << 20

    private let process: ChildProcess
    private let input: Int32
    private let output: Int32
    private let errors: Int32
    private let mark: String
    private let deadline: ContinuousClock.Instant
    private let idleTimeout: Duration

    /// Starts the executable, found in the search path, without a local shell.
    ///
    /// - Parameters:
    ///   - limit: how long it may take altogether.
    ///   - silence: the inactivity timeout.
    package init(_ command: [String], within limit: Duration, silence: Duration) throws(ShellError) {
        deadline = .now + limit
        self.idleTimeout = silence
        mark = "rcdoctor-" + (0..<2).map { _ in String(UInt64.random(in: .min ... .max), radix: 36) }.joined()
        var pipes: [(read: Int32, write: Int32)] = []
        do {
            for _ in 0..<3 { pipes.append(try ChildProcess.pipe()) }
            process = try ChildProcess(
                command,
                input: pipes[0].read,
                output: pipes[1].write,
                errors: pipes[2].write,
                closesOtherDescriptors: true
            )
        } catch {
            for descriptor in pipes.flatMap({ [$0.read, $0.write] }) { Glibc.close(descriptor) }
            throw ShellError("\(command.first ?? "nothing") can't be started: \(error)")
        }
        for descriptor in [pipes[0].read, pipes[1].write, pipes[2].write] { Glibc.close(descriptor) }
        (input, output, errors) = (pipes[0].write, pipes[1].read, pipes[2].read)
        for descriptor in [input, output, errors] { _ = fcntl(descriptor, F_SETFL, O_NONBLOCK) }
    }

    package func close() {
        for descriptor in [input, output, errors] { Glibc.close(descriptor) }
        process.terminate()
    }

    /// Runs calls and returns their replies in order; after a failure, those received so far along with the error.
    ///
    /// - Parameters:
    ///   - isFirst: whether to send the script first.
    ///   - functions: additional shell function definitions.
    package func ask(
        _ queries: [any ShellCall],
        isFirst: Bool,
        functions: String = ""
    ) async -> (answers: [ShellReply], failure: ShellError?) {
        let script = (isFirst ? ShellQuery.script(mark: mark) + functions : "") + queries.map(\.line).joined()
        // The exchange blocks, so it must not run on the cooperative thread pool.
        return await BlockingWork.run {
            var exchange = ShellExchange(
                session: self,
                left: Array(script.utf8)[...],
                wanted: queries.count + (isFirst ? 1 : 0)
            )
            let failure = exchange.run()
            // Any login banner comes before the first mark.
            return (Array(isFirst ? exchange.answers.dropFirst() : exchange.answers[...]), failure)
        }
    }

    /// Writes and reads concurrently to avoid deadlock.
    private struct ShellExchange {
        let session: ShellSession
        var left: ArraySlice<UInt8>
        let wanted: Int
        var answers: [ShellReply] = []
        private var outputBuffer: [UInt8] = []
        private var errorOutput: [UInt8] = []
        private var lastOutputTime = ContinuousClock.now
        private var searched = 0
        private var total = 0
        private var isErrorStreamClosed = false
        private let delimiter: [UInt8]

        init(session: ShellSession, left: ArraySlice<UInt8>, wanted: Int) {
            self.session = session
            self.left = left
            self.wanted = wanted
            delimiter = Array("\n\(session.mark) ".utf8)
        }

        mutating func run() -> ShellError? {
            while answers.count < wanted {
                let rest = (min(session.deadline, lastOutputTime + session.idleTimeout) - ContinuousClock.now)
                    .milliseconds
                guard rest > 0 else { return failure("the remote shell timed out") }
                var waits = [
                    pollfd(fd: left.isEmpty ? -1 : session.input, events: Int16(POLLOUT), revents: 0),
                    pollfd(fd: session.output, events: Int16(POLLIN), revents: 0),
                    pollfd(fd: isErrorStreamClosed ? -1 : session.errors, events: Int16(POLLIN), revents: 0),
                ]
                guard poll(&waits, 3, Int32(min(rest, 60_000))) >= 0 || errno == EINTR else {
                    return failure("the connection was lost")
                }
                if waits[0].revents != 0, !write() { left = [] }
                if waits[2].revents != 0 { isErrorStreamClosed = Self.read(session.errors, into: &errorOutput) == nil }
                if waits[1].revents != 0 {
                    guard let count = Self.read(session.output, into: &outputBuffer) else {
                        while let count = Self.read(session.errors, into: &errorOutput), count > 0 {}
                        return failure("the connection was closed")
                    }
                    if count > 0 { lastOutputTime = .now }
                    total += count
                    guard total <= ShellSession.maxBytes else { return failure("the command output was too large") }
                    extractAnswers()
                }
            }
            return nil
        }

        /// Prefers the local tool's error output to our own message.
        private func failure(_ message: String) -> ShellError {
            let lines = String(decoding: errorOutput, as: UTF8.self).split(whereSeparator: \.isNewline)
            return ShellError(lines.last.map { String($0.prefix(400)) } ?? message)
        }

        private mutating func write() -> Bool {
            let count = left.withUnsafeBytes { Glibc.write(session.input, $0.baseAddress, $0.count) }
            if count > 0 { left = left.dropFirst(count) }
            return count > 0 || errno == EAGAIN
        }

        /// Nil at EOF.
        private static func read(_ descriptor: Int32, into bytes: inout [UInt8]) -> Int? {
            var chunk = [UInt8](repeating: 0, count: 64 << 10)
            let count = Glibc.read(descriptor, &chunk, chunk.count)
            if count > 0 { bytes += chunk[..<count] }
            return count > 0 ? count : count < 0 && errno == EAGAIN ? 0 : nil
        }

        /// Extracts the complete replies.
        private mutating func extractAnswers() {
            var start = 0
            while let found = outputBuffer.firstOffset(of: delimiter, in: max(start, searched)..<outputBuffer.count),
                let end = outputBuffer[(found + delimiter.count)...].firstIndex(of: UInt8(ascii: "\n"))
            {
                let status = Int(String(decoding: outputBuffer[(found + delimiter.count)..<end], as: UTF8.self)) ?? 1
                answers.append(ShellReply(status: status, bytes: Array(outputBuffer[start..<found])))
                start = end + 1
                searched = start
            }
            outputBuffer.removeFirst(start)
            // The mark may have arrived only in part.
            searched = max(0, outputBuffer.count - delimiter.count - 8)
        }
    }
}

/// Why a host could not be queried.
package struct ShellError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
