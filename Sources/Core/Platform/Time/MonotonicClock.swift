/// The clock that is passed to code that waits, measures or expires: `ContinuousClock`, or a virtual one in tests.
///
/// The type of its instants is fixed, so that code can store a clock and its instants without being generic.
package protocol MonotonicClock: Clock where Instant == ContinuousClock.Instant, Duration == Swift.Duration {}

extension ContinuousClock: MonotonicClock {}

extension MonotonicClock {
    /// Sleeps until the deadline; returns false, and early, if the task is cancelled.
    @discardableResult
    package func wait(until deadline: ContinuousClock.Instant) async -> Bool {
        (try? await sleep(until: deadline, tolerance: nil)) != nil
    }

    /// Sleeps for the duration; returns false, and early, if the task is cancelled.
    @discardableResult
    package func wait(for duration: Swift.Duration) async -> Bool { await wait(until: now + duration) }

    /// Sleeps for the whole duration, even if the task is cancelled.
    package func waitUninterruptibly(for duration: Swift.Duration) async {
        _ = await Task { await wait(for: duration) }.value
    }
}
