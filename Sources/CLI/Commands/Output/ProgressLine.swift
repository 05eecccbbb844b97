import Foundation
import Platform
import Synchronization

/// A progress line on standard error for long reads, shown only on a terminal.
final class ProgressLine: Sendable {
    private let isTerminal = isatty(Output.streams.errors) == 1
    private let clock: any MonotonicClock
    private let isShown = Atomic(false)
    private let last: Mutex<ContinuousClock.Instant>

    init(clock: any MonotonicClock = ContinuousClock()) {
        self.clock = clock
        last = Mutex(clock.now)
    }

    /// Updates the line, at most five times a second.
    func show(_ text: String) {
        guard isTerminal else { return }
        let isDue = last.withLock { last in
            guard clock.now - last > .milliseconds(200) else { return false }
            last = clock.now
            return true
        }
        guard isDue else { return }
        isShown.store(true, ordering: .relaxed)
        Output.progressLine(text)
    }

    func end() {
        if isShown.exchange(false, ordering: .relaxed) { Output.progressLine("") }
    }
}
