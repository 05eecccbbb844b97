import Synchronization

/// The clock by which rcdoctor waits for a cluster to change: before a recheck, and between the steps of a repair.
///
/// Timeouts of requests stay on `ContinuousClock`, since a server needs real time to respond.
package enum WaitClock {
    private final class Offset: Sendable {
        let skipped = Mutex(Duration.zero)
    }

    @TaskLocal private static var offset: Offset?

    package static var now: ContinuousClock.Instant { .now + (offset?.skipped.withLock { $0 } ?? .zero) }

    /// Returns early if the task is cancelled.
    package static func wait(for duration: Duration) async {
        guard duration > .zero else { return }
        if let offset { return offset.skipped.withLock { $0 += duration } }
        try? await Task.sleep(for: duration)
    }

    /// For tests of states that don't change by themselves: within the body, a wait only advances ``now``.
    package static func skippingWaits<Result>(_ body: () async throws -> Result) async rethrows -> Result {
        try await $offset.withValue(Offset(), operation: body)
    }
}
