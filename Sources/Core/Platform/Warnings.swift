import Foundation
import Synchronization

/// Tells the user about failures that don't stop the command, such as a damaged history during a scan.
///
/// Each message is passed on once, so that a watch does not repeat it in every round.
package final class Warnings: Sendable {
    /// Bound for each command; a thread that is started by hand must bind it again.
    @TaskLocal package static var current = Warnings { _ in }

    private static let maxRemembered = 1000
    private let reported = Mutex<Set<String>>([])
    private let handler: @Sendable (String) -> Void

    /// - Parameter handler: shows a message, which may quote servers and files.
    package init(handler: @escaping @Sendable (String) -> Void) { self.handler = handler }

    package static func report(_ message: String) {
        let isNew = current.reported.withLock { reported in
            if reported.count >= maxRemembered { reported = [] }
            return reported.insert(message).inserted
        }
        if isNew { current.handler(message) }
    }

    /// Reports what a failure means for the user, and its cause; nothing if the task was cancelled.
    package static func report(_ consequence: String, error: any Error) {
        guard !Task.isCancelled else { return }
        report("\(consequence): \(SystemReason.describing(error))")
    }
}

/// Returns the result of the body; if that throws, warns the user of the consequence and returns nil.
package func withWarningOnFailure<Value>(_ consequence: String, do body: () throws -> Value?) -> Value? {
    do {
        return try body()
    } catch {
        Warnings.report(consequence, error: error)
        return nil
    }
}
