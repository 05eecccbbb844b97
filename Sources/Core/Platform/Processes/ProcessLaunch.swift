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
    /// The child blocks and ignores SIGINT, SIGTERM and SIGHUP, so that an interrupted repair can finish its step.
    ///
    /// The child stays in our process group, where it can prompt on the terminal. If the host's `env` can't block
    /// signals, the child gets its own group instead.
    case ignoresInterrupts
    /// Both `ownGroup` and `ignoresInterrupts`.
    case detached

    var hasOwnGroup: Bool { self == .ownGroup || self == .detached }
    var isInterruptible: Bool { self == .standard || self == .ownGroup }
}

/// How a child process is started; the child inherits no descriptors except its three standard streams.
struct ProcessLaunch: Sendable {
    /// Ignoring is not enough: ssh installs its own handlers if it uses a ControlMaster (OpenSSH 9.2).
    private static let signalBlocker = ["/usr/bin/env", "--block-signal=INT,TERM,HUP", "--ignore-signal=INT,TERM,HUP"]
    /// GNU coreutils has these options since 8.31.
    private static let canBlockSignals = (try? SystemUtility(signalBlocker, timeout: .seconds(30)).run().status) == 0

    /// The executable, as a path or a name in the search path, and its arguments.
    var command: [String]
    var environment: [String: String]
    var signals: SignalPolicy

    /// - Throws: if the executable does not exist or can't be executed.
    func configuration() async throws -> Configuration {
        // swift-subprocess rejects the whole environment if one name begins with a digit.
        let environment = environment.filter { $0.key.first?.isNumber == false }
        let variables = Subprocess.Environment.custom(
            Dictionary(uniqueKeysWithValues: environment.map { (.init(stringLiteral: $0.key), $0.value) })
        )
        var executable = command.first ?? ""
        var arguments = Array(command.dropFirst())
        if !executable.contains("/") {
            executable = try await Executable.name(executable).resolveExecutablePath(in: variables).string
        }
        guard access(executable, X_OK) == 0 else { throw Errno(rawValue: errno) }
        var options = PlatformOptions()
        if !signals.isInterruptible {
            // env would take a path that contains "=" for a variable.
            if Self.canBlockSignals, !executable.contains("=") {
                arguments = Self.signalBlocker.dropFirst() + [executable] + arguments
                executable = Self.signalBlocker[0]
            } else {
                options.processGroupID = 0
            }
        }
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

extension Errno {
    /// The system error behind a failure to run a process.
    init(ofProcess error: any Error) {
        switch error {
        case let error as Errno: self = error
        case let error as SubprocessError:
            self = error.underlyingError ?? (error.code == .executableNotFound ? .noSuchFileOrDirectory : .ioError)
        default: self = .ioError
        }
    }
}
