import Foundation
import Subprocess
package import SystemPackage

/// An external tool to run to completion, with limits on its time and its output.
package struct ExternalProgram: Sendable {
    /// What happens to standard output and standard error.
    package enum OutputMode: Sendable {
        case separate
        /// Standard error becomes part of the output.
        case combined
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

    /// A program is started only if this many descriptors are free, which is enough for several starts at once.
    private static let spareDescriptors = 32

    /// How many descriptors this process needs to run that many programs: three pipes and a pidfd for each.
    package static func descriptors(forPrograms count: Int) -> Int { 7 * count + spareDescriptors }

    private var launch: ProcessLaunch
    private let outputMode: OutputMode
    private let timeout: Duration?
    private var input: [UInt8] = []
    /// The process is killed if it writes more than this to one stream.
    private var maxBytes = 128 << 20

    /// One of the operator's tools, such as kubectl, with the operator's environment and up to 128 MiB of output.
    ///
    /// Neither Ctrl-C nor cancellation stops the tool: an interrupted repair needs it to finish its step.
    ///
    /// - Parameter command: the executable, as a path or a name in the search path, and its arguments.
    package init(_ command: [String], output: OutputMode = .separate, timeout: Duration?) {
        launch = ProcessLaunch(command: command, environment: Environment.withoutPasswords, signals: .ignoresInterrupts)
        outputMode = output
        self.timeout = timeout
    }

    /// `sh -c SCRIPT` with the whole environment of this process and up to 1 MiB of output.
    ///
    /// Cancellation kills the script. A script with a timeout has its own process group, so that its commands are
    /// killed with it.
    ///
    /// - Parameter arguments: `$1`, `$2` and so on.
    package static func shell(
        _ script: String,
        arguments: [String] = [],
        input: [UInt8] = [],
        output: OutputMode = .separate,
        timeout: Duration? = nil
    ) -> Self {
        var program = Self(["sh", "-c", script, "sh"] + arguments, output: output, timeout: timeout)
        program.launch.environment = ProcessInfo.processInfo.environment
        program.launch.signals = timeout == nil ? .standard : .ownGroup
        program.input = input
        program.maxBytes = 1 << 20
        return program
    }

    /// Runs the program, without waiting for processes that it leaves running.
    ///
    /// - Throws: if the program can't be started.
    package func run(clock: any MonotonicClock = ContinuousClock()) async throws(Errno) -> Result {
        let process = Task { try await execute() }
        let timer = Task {
            guard let timeout, await clock.wait(for: timeout) else { return false }
            process.cancel()
            return true
        }
        let outcome = await withTaskCancellationHandler {
            await process.result
        } onCancel: {
            if launch.signals.isInterruptible { process.cancel() }
        }
        timer.cancel()
        switch outcome {
        case .success(var result):
            result.isTimedOut = await timer.value && result.status == nil
            return result
        case .failure(let error):
            let isOutputTooLarge = (error as? SubprocessError)?.code == .outputLimitExceeded
            guard isOutputTooLarge || process.isCancelled else { throw Errno(ofProcess: error) }
            return Result(isTimedOut: await timer.value)
        }
    }

    /// Runs one of the operator's tools, and exchanges data with it until the tool exits or the task is cancelled.
    ///
    /// - Parameters:
    ///   - input: the bytes for standard input, which is closed when the stream finishes.
    ///   - output: receives standard output as it arrives; `errors` receives standard error.
    /// - Throws: if the tool can't be started.
    package static func stream(
        _ command: [String],
        input: AsyncStream<[UInt8]>,
        output: @escaping @Sendable ([UInt8]) async -> Void,
        errors: @escaping @Sendable ([UInt8]) async -> Void
    ) async throws(Errno) {
        do {
            let configuration = try await Self(command, timeout: nil).configuration()
            _ = try await Subprocess.run(configuration, input: .inputWriter, output: .sequence, error: .sequence) {
                execution in
                await withTaskGroup { group in
                    group.addTask {
                        for await bytes in input { await write(bytes, to: execution.standardInputWriter) }
                        try? await execution.standardInputWriter.finish()
                    }
                    async let errorsRead: Void? = try? forward(execution.standardError, to: errors)
                    try? await forward(execution.standardOutput, to: output)
                    await errorsRead
                    group.cancelAll()
                }
            }
        } catch {
            throw Errno(ofProcess: error)
        }
    }

    private func configuration() async throws -> Configuration {
        let configuration = try await launch.configuration()
        // Descriptors are allocated from the lowest number, so the highest numbers are the last to be used.
        let limit = getdtablesize()
        let highest = (limit - Int32(Self.spareDescriptors))..<limit
        guard highest.allSatisfy({ fcntl($0, F_GETFD) < 0 }) else { throw Errno.tooManyOpenFiles }
        return configuration
    }

    private func execute() async throws -> Result {
        switch outputMode {
        case .separate:
            let run = try await execute(output: .bytes(limit: maxBytes), errors: .bytes(limit: maxBytes))
            return Result(status: run.exitStatus, output: run.standardOutput, errorBytes: run.standardError)
        case .combined:
            let run = try await execute(output: .bytes(limit: maxBytes), errors: .combinedWithOutput)
            return Result(status: run.exitStatus, output: run.standardOutput)
        case .discarded:
            return Result(status: try await execute(output: .discarded, errors: .discarded).exitStatus)
        }
    }

    private func execute<Output: OutputProtocol, Errors: ErrorOutputProtocol>(output: Output, errors: Errors)
        async throws -> ExecutionResult<Void, Output, Errors>
    {
        try await Subprocess.run(configuration(), input: .inputWriter, output: output, error: errors) {
            if !input.isEmpty { await Self.write(input, to: $0.standardInputWriter) }
        }
    }

    /// Ignores errors, because a program need not read its input.
    private static func write(_ bytes: [UInt8], to writer: StandardInputWriter) async {
        // Unlike SwiftNIO, swift-subprocess leaves SIGPIPE to its caller.
        signal(SIGPIPE, SIG_IGN)
        _ = try? await writer.write(bytes)
    }

    private static func forward(_ stream: SubprocessOutputSequence, to receiver: ([UInt8]) async -> Void) async throws {
        for try await buffer in stream {
            // A process that the tool has left running may write forever.
            try Task.checkCancellation()
            await receiver(buffer.withUnsafeBytes { Array($0) })
        }
    }
}

extension ExecutionResult {
    /// Nil if a signal killed the process.
    fileprivate var exitStatus: Int32? {
        guard case .exited(let status) = terminationStatus else { return nil }
        return status
    }
}
