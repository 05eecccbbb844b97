/// Tracks whether a connection's replies can be matched to its requests.
///
/// In sync means that the next reply belongs to the oldest pending request. Missing bytes break sync; it is
/// regained when nothing can be in flight.
struct SyncState {
    enum Side: UInt8 {
        case client, server
    }

    private(set) var isInSync = false
    /// A contradictory reply broke sync; only an idle period restores it.
    private var isUncertain = false
    /// Strict request/reply exchanges since sync was lost.
    private var alternations = 0
    private var lastSender: Side?
    /// When either side last sent data; 0 for never.
    private(set) var lastTime: UInt64 = 0

    /// Idle time after which nothing is assumed to be in flight, in nanoseconds.
    static let minIdleTime: UInt64 = 20_000_000
    /// Strict request/reply exchanges after which a connection counts as one that never pipelines.
    private static let minPairs = 16
    private static let minAlternations = 3

    /// The start of the connection was seen: the first reply belongs to the first request.
    mutating func begin() { isInSync = true }

    @inline(__always)
    mutating func recordActivity(_ side: Side, at time: UInt64) {
        lastSender = side
        lastTime = time
    }

    mutating func lose() {
        isInSync = false
        alternations = 0
    }

    /// Every known request has been answered, so a connection that does not pipeline is in sync at its next request.
    mutating func markAnswered() { alternations = Self.minAlternations }

    /// A reply violated causality, so the connection was not in sync.
    mutating func markUncertain() { isUncertain = true }

    /// Regains sync if a request that starts now is certain to get the next reply.
    ///
    /// A client that pipelines can look as if all were answered while replies are still due, so an idle period is
    /// required too, unless the connection has alternated strictly all the time.
    ///
    /// - Parameters:
    ///   - isAtRest: each side has received all that the other one sent.
    ///   - pairs: replies so far.
    mutating func attemptResync(at time: UInt64, isAtRest: Bool, pipelines: Bool, pairs: Int) {
        guard isAtRest else { return alternations = 0 }
        let alternates = lastSender == .server
        alternations = alternates ? alternations + 1 : 0
        let wasIdle = lastTime > 0 && time &- lastTime >= Self.minIdleTime
        let isRegular = pairs >= Self.minPairs && alternates || alternations >= Self.minAlternations
        isInSync = wasIdle || isRegular && !pipelines && !isUncertain
    }
}
