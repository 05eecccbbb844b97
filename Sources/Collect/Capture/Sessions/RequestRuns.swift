/// Finds the longest run of one command on a connection in which each request waits for the reply to the one before.
struct RequestRuns {
    struct Run {
        var command: UInt16 = 0
        var count = 0
        var firstFrame: UInt32 = 0
        /// The times of the first and the last request, in nanoseconds.
        var firstTime: UInt64 = 0
        var lastTime: UInt64 = 0
    }

    /// A pause of this many nanoseconds beyond three of the run's mean intervals ends the run.
    private static let maxJitter: UInt64 = 20_000_000

    private var current = Run()
    private var longestEnded = Run()

    var longest: Run { current.count > longestEnded.count ? current : longestEnded }

    /// Notes a request for a key that was answered while no other request was pending.
    @inline(__always)
    mutating func note(_ request: PendingRequest) {
        let pause = request.time &- current.lastTime
        let intervals = UInt64(truncatingIfNeeded: current.count &- 1)
        // Multiplying avoids a division for each request.
        let isPrompt =
            pause < Self.maxJitter
            || (pause &- Self.maxJitter) &* intervals <= 3 &* (current.lastTime &- current.firstTime)
        guard current.count > 0, request.command == current.command, isPrompt else {
            longestEnded = longest
            current = Run(
                command: request.command,
                count: 1,
                firstFrame: request.frame,
                firstTime: request.time,
                lastTime: request.time
            )
            return
        }
        current.count &+= 1
        current.lastTime = request.time
    }
}
