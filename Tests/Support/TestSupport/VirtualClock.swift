import Platform
import Synchronization

/// A clock that moves only when a task sleeps or a test advances it, so the speed of the host has no effect.
///
/// A sleep returns at once, with the clock at its deadline.
package final class VirtualClock: MonotonicClock {
    /// Far from the real time, so that code which also reads the real clock fails its test.
    private let current = Mutex(ContinuousClock.now + .seconds(365 * 86_400))

    package init() {}

    package var now: ContinuousClock.Instant { current.withLock { $0 } }
    package var minimumResolution: Swift.Duration { .zero }

    package func advance(by duration: Swift.Duration) { current.withLock { $0 += duration } }

    package func sleep(until deadline: ContinuousClock.Instant, tolerance: Swift.Duration?) async throws {
        try Task.checkCancellation()
        current.withLock { $0 = max($0, deadline) }
    }
}
