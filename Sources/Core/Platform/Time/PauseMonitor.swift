import Foundation
import Synchronization

/// Measures the time in which this process did not run: it was stopped or swapped out, or its host was suspended.
///
/// Deadlines expire and replies wait unread meanwhile, which looks like slow or frozen servers. The monitor has a
/// thread of its own, so that tasks which keep all cores busy don't count as a pause.
package final class PauseMonitor: Sendable {
    private static let tickSeconds = 0.05
    /// Longer than the period of a CPU quota (100 ms), and shorter than the shortest deadline of a probe (300 ms).
    private static let shortestPause: Duration = .milliseconds(250)
    private static let maxAttempts = 3

    private let state = Mutex((lastTick: ContinuousClock.now, paused: Duration.zero))

    /// Starts measuring, until the monitor is deallocated.
    package init() {
        Thread.detachNewThread { [weak self] in
            while self?.tick() != nil { Thread.sleep(forTimeInterval: Self.tickSeconds) }
        }
    }

    /// The sum of all pauses so far, including one that has only just ended.
    package var paused: Duration { tick() }

    private func tick() -> Duration {
        state.withLock { state in
            let now = ContinuousClock.now
            if now - state.lastTick >= Self.shortestPause { state.paused += now - state.lastTick }
            state.lastTick = now
            return state.paused
        }
    }

    /// Runs read-only work again if the process was paused during it; the third result is returned in any case.
    package static func repeatingIfPaused<Result>(_ work: () async throws -> Result) async rethrows -> Result {
        for _ in 1..<maxAttempts {
            let monitor = PauseMonitor()
            let result = try await work()
            if monitor.paused == .zero || Task.isCancelled { return result }
        }
        return try await work()
    }
}
