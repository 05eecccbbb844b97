import Dispatch
import Glibc
import Subprocess
import Synchronization
package import SystemPackage

/// A process that synchronous code starts and waits for; asynchronous code uses ``ExternalProgram``.
///
/// swift-subprocess starts and reaps the process. Its `run` needs a thread of the cooperative pool to return, and
/// synchronous callers may block all of those threads. This class therefore asks the kernel for the exit status.
package final class ChildProcess: Sendable {
    /// How a process has ended.
    package enum Termination: Equatable, Sendable {
        case exited(status: Int32)
        case killed(signal: Int32)
    }

    package let processID: Int32
    private let hasOwnGroup: Bool
    /// Until this stream is finished, the process is not reaped, so its ID can't be reused.
    private let reaping: AsyncStream<Void>.Continuation
    private let knownTermination = Mutex<Termination?>(nil)

    /// Starts a process, which keeps running if this object is released.
    ///
    /// - Parameters:
    ///   - command: the executable, as a path or a name in the search path, and its arguments.
    ///   - input: a descriptor that the caller must close, like `output` and `errors`; nil for /dev/null.
    /// - Throws: if the process can't be started.
    package init(
        _ command: [String],
        environment: [String: String] = Environment.withoutPasswords,
        input: Int32? = nil,
        output: Int32? = nil,
        errors: Int32? = nil,
        signals: SignalPolicy
    ) throws(Errno) {
        let null = open("/dev/null", O_RDWR | O_CLOEXEC)
        guard null >= 0 else { throw Errno(rawValue: errno) }
        defer { close(null) }
        let launch = ProcessLaunch(command: command, environment: environment, signals: signals)
        let (untilReaping, reaping) = AsyncStream<Void>.makeStream()
        let start = PendingStart()
        Task.detached(executorPreference: DedicatedExecutor()) {
            do {
                _ = try await Subprocess.run(
                    launch.configuration(),
                    input: .fileDescriptor(FileDescriptor(rawValue: input ?? null), closeAfterSpawningProcess: false),
                    output: .fileDescriptor(FileDescriptor(rawValue: output ?? null), closeAfterSpawningProcess: false),
                    error: .fileDescriptor(FileDescriptor(rawValue: errors ?? null), closeAfterSpawningProcess: false)
                ) { execution in
                    start.complete(with: .success(execution.processIdentifier.value))
                    for await _ in untilReaping {}
                }
            } catch {
                start.complete(with: .failure(Errno(ofProcess: error)))
            }
        }
        processID = try start.waitForProcessID()
        hasOwnGroup = signals.hasOwnGroup
        self.reaping = reaping
    }

    deinit { reaping.finish() }

    /// Creates a pipe; the caller must close both ends.
    package static func pipe() throws(Errno) -> (read: Int32, write: Int32) {
        var ends: [Int32] = [-1, -1]
        guard Glibc.pipe(&ends) == 0 else { throw Errno(rawValue: errno) }
        return (ends[0], ends[1])
    }

    /// Nil while the process runs.
    package var termination: Termination? {
        knownTermination.withLock { known in
            var info = siginfo_t()
            guard known == nil, waitid(P_PID, id_t(processID), &info, WEXITED | WNOHANG | WNOWAIT) == 0,
                info.si_signo == SIGCHLD
            else { return known }
            let value = info._sifields._sigchld.si_status
            known = info.si_code == CLD_EXITED ? .exited(status: value) : .killed(signal: value)
            reaping.finish()
            return known
        }
    }

    /// Blocks until the process ends, and returns its exit status; nil if a signal killed the process.
    package func wait() -> Int32? {
        var info = siginfo_t()
        while termination == nil, waitid(P_PID, id_t(processID), &info, WEXITED | WNOWAIT) < 0, errno == EINTR {}
        guard case .exited(let status) = termination else { return nil }
        return status
    }

    /// Sends a signal to the process, and to its process group if it has its own.
    package func send(signal: Int32) {
        knownTermination.withLock { known in
            if known == nil { _ = kill(hasOwnGroup ? -processID : processID, signal) }
        }
    }
}

/// Passes the result of starting a process from a task to a blocked thread.
private final class PendingStart: Sendable {
    private let result = Mutex<Result<Int32, Errno>>(.failure(Errno.nowInProgress))
    private let completion = DispatchSemaphore(value: 0)

    func complete(with result: Result<Int32, Errno>) {
        self.result.withLock { $0 = result }
        completion.signal()
    }

    func waitForProcessID() throws(Errno) -> Int32 {
        completion.wait()
        return try result.withLock { $0 }.get()
    }
}
