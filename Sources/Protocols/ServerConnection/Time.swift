import NIOCore
import Platform

extension MonotonicClock {
    /// The equivalent deadline for the timers of an event loop; at most a day from now.
    func eventLoopDeadline(for deadline: ContinuousClock.Instant) -> NIODeadline {
        .now() + TimeAmount(min(max(.zero, deadline - now), .seconds(86_400)))
    }
}

extension NIODeadline {
    var elapsedMilliseconds: Double { Duration(NIODeadline.now() - self).milliseconds }
}
