import Foundation
import Reports
import Synchronization
import UserText

/// Results go to standard output; progress, prompts and warnings to standard error.
enum Output {
    private final class ResultBuffer: Sendable {
        let data = Mutex(Data())
    }

    /// The descriptors written to; a test binds its own for a command that it runs.
    @TaskLocal static var streams = (result: STDOUT_FILENO, errors: STDERR_FILENO)

    /// Receives the result in place of standard output.
    @TaskLocal private static var buffer: ResultBuffer?

    /// The errno of a failed write to standard output; 0 if none failed.
    private static let failure = Atomic<Int32>(0)
    private static let ignoresBrokenPipe = Atomic<Bool>(false)
    private static let hasFooter = Atomic<Bool>(false)

    /// Whether part of the result was lost.
    static var hasLostResult: Bool { failure.load(ordering: .relaxed) != 0 }

    /// From now on a closed pipe (`| head`) does not kill the process: a repair runs to completion.
    static func ignoreBrokenPipe() {
        ignoresBrokenPipe.store(true, ordering: .relaxed)
        signal(SIGPIPE, SIG_IGN)
    }

    /// Prints text for people; whatever a caller has missed, no control character reaches their terminal.
    static func result(_ text: String) {
        var text = TerminalText.guarded(text)
        // Programs that read the output expect each command on one line.
        if let width = TerminalStyle.columns(of: streams.result) {
            text = CommandFolding.applied(to: text, width: width)
        }
        result(Data(text.utf8))
    }

    /// Prints to the result of the current task, from any thread.
    static var resultPrinter: @Sendable (Data) -> Void {
        { [streams, buffer] data in
            Self.$streams.withValue(streams) { Self.$buffer.withValue(buffer) { result(data) } }
        }
    }

    static func line(_ text: String) { result(text + "\n") }

    /// Prints a format that has its own escapes.
    static func result(_ data: Data) {
        if let buffer { return buffer.data.withLock { $0 += data } }
        guard !hasLostResult else { return }
        let number = write(data, to: streams.result)
        guard number != 0 else { return }
        failure.store(number, ordering: .relaxed)
        if number == EPIPE {
            if ignoresBrokenPipe.load(ordering: .relaxed) { return }
            // The socket code disabled SIGPIPE; restore it, so that a closed pipe terminates the process as usual.
            signal(SIGPIPE, SIG_DFL)
            raise(SIGPIPE)
        }
        error("rcdoctor: the result can't be written to standard output: \(String(cString: strerror(number)))")
    }

    /// Runs a command and writes its result to a file, which stays unchanged if the command prints no result.
    static func redirect(to path: String, command: () async throws -> Void) async throws {
        try ReportFile.requireReplaceable(path)
        let collected = ResultBuffer()
        var failure: (any Error)?
        do {
            // Without a descriptor, the result is not styled for a terminal.
            try await $streams.withValue((-1, streams.errors)) {
                try await $buffer.withValue(collected) { try await command() }
            }
        } catch {
            failure = error
        }
        let data = collected.data.withLock { $0 }
        do {
            if !data.isEmpty || failure == nil { try ReportFile.write(data, to: path) }
        } catch {
            // The result may have taken an hour to compute.
            result(data)
            throw error
        }
        if let failure { throw failure }
    }

    /// Prints a line to standard error without control characters, since it may quote servers and files.
    static func error(_ line: String) {
        footer([])
        let text = line.printableLines
        // Wrap only on a terminal, so that logs can be searched with grep.
        guard isatty(streams.errors) == 1, text.hasPrefix("rcdoctor: ") else {
            _ = write(Data((text + "\n").utf8), to: streams.errors)
            return
        }
        let width = TerminalStyle.detect(streams.errors).width
        let lines = text.split(separator: "\n").map { line in
            // Don't wrap commands, which users copy.
            line.contains("rcdoctor ") || line.contains("ACL SETUSER")
                ? "\(line)\n" : TerminalText.folded(String(line), indent: 10, width: width)
        }
        _ = write(Data(lines.joined().utf8), to: streams.errors)
    }

    /// A progress message, shown only on a terminal.
    static func progress(_ line: String) {
        if isatty(streams.errors) == 1 { error(line) }
    }

    /// Overwrites the progress line on standard error; wrapping is off meanwhile, so a long one is cut.
    static func progressLine(_ text: String) {
        _ = write(Data("\r\u{1B}[K\u{1B}[?7l\(text.printable)\u{1B}[?7h".utf8), to: streams.errors)
    }

    /// Replaces the sanitized lines that a terminal shows below the output; they must fit its height.
    ///
    /// The cursor stays on an empty line above them, so they can be erased even after the window was resized.
    static func footer(_ lines: [String]) {
        guard hasFooter.exchange(!lines.isEmpty, ordering: .relaxed) || !lines.isEmpty else { return }
        let text = lines.isEmpty ? "" : "\u{1B}[?7l\n\(lines.joined(separator: "\n"))\u{1B}[?7h\u{1B}[\(lines.count)A\r"
        _ = write(Data("\r\u{1B}[J\(text)".utf8), to: streams.errors)
    }

    /// Opens /dev/null on closed standard descriptors, so that output cannot end up in a file that reuses one.
    static func reserveStandardDescriptors() {
        for descriptor in 0...2 where fcntl(Int32(descriptor), F_GETFD) == -1 {
            // Read-only, so that writing to a closed standard output still fails.
            _ = open("/dev/null", O_RDONLY)
        }
    }

    /// Returns errno, or 0 if everything was written.
    ///
    /// Foundation's own write crashes when the disk is full.
    private static func write(_ data: Data, to descriptor: Int32) -> Int32 {
        data.withUnsafeBytes { bytes in
            var written = 0
            while written < bytes.count {
                let count = Glibc.write(descriptor, bytes.baseAddress?.advanced(by: written), bytes.count - written)
                if count >= 0 {
                    written += count
                } else if errno == EAGAIN {
                    var wait = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
                    _ = poll(&wait, 1, 1000)
                } else if errno != EINTR {
                    return errno
                }
            }
            return 0
        }
    }
}
