import Foundation
import Synchronization

/// An external tool to run to completion, with limits on its time and its output.
package struct ExternalProgram: Sendable {
    /// What happens to standard output and standard error.
    package enum OutputMode: Sendable {
        case separate
        /// Standard error becomes part of the output.
        case combined
        /// Standard error is discarded.
        case outputOnly
        case discarded
    }

    package struct Result: Sendable {
        /// The exit status; nil if it was killed: by a signal, at a limit, or on cancellation.
        package fileprivate(set) var status: Int32?
        package fileprivate(set) var isTimedOut = false
        package fileprivate(set) var output: [UInt8] = []
        fileprivate var errorBytes: [UInt8] = []

        package var text: String { String(decoding: output, as: UTF8.self) }
        package var errors: String { String(decoding: errorBytes, as: UTF8.self) }
        /// The last line of standard error, which usually says what failed.
        package var lastError: String? { errors.split(separator: "\n").last.map(String.init) }
    }

    private let command: [String]
    private let outputMode: OutputMode
    private let timeout: Duration?
    private var environment = Environment.withoutPasswords
    private var input: [UInt8] = []
    /// The process is killed once it has written this much to one stream.
    private var maxBytes = 128 << 20
    private var isScript = false

    /// One of the operator's tools, such as kubectl, with the operator's environment and up to 128 MiB of output.
    ///
    /// - Parameter command: the executable, as a path or a name in the search path, and its arguments.
    package init(_ command: [String], output: OutputMode = .separate, timeout: Duration?) {
        self.command = command
        outputMode = output
        self.timeout = timeout
    }

    /// A system utility whose output is parsed: it gets the C locale, a fixed search path and 64 KiB of output.
    package static func utility(_ command: [String], output: OutputMode = .combined, timeout: Duration = .seconds(3))
        -> Self
    {
        var executable = Self(command, output: output, timeout: timeout)
        executable.environment = ["PATH": "/usr/bin:/bin", "LANG": "C"]
        executable.maxBytes = 64 << 10
        return executable
    }

    /// `sh -c SCRIPT` with the whole environment of this process and up to 1 MiB of output.
    ///
    /// A script may start a daemon, so it inherits no other descriptors, and no blocked or ignored signals.
    /// One with a timeout has its own process group, so that its commands are killed with it.
    ///
    /// - Parameter arguments: `$1`, `$2` and so on.
    package static func shell(
        _ script: String,
        arguments: [String] = [],
        input: [UInt8] = [],
        output: OutputMode = .separate,
        timeout: Duration? = nil
    ) -> Self {
        var executable = Self(["sh", "-c", script, "sh"] + arguments, output: output, timeout: timeout)
        executable.environment = ProcessInfo.processInfo.environment
        executable.input = input
        executable.maxBytes = 1 << 20
        executable.isScript = true
        return executable
    }

    /// Runs the tool, without waiting for processes that it leaves running.
    ///
    /// Cancelling the task kills only a script: an interrupted repair needs kubectl to finish its step.
    ///
    /// - Throws: if it can't be started.
    package func run() async throws(SystemError) -> Result {
        let (child, streams) = try start()
        let cancellation = Cancellation()
        return await withTaskCancellationHandler {
            await BlockingWork.run { wait(for: child, streams: streams, cancellation: cancellation) }
        } onCancel: {
            if isScript { cancellation.isRequested.store(true, ordering: .relaxed) }
        }
    }

    /// Runs it on the calling thread.
    ///
    /// - Parameter sink: receives output of any length in place of the result; returning false kills the process.
    /// - Throws: if it can't be started.
    package func runBlocking(sink: ((ArraySlice<UInt8>) -> Bool)? = nil) throws(SystemError) -> Result {
        let (child, streams) = try start()
        return wait(for: child, streams: streams, sink: sink)
    }

    private final class Cancellation: Sendable {
        let isRequested = Atomic(false)
    }

    /// The pipes to a child; nil where it has /dev/null.
    private struct Streams {
        var input: (read: Int32, write: Int32)?
        var output: (read: Int32, write: Int32)?
        var errors: (read: Int32, write: Int32)?
    }

    private func start() throws(SystemError) -> (ChildProcess, Streams) {
        var streams = Streams()
        defer { Self.close([streams.output?.write, streams.errors?.write]) }
        do {
            if !input.isEmpty { streams.input = try ChildProcess.pipe() }
            if outputMode != .discarded { streams.output = try ChildProcess.pipe() }
            if outputMode == .separate { streams.errors = try ChildProcess.pipe() }
            if let pipe = streams.input { _ = fcntl(pipe.write, F_SETFL, O_NONBLOCK) }
            let child = try ChildProcess(
                command,
                environment: environment,
                input: streams.input?.read,
                output: streams.output?.write,
                errors: outputMode == .combined ? streams.output?.write : streams.errors?.write,
                closesOtherDescriptors: isScript,
                signals: isScript ? (timeout == nil ? .reset : .resetInOwnGroup) : .inherited
            )
            return (child, streams)
        } catch {
            Self.close([streams.input?.read, streams.input?.write, streams.output?.read, streams.errors?.read])
            throw error
        }
    }

    private func wait(
        for child: ChildProcess,
        streams: Streams,
        cancellation: Cancellation = Cancellation(),
        sink: ((ArraySlice<UInt8>) -> Bool)? = nil
    ) -> Result {
        var pipes = [streams.input?.write, streams.output?.read, streams.errors?.read].map {
            pollfd(fd: $0 ?? -1, events: Int16(POLLIN | POLLOUT), revents: 0)
        }
        // The read end of the input stays open until here, so that writing to it never raises SIGPIPE.
        defer { Self.close(pipes.map { $0.fd } + [streams.input?.read]) }
        let started = ContinuousClock.now
        var (result, unsent, wantsMore) = (Result(), input[...], true)
        var chunk = [UInt8](repeating: 0, count: 64 << 10)
        var pollMilliseconds: Int32 = 1
        while wantsMore, !result.isTimedOut, !cancellation.isRequested.load(ordering: .relaxed) {
            let hasEnded = !child.isRunning
            let ready = poll(&pipes, nfds_t(pipes.count), hasEnded ? 0 : pollMilliseconds)
            if hasEnded, ready == 0 {
                result.status = child.wait()
                return result
            }
            pollMilliseconds = ready > 0 ? 1 : min(pollMilliseconds * 2, 50)
            for index in pipes.indices where ready > 0 && wantsMore && pipes[index].revents != 0 {
                let descriptor = pipes[index].fd
                if descriptor == streams.input?.write {
                    let count = unsent.withUnsafeBytes { write(descriptor, $0.baseAddress, $0.count) }
                    unsent = unsent.dropFirst(max(0, count))
                    if !unsent.isEmpty { continue }
                } else if case let count = read(descriptor, &chunk, chunk.count), count > 0 {
                    if descriptor == streams.errors?.read {
                        result.errorBytes += chunk[..<count]
                    } else if let sink {
                        wantsMore = sink(chunk[..<count])
                    } else {
                        result.output += chunk[..<count]
                    }
                    if max(result.output.count, result.errorBytes.count) >= maxBytes { wantsMore = false }
                    continue
                }
                Self.close([descriptor])
                pipes[index].fd = -1
            }
            if let timeout { result.isTimedOut = started.duration(to: .now) >= timeout }
        }
        child.kill()
        return result
    }

    private static func close(_ descriptors: [Int32?]) {
        for case let descriptor? in descriptors where descriptor >= 0 { Glibc.close(descriptor) }
    }
}
