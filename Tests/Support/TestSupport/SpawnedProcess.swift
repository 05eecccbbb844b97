import Foundation
package import Glibc
package import Platform
import SystemPackage

/// A child process that inherits nothing but its output file.
package struct SpawnedProcess: Sendable {
    private let child: ChildProcess

    package var processID: pid_t { child.processID }

    /// Starts the executable with both outputs appended to a file, or the second one to a file of its own.
    ///
    /// - Parameter environment: nil: that of this process.
    package init(
        _ executable: String,
        arguments: [String],
        output: String,
        errors: String? = nil,
        environment: [String: String]? = nil
    ) throws {
        let paths: [String] = [output, errors ?? output]
        let files: [Int32] = paths.map { open($0, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600) }
        defer { for file in files where file >= 0 { close(file) } }
        guard !files.contains(-1) else {
            throw TestError("can't open the output of \(executable): \(Errno(rawValue: errno))")
        }
        // A child that was built with a sanitizer goes by the same suppressions.
        var all = environment ?? ProcessInfo.processInfo.environment
        for name in ["ASAN_OPTIONS", "TSAN_OPTIONS"] where all[name] == nil {
            if let options = getenv(name) { all[name] = String(cString: options) }
        }
        do {
            child = try ChildProcess(
                [executable] + arguments,
                environment: all,
                output: files[0],
                errors: files[1],
                signals: .standard
            )
        } catch {
            throw TestError("can't start \(executable): \(error)")
        }
    }

    package func signal(_ number: CInt) {
        child.send(signal: number)
    }

    package var isRunning: Bool { child.termination == nil }

    /// The peak memory so far (VmHWM); 0 after the process has exited.
    package var peakKilobytes: Int {
        guard let file = fopen("/proc/\(processID)/status", "r") else { return 0 }
        defer { fclose(file) }
        var line = [CChar](repeating: 0, count: 256)
        while fgets(&line, Int32(line.count), file) != nil {
            let text = String(decoding: line.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
            guard text.hasPrefix("VmHWM:") else { continue }
            return text.split(whereSeparator: \.isWhitespace).dropFirst().first.flatMap { Int($0) } ?? 0
        }
        return 0
    }

    /// Waits for the process to end; nil on timeout.
    package func waitForEnd(_ limit: Duration) async -> ChildProcess.Termination? {
        let clock = ContinuousClock()
        let deadline = clock.now + limit
        while isRunning, clock.now < deadline { await clock.wait(for: .milliseconds(20)) }
        return child.termination
    }

    /// Runs a process to completion and throws with its output unless it succeeds.
    package static func run(_ executable: String, arguments: [String], in directory: TemporaryDirectory) async throws {
        let output = directory.file("output-of-\(executable.split(separator: "/").last ?? "program")")
        let process = try SpawnedProcess(executable, arguments: arguments, output: output)
        guard let status = await process.waitForEnd(.seconds(60)) else {
            process.signal(SIGKILL)
            throw TestError("\(executable) does not end")
        }
        guard status == .exited(status: 0) else {
            let said = directory.read("output-of-\(executable.split(separator: "/").last ?? "program")") ?? ""
            throw TestError("\(executable) \(arguments.joined(separator: " ")) failed: \(said)")
        }
    }
}
