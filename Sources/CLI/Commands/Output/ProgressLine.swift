import Foundation
import Synchronization

/// A progress line on standard error for long reads, shown only on a terminal.
final class ProgressLine: Sendable {
    private let isTerminal = isatty(Output.streams.errors) == 1
    private let last = Mutex(ContinuousClock.now)

    /// Updates the line, at most five times a second.
    func show(_ text: String) {
        guard isTerminal else { return }
        let isDue = last.withLock { last in
            guard ContinuousClock.now - last > .milliseconds(200) else { return false }
            last = .now
            return true
        }
        if isDue { Output.progressLine(text) }
    }

    func end() {
        if isTerminal { Output.progressLine("") }
    }
}
