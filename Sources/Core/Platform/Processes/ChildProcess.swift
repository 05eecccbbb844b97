import Foundation
import Synchronization

/// A child process whose standard streams the caller reads and writes directly, without a task.
///
/// To run a process to completion, use ``ExternalProgram``.
package struct ChildProcess: Sendable {
    /// How a child treats signals.
    package enum Signals: Sendable {
        /// The child blocks and ignores the same signals as the calling thread.
        case inherited
        /// The child neither blocks nor ignores any signal.
        case reset
        /// As `reset`, in its own process group, which the signals of a terminal don't reach.
        case resetInOwnGroup
        /// The child has its own process group, and blocks the signals that a terminal or a supervisor broadcasts.
        case detached
    }

    /// Keeps a child from starting while a new pipe is still inheritable; it would keep another child's pipe open.
    ///
    /// `pipe2` would need no lock, but Swift does not import it.
    private static let descriptorLock = Mutex(())

    package let processID: Int32

    /// Starts a process without a shell.
    ///
    /// - Parameters:
    ///   - command: the executable, as a path or a name in the search path, and its arguments.
    ///   - input: a descriptor that the caller must close, like `output` and `errors`; nil for /dev/null.
    ///   - closesOtherDescriptors: for a process that may start a daemon, which would hold our connections open.
    package init(
        _ command: [String],
        environment: [String: String] = Environment.withoutPasswords,
        input: Int32? = nil,
        output: Int32? = nil,
        errors: Int32? = nil,
        closesOtherDescriptors: Bool = false,
        signals: Signals = .inherited
    ) throws(SystemError) {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        for (stream, descriptor) in [(STDIN_FILENO, input), (STDOUT_FILENO, output), (STDERR_FILENO, errors)] {
            if let descriptor {
                posix_spawn_file_actions_adddup2(&actions, descriptor, stream)
            } else {
                posix_spawn_file_actions_addopen(&actions, stream, "/dev/null", O_RDWR, 0)
            }
        }
        if closesOtherDescriptors { Self.closeOtherDescriptors(in: &actions) }
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var set = sigset_t()
        sigemptyset(&set)
        switch signals {
        case .inherited: break
        case .reset, .resetInOwnGroup:
            posix_spawnattr_setsigmask(&attributes, &set)
            sigfillset(&set)
            posix_spawnattr_setsigdefault(&attributes, &set)
            let group = signals == .reset ? 0 : POSIX_SPAWN_SETPGROUP
            posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | group))
        case .detached:
            for number in [SIGINT, SIGTERM, SIGHUP, SIGQUIT] { sigaddset(&set, number) }
            posix_spawnattr_setsigmask(&attributes, &set)
            posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETPGROUP))
        }
        let arguments: [UnsafeMutablePointer<CChar>?] = command.map { strdup($0) } + [nil]
        let variables: [UnsafeMutablePointer<CChar>?] = environment.map { strdup("\($0)=\($1)") } + [nil]
        defer { for text in arguments + variables { free(text) } }
        var child = pid_t()
        let code = Self.descriptorLock.withLock { _ in
            posix_spawnp(&child, command.first ?? "", &actions, &attributes, arguments, variables)
        }
        guard code == 0 else { throw SystemError(code) }
        processID = child
    }

    private static func closeOtherDescriptors(in actions: inout posix_spawn_file_actions_t) {
        typealias CloseFrom = @convention(c) (UnsafeMutablePointer<posix_spawn_file_actions_t>, Int32) -> Int32
        // glibc has it since 2.34, but Swift does not import GNU extensions.
        if let symbol = dlsym(nil, "posix_spawn_file_actions_addclosefrom_np") {
            _ = unsafeBitCast(symbol, to: CloseFrom.self)(&actions, 3)
        } else {
            for descriptor in 3..<min(getdtablesize(), 4096) { posix_spawn_file_actions_addclose(&actions, descriptor) }
        }
    }

    /// Creates a pipe that a child inherits only if one of its ends is passed to that child.
    package static func pipe() throws(SystemError) -> (read: Int32, write: Int32) {
        try descriptorLock.withLock { _ throws(SystemError) in
            var ends: [Int32] = [-1, -1]
            guard Glibc.pipe(&ends) == 0 else { throw SystemError(errno) }
            for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
            return (ends[0], ends[1])
        }
    }

    /// Whether the child is still running; a child that has exited must still be waited for.
    package var isRunning: Bool {
        var info = siginfo_t()
        return waitid(P_PID, id_t(processID), &info, WEXITED | WNOHANG | WNOWAIT) == 0 && info.si_signo == 0
    }

    /// Blocks until the child exits, and returns its exit status; nil if a signal killed it.
    @discardableResult
    package func wait() -> Int32? {
        var status: Int32 = 0
        while waitpid(processID, &status, 0) < 0 {
            guard errno == EINTR else { return nil }
        }
        return status & 0x7F == 0 ? status >> 8 & 0xFF : nil
    }

    /// Kills the child, and its process group if it has its own; returns the result of ``wait()``.
    @discardableResult
    package func kill() -> Int32? {
        _ = Glibc.kill(getpgid(processID) == processID ? -processID : processID, SIGKILL)
        return wait()
    }

    /// Sends SIGTERM, and kills the child after 100 ms.
    package func terminate() {
        _ = Glibc.kill(processID, SIGTERM)
        for _ in 0..<50 {
            guard waitpid(processID, nil, WNOHANG) == 0 else { return }
            usleep(2000)
        }
        kill()
    }
}
