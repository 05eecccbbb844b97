import Glibc
import Subprocess
import SystemPackage

/// Which signals reach a child process.
///
/// swift-subprocess resets all signals of a child, so a child does not inherit the signals that rcdoctor ignores.
package enum SignalPolicy: Sendable {
    /// The child is in our process group, so Ctrl-C terminates it.
    case standard
    /// The child has its own process group, which the terminal's signals don't reach, and which is killed as a whole.
    case ownGroup
    /// The child ignores SIGINT, SIGTERM and SIGHUP, so that an interrupted repair can finish its step.
    ///
    /// The child stays in our process group, where it can prompt on the terminal.
    case ignoresInterrupts
    /// Both `ownGroup` and `ignoresInterrupts`.
    case detached

    var hasOwnGroup: Bool { self == .ownGroup || self == .detached }
    var isInterruptible: Bool { self == .standard || self == .ownGroup }
}

/// How a child process is started; the child inherits no descriptors except its three standard streams.
struct ProcessLaunch: Sendable {
    private static let shell = "/bin/sh"
    /// A signal that is ignored stays ignored across `exec`.
    private static let ignoreInterrupts = #"trap '' INT TERM HUP; exec "$@""#

    /// The executable, as a path or a name in the search path, and its arguments.
    var command: [String]
    var environment: [String: String]
    var signals: SignalPolicy

    /// - Throws: if the executable does not exist or can't be executed.
    func configuration() async throws -> Configuration {
        let variables = Subprocess.Environment.custom(
            Dictionary(uniqueKeysWithValues: environment.map { (.init(stringLiteral: $0.key), $0.value) })
        )
        var executable = command.first ?? ""
        var arguments = Array(command.dropFirst())
        if !executable.contains("/") {
            executable = try await Executable.name(executable).resolveExecutablePath(in: variables).string
        }
        guard access(executable, X_OK) == 0 else { throw SystemError(errno) }
        // A container image may have no shell.
        if !signals.isInterruptible, access(Self.shell, X_OK) == 0 {
            arguments = ["-c", Self.ignoreInterrupts, "sh", executable] + arguments
            executable = Self.shell
        }
        var options = PlatformOptions()
        if signals.hasOwnGroup {
            options.processGroupID = 0
            options.teardownSequence = [.send(signal: .kill, toProcessGroup: true, allowedDurationToNextStep: .zero)]
        } else {
            options.teardownSequence = [.gracefulShutDown(allowedDurationToNextStep: .milliseconds(100))]
        }
        return Configuration(
            executable: .path(SystemPackage.FilePath(executable)),
            arguments: Arguments(arguments),
            environment: variables,
            platformOptions: options
        )
    }
}

extension SystemError {
    /// The system error behind a failure to run a process.
    init(ofProcess error: any Error) {
        switch error {
        case let error as SystemError: self = error
        case let error as SubprocessError:
            self.init(error.underlyingError?.rawValue ?? (error.code == .executableNotFound ? ENOENT : EIO))
        default: self.init(EIO)
        }
    }
}
