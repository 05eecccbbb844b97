/// Packets of a file that are in time order by one clock: usually all of them.
struct CaptureTrack {
    let path: String
    /// What reports call the file.
    let name: String
    /// Which of the files, in the order of their first packets.
    var file = 0
    /// Nil for all interfaces.
    var interface: UInt32?
    var frames = 1...Int.max
    /// Times of its first and last packet; 0 if unknown.
    var start: UInt64 = 0
    var end: UInt64 = 0
    /// Nanoseconds to add to its times.
    var shift: Int64 = 0

    /// Packets of several processors are slightly out of order; more nanoseconds than this are another capture.
    static let disorder: UInt64 = 50_000_000

    var shiftedStart: UInt64 { start &+ UInt64(bitPattern: shift) }

    /// Notices that a file which is read from start to end has several tracks.
    struct Monitor {
        private var interface: UInt32?
        private var previous: UInt64 = 0
        private(set) var hasSeveral = false
        /// Time went back further than the buffers of several interfaces explain.
        private(set) var goesBack = false

        @inline(__always)
        mutating func consume(_ packet: Packet) {
            if packet.vantage != interface || packet.time &+ CaptureTrack.disorder < previous {
                if interface != nil { hasSeveral = true }
                if packet.time &+ 2_000_000_000 < previous { goesBack = true }
                interface = packet.vantage
            }
            previous = packet.time
        }
    }
}
