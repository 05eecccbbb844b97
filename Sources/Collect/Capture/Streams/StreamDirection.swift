/// One direction of a TCP connection: its read position and statistics.
struct StreamDirection {
    /// Sequence number of the next byte.
    var next: UInt32 = 0
    /// Sequence number of the first packet seen.
    var first: UInt32 = 0
    /// Highest acknowledgement that this side sent, in packets that have arrived and in packets that were delivered.
    var acknowledgedArrived: UInt32 = 0
    var acknowledged: UInt32 = 0
    var isKnown = false
    /// Packets of this direction were captured.
    var isSeen = false
    var hasAcknowledged = false
    var isFinished = false

    var packets = 0
    /// Payload bytes in order, each counted once.
    var bytes = 0
    var largestSegment = 0
    var retransmissions = 0
    var outOfOrder = 0
    var duplicates = 0
    var holes = 0
    var holeBytes = 0
    /// Bytes that never reached the receiver, although later bytes did.
    var undeliveredBytes = 0
    /// Packets that were truncated by the snap length.
    var cutPackets = 0
    var zeroWindows = 0
    /// Keep-alive probes since the other side last sent a packet.
    var probes = 0
    var probesAt = -1
    var lastTime: UInt64 = 0
    /// The last retransmitted segment, when that began, and the longest retransmission period, in nanoseconds.
    private var repeated: UInt32 = 0
    private var repeatedSince: UInt64 = 0
    private var repeatedFrame = 0
    private var repeatedBytes = 0
    private(set) var longestRetransmission: UInt64 = 0
    /// The frame at which that longest period began; 0 for none.
    private(set) var longestRetransmissionFrame = 0
    private(set) var longestRetransmissionBytes = 0
    /// The sequence number after the last segment of that period, and its time; nil if it was smaller than the first.
    private(set) var lastFullRetransmission: (end: UInt32, time: UInt64)?
    /// Since when its window is zero, or 0; and the longest time that it was, in nanoseconds.
    private(set) var zeroWindowSince: UInt64 = 0
    private(set) var longestZeroWindow: UInt64 = 0

    /// Counts a retransmission and tracks how long the same segment has been resent.
    mutating func noteRetransmission(of segment: HeldSegment) {
        retransmissions += 1
        if repeatedSince == 0 || segment.sequence != repeated {
            repeated = segment.sequence
            repeatedSince = segment.time
            repeatedFrame = segment.frame
            repeatedBytes = segment.length
        }
        if segment.time > repeatedSince, segment.time - repeatedSince > longestRetransmission {
            longestRetransmission = segment.time - repeatedSince
            longestRetransmissionBytes = segment.length
            longestRetransmissionFrame = repeatedFrame
            let end = segment.sequence &+ UInt32(truncatingIfNeeded: segment.length)
            lastFullRetransmission = segment.length < repeatedBytes ? nil : (end, segment.time)
        }
    }

    mutating func note(window: UInt16, at time: UInt64) {
        if zeroWindowSince != 0, time > zeroWindowSince {
            longestZeroWindow = max(longestZeroWindow, time - zeroWindowSince)
        }
        guard window == 0 else { return zeroWindowSince = 0 }
        zeroWindows += 1
        if zeroWindowSince == 0 { zeroWindowSince = time }
    }
}
