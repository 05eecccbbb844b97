/// Packets of a file that are in time order by one clock: usually all of them.
struct CaptureTrack {
    let path: String
    /// The name of the file in reports.
    let name: String
    /// The index of the file; files are ordered by their first packets.
    var file = 0
    /// Nil for all interfaces.
    var interface: UInt32?
    var frames = 1...Int.max
    /// Times of its first and last packet; 0 if unknown.
    var start: UInt64 = 0
    var end: UInt64 = 0
    /// Nanoseconds to add to its times.
    var shift: Int64 = 0

    /// How far time may go back within one capture, in nanoseconds: packets from several CPUs are slightly unordered.
    static let reorderTolerance: UInt64 = 50_000_000

    var shiftedStart: UInt64 { start &+ UInt64(bitPattern: shift) }

    /// Notices that a file which is read from start to end has several tracks.
    struct Monitor {
        private var interface: UInt32?
        private var previous: UInt64 = 0
        private(set) var hasSeveralTracks = false
        /// Time went back further than the buffers of several interfaces explain.
        private(set) var hasTimeReversal = false

        @inline(__always)
        mutating func consume(_ packet: Packet) {
            if packet.capturePoint != interface || packet.time &+ CaptureTrack.reorderTolerance < previous {
                if interface != nil { hasSeveralTracks = true }
                if packet.time &+ 2_000_000_000 < previous { hasTimeReversal = true }
                interface = packet.capturePoint
            }
            previous = packet.time
        }
    }
}
