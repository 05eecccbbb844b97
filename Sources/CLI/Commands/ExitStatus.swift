import Localization
import Platform

/// The exit codes, which scripts rely on; the manual page documents them.
enum ExitStatus: Int32 {
    case success = 0
    case findings = 1
    case incomplete = 2
    case fixFailed = 3
    case usage = 64
    case unreadableInput = 66
    case unreachable = 69
    case internalError = 70
    case authentication = 77
    case interrupted = 130
}

/// An error with its exit code.
///
/// The message names the object, what happened and what to do.
struct CommandError: Error, CustomStringConvertible {
    let status: ExitStatus
    let message: String

    /// Whether the cause may end by itself, as another repair does, so that `--wait` may try again.
    private(set) var isTemporary = false

    var description: String { message }

    var temporary: CommandError {
        var error = self
        error.isTemporary = true
        return error
    }

    init(_ status: ExitStatus, _ message: String) {
        self.status = status
        self.message = message
    }

    /// Creates an error with a message in the current language.
    init(_ status: ExitStatus, localized message: Message) {
        self.init(status, Language.current.localized(message))
    }
}

extension String {
    /// Reads the file that an option names.
    init(textFile path: String, option: String) throws(CommandError) {
        do {
            try self.init(textFile: path)
        } catch {
            throw CommandError(.unreadableInput, "\(error) (check \(option))")
        }
    }
}
