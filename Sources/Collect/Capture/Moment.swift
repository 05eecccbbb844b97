/// Where and when a stream's bytes appear in the capture.
struct Moment {
    /// Nanoseconds since 1970.
    var time: UInt64
    var frame: Int
    /// Number of the connection, and of the file that it starts in.
    var stream: UInt32
    var file: Int32
    /// Sequence number after the last byte.
    var end: UInt32 = 0
    /// The acknowledgement number of the segment that carried the bytes.
    var acknowledged: UInt32 = 0
    /// The snap length has cut off the end of the packet.
    var isTruncated = false

    /// The sequence number of the position that is followed by this many of the bytes.
    @inline(__always)
    func sequenceNumber(beforeLast count: Int) -> UInt32 { end &- UInt32(truncatingIfNeeded: count) }
}

/// A count, with the first and last occurrence.
struct Occurrences {
    private(set) var count = 0
    private(set) var firstTime: UInt64 = 0
    private(set) var lastTime: UInt64 = 0
    private(set) var firstFrame = 0
    private(set) var lastFrame = 0
    private var firstStream: UInt32 = 0
    private(set) var file: Int32 = 0

    mutating func add(_ moment: Moment) {
        if count == 0 {
            firstTime = moment.time
            firstFrame = moment.frame
            firstStream = moment.stream
            file = moment.file
        }
        count += 1
        lastTime = moment.time
        lastFrame = moment.frame
    }

    // Formatted for facts.
    var firstAt: String { CaptureTime.text(firstTime) }
    var lastAt: String { CaptureTime.text(lastTime) }
    var stream: Int { Int(firstStream) }
    var seconds: Double { CaptureTime.seconds(from: firstTime, to: lastTime) }
    /// Rate per second, if it happened more than once.
    var perSecond: Double? { count > 1 && seconds > 0 ? Double(count - 1) / seconds : nil }
}
