import ClusterModel
package import Platform

/// A remote shell that replies to requests in sequence, through a transport tool.
package actor ShellSession {
    /// The limit on the output of one batch, well above what collectors read from a host.
    private static let maxBytes = 64 << 20
    private static let maxErrorBytes = 64 << 10

    private let command: [String]
    private let clock: any MonotonicClock
    private let deadline: ContinuousClock.Instant
    private let idleTimeout: Duration
    private let mark: String
    private let input = AsyncStream<[UInt8]>.makeStream()
    private var process: Task<Void, Never>?
    /// Ends at the timeout of a request, and is cancelled when the request is complete or has failed.
    private var timer: Task<Bool, Never>?
    private var parser: ShellReplyParser
    private var replies: [ShellReply] = []
    private var expectedReplies = 0
    private var receivedBytes = 0
    private var lastOutputTime: ContinuousClock.Instant
    private var errorOutput: [UInt8] = []
    private var failure: ShellError?
    private var errorLines: [Substring] {
        String(decoding: errorOutput, as: UTF8.self).split(whereSeparator: \.isNewline)
    }

    private init(_ command: [String], within limit: Duration, silence: Duration, clock: any MonotonicClock) {
        self.command = command
        self.clock = clock
        deadline = clock.now + limit
        idleTimeout = silence
        lastOutputTime = clock.now
        mark = "rcdoctor-" + (0..<2).map { _ in String(UInt64.random(in: .min ... .max), radix: 36) }.joined()
        parser = ShellReplyParser(mark: mark)
    }

    /// Runs `body` with a session, and then stops the transport tool.
    ///
    /// - Parameters:
    ///   - command: the transport tool, which is found in the search path, and its arguments.
    ///   - limit: how long the session may take altogether.
    ///   - silence: the inactivity timeout.
    package static func with<Result, Failure>(
        _ command: [String],
        within limit: Duration,
        silence: Duration,
        clock: any MonotonicClock = ContinuousClock(),
        body: (ShellSession) async throws(Failure) -> Result
    ) async throws(Failure) -> Result {
        let make = { ShellSession(command, within: limit, silence: silence, clock: clock) }
        let session = command.first == "ssh" ? await connected(make, clock: clock) : make()
        do {
            let result = try await body(session)
            await session.close()
            return result
        } catch {
            await session.close()
            throw error
        }
    }

    /// A session whose handshake has ended.
    ///
    /// Nothing has run in one that the server has dropped, so it can be replaced.
    private static func connected(_ make: () -> ShellSession, clock: any MonotonicClock) async -> ShellSession {
        var attempt = 1
        while true {
            await SSHHandshakes.shared.begin()
            let session = make()
            // The next request throws the same error.
            let hasFailed = (try? await session.ask([])) == nil
            let errorLines = await session.errorLines
            let wasDropped = hasFailed && SSHHandshakes.wasDropped(errorLines: errorLines)
            await SSHHandshakes.shared.end(wasDropped: wasDropped)
            guard wasDropped, attempt < SSHHandshakes.maxAttempts, await clock.wait(for: .milliseconds(100) * attempt)
            else { return session }
            await session.close()
            attempt += 1
        }
    }

    /// Runs calls and returns their replies in order, even if the task is cancelled.
    ///
    /// - Parameter functions: additional shell function definitions.
    /// - Throws: if the transport tool can't be started, exits early, times out, or prints more than 64 MiB.
    package func ask(_ calls: [any ShellCall], functions: String = "") async throws(ShellError) -> [ShellReply] {
        if let failure { throw failure }
        var script = functions + calls.map(\.line).joined()
        replies = []
        expectedReplies = calls.count
        receivedBytes = 0
        lastOutputTime = clock.now
        if process == nil {
            process = Task { await runTool() }
            script = ShellQuery.script(mark: mark) + script
            // Any login banner comes before the first mark.
            expectedReplies += 1
        }
        input.continuation.yield(Array(script.utf8))
        while replies.count < expectedReplies {
            let timeout = min(deadline, lastOutputTime + idleTimeout)
            if clock.now >= timeout { fail(because: "the remote shell timed out") }
            if let failure { throw failure }
            timer = Task { await clock.wait(until: timeout) }
            _ = await timer?.value
        }
        return Array(replies[(expectedReplies - calls.count)..<expectedReplies])
    }

    private func runTool() async {
        do {
            try await ExternalProgram.stream(
                command,
                input: input.stream,
                output: { await self.receive(output: $0) },
                errors: { await self.receive(errors: $0) }
            )
            fail(because: "the connection was closed")
        } catch {
            fail(because: "\(command.first ?? "nothing") can't be started: \(error)")
        }
    }

    private func receive(output: [UInt8]) {
        lastOutputTime = clock.now
        receivedBytes += output.count
        guard receivedBytes <= Self.maxBytes else { return fail(because: "the command output was too large") }
        replies += parser.consume(output)
        if replies.count >= expectedReplies { timer?.cancel() }
    }

    private func receive(errors: [UInt8]) { errorOutput = (errorOutput + errors).suffix(Self.maxErrorBytes) }

    /// Prefers the transport tool's error output to our own message.
    private func fail(because reason: String) {
        guard failure == nil else { return }
        failure = ShellError(errorLines.last.map { String($0.prefix(400)) } ?? reason)
        timer?.cancel()
    }

    private func close() async {
        input.continuation.finish()
        process?.cancel()
        await process?.value
    }
}

/// Splits the output of a shell into replies, each of which is followed by the line `MARK STATUS`.
private struct ShellReplyParser {
    private let delimiter: [UInt8]
    private var buffer: [UInt8] = []
    /// The number of bytes at the start of the buffer in which no delimiter begins.
    private var searched = 0

    init(mark: String) { delimiter = Array("\n\(mark) ".utf8) }

    /// Returns the replies that these bytes complete.
    mutating func consume(_ bytes: [UInt8]) -> [ShellReply] {
        buffer += bytes
        var replies: [ShellReply] = []
        var start = 0
        while let found = buffer.firstOffset(of: delimiter, in: max(start, searched)..<buffer.count),
            let end = buffer[(found + delimiter.count)...].firstIndex(of: UInt8(ascii: "\n"))
        {
            let status = Int(String(decoding: buffer[(found + delimiter.count)..<end], as: UTF8.self)) ?? 1
            replies.append(ShellReply(status: status, bytes: Array(buffer[start..<found])))
            start = end + 1
        }
        buffer.removeFirst(start)
        // The mark may have arrived only in part.
        searched = max(0, buffer.count - delimiter.count - 8)
        return replies
    }
}

/// Why a host could not be queried.
package struct ShellError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
