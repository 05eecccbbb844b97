import ArgumentParser
import Logging
import Synchronization

/// Configures logging to standard error, which is off without `--log-level`.
enum LogLevel {
    /// Logging can be configured only once per process.
    static func start(_ level: Logger.Level?) {
        wanted.withLock { $0 = level }
        _ = started
    }

    static func parse(_ text: String) throws -> Logger.Level {
        guard let level = Logger.Level(rawValue: text) else {
            throw ValidationError("'\(text)' is not a log level. Use info, debug or trace.")
        }
        return level
    }

    private static let wanted = Mutex<Logger.Level?>(nil)

    private static let started: Void = LoggingSystem.bootstrap { label in
        guard let level = wanted.withLock({ $0 }) else { return SwiftLogNoOpLogHandler() }
        var handler = StreamLogHandler.standardError(label: label)
        handler.logLevel = level
        return handler
    }
}
