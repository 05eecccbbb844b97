/// Distinguishes capture duplicates from retransmissions in one direction of a connection.
///
/// A packet that advances the stream is new. Any other (a retransmission, a probe, a repeated SYN) passes only if its
/// own vantage point had already seen the stream reach that position, and its TCP timestamp and IP identification show
/// a separate transmission. This needs neither synchronized clocks nor a packet history.
struct DuplicateFilter {
    /// The fields that distinguish transmissions.
    private struct Transmission {
        var time: UInt64 = 0
        var capturePoint: UInt32 = 0
        var timestamp: UInt32 = 0
        var identification: UInt16 = 0
        var window: UInt16 = 0
        var length: UInt32 = 0

        init() {}

        @inline(__always)
        init(_ segment: Segment, time: UInt64) {
            self.time = time
            capturePoint = segment.capturePoint
            timestamp = segment.timestamp
            identification = segment.identification
            window = segment.window
            length = UInt32(truncatingIfNeeded: segment.length)
        }

        /// Whether this transmission is later than `other`; false for a duplicate of `other` or of an earlier one.
        func isAfter(_ other: Transmission) -> Bool {
            let isNumbered = identification != 0 && other.identification != 0
            if timestamp != 0, other.timestamp != 0 {
                guard timestamp == other.timestamp else { return timestamp.isAfter(other.timestamp) }
                guard isNumbered else { return length == 0 && window != other.window }
                // With segmentation offload, a large packet stands for several with consecutive numbers.
                return Int(Int16(bitPattern: identification &- other.identification)) > Int(other.length) / 1200
            }
            // Some systems choose the identification at random, so only those just before the other's are older.
            if isNumbered { return other.identification &- identification >= 4096 }
            return time > other.time &+ (capturePoint == other.capturePoint ? 1_000_000 : 100_000_000)
        }
    }

    /// How far a direction has sent and acknowledged.
    private struct Position {
        private(set) var end: UInt32 = 0
        private var acknowledged: UInt32 = 0
        private(set) var isKnown = false
        private var hasAcknowledged = false

        /// Returns whether the segment goes further.
        @inline(__always)
        mutating func advance(_ segment: Segment) -> Bool {
            var isFurther = false
            if !isKnown || Self.isBeyond(segment.end, known: end) {
                end = segment.end
                isKnown = true
                isFurther = true
            }
            if segment.flags & Segment.ack != 0,
                !hasAcknowledged || Self.isBeyond(segment.acknowledged, known: acknowledged)
            {
                acknowledged = segment.acknowledged
                hasAcknowledged = true
                isFurther = true
            }
            return isFurther
        }

        /// A number far behind belongs to another connection whose start was not captured.
        @inline(__always)
        private static func isBeyond(_ number: UInt32, known: UInt32) -> Bool { known &- number > 1 << 28 }
    }

    /// What one vantage point has seen.
    private struct View {
        var position = Position()
        var newest = Transmission()
    }

    private static let maxViews = 16

    /// The furthest position over all vantage points.
    private var position = Position()
    private var current = View()
    private var others: [View] = []
    /// The last packet that passed although it repeats something.
    private var repeated: Transmission?
    private var reset: (sequence: UInt32, packet: Transmission)?

    /// Whether this packet was not seen before; also marks it if it is a retransmission.
    @inline(__always)
    mutating func passes(_ segment: inout Segment, at time: UInt64) -> Bool {
        segment.isRetransmission = false
        guard segment.capturePoint == current.newest.capturePoint, segment.sequence == current.position.end,
            segment.flags & Segment.rst == 0, current.position.advance(segment)
        else { return passesSlowPath(&segment, at: time) }
        current.newest = Transmission(segment, time: time)
        return position.advance(segment)
    }

    @inline(never)
    private mutating func passesSlowPath(_ segment: inout Segment, at time: UInt64) -> Bool {
        let packet = Transmission(segment, time: time)
        // The sequence numbers of an RST are unrelated to the stream, and may be forged.
        if segment.flags & Segment.rst != 0 {
            if let reset, reset.sequence == segment.sequence, !packet.isAfter(reset.packet) { return false }
            reset = (segment.sequence, packet)
            return true
        }
        if segment.capturePoint != current.newest.capturePoint { switchView(to: segment.capturePoint) }
        let isLater = current.position.isKnown && packet.isAfter(current.newest)
        let overlaps = segment.sequence.isBefore(current.position.end)
        let isFurtherHere = current.position.advance(segment)
        let isFurther = position.advance(segment)
        if isLater || isFurtherHere { current.newest = packet }
        guard isLater, overlaps || !isFurtherHere, repeated.map(packet.isAfter) ?? true else { return isFurther }
        repeated = packet
        segment.isRetransmission = overlaps
        return true
    }

    private mutating func switchView(to capturePoint: UInt32) {
        if let index = others.firstIndex(where: { $0.newest.capturePoint == capturePoint }) {
            return swap(&current, &others[index])
        }
        if current.position.isKnown {
            if others.count == Self.maxViews { others.removeFirst() }
            others.append(current)
        }
        current = View()
    }
}
