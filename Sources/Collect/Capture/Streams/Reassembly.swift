/// Puts the segments of each connection in order, so that its session gets every byte once.
///
/// Segments wait for bytes before them, and for what they acknowledge: a reply must not come before its request even
/// where the capture has them the wrong way round. Data that will never arrive is declared a hole.
struct Reassembly {
    /// Bytes in held segments of all connections.
    private(set) var heldBytes = 0

    /// Limits on held data, per connection and overall.
    private static let flowSegments = 256
    private static let flowBytes = 512 << 10
    private static let allBytes = 8 << 20
    /// Packets of the connection after which bytes that were received, but not captured, count as lost.
    private static let holdLimit = 16
    /// The equivalent of `holdLimit` as a time, in nanoseconds.
    private static let holdTimeout: UInt64 = 1_000_000_000
    /// Nanoseconds for which a connection must outlast missing bytes before these count as lost by the network.
    private static let minUndeliveredTime: UInt64 = 100_000_000
    /// A sequence number jump too large for a real stream.
    private static let maxSequenceJump = 1 << 28

    /// Initializes a direction from its SYN or SYN-ACK.
    func open(_ segment: Segment, flow: UnsafeMutablePointer<Flow>, direction: Int, at time: UInt64) {
        let half = flow.directions + direction
        let isAnswer = segment.flags & Segment.ack != 0
        guard isAnswer ? !half.pointee.isSeen : !half.pointee.isKnown else { return }
        if isAnswer {
            half.pointee.acknowledgedArrived = segment.acknowledged
            half.pointee.acknowledged = segment.acknowledged
            half.pointee.hasAcknowledged = true
        }
        half.pointee.isKnown = true
        half.pointee.isSeen = true
        half.pointee.first = segment.sequence
        half.pointee.next = segment.sequence &+ 1
        flow.pointee.noteHandshake(direction, at: time, isAnswer: isAnswer)
    }

    /// Processes a segment; returns whether it ends the connection.
    ///
    /// The segment is not changed, but Swift 6.3 would copy it for each packet if it were borrowed.
    @inline(__always)
    mutating func consume(
        _ segment: inout Segment,
        flow: UnsafeMutablePointer<Flow>,
        direction: Int,
        at time: UInt64,
        frame: Int,
        into records: inout TrafficRecords
    ) -> Bool {
        let half = flow.directions + direction
        let other = flow.directions + (direction ^ 1)
        half.pointee.packets &+= 1
        let length = segment.length
        // Fast path: nearly all segments arrive in order.
        guard half.pointee.isSeen, segment.sequence == half.pointee.next, flow.pointee.held.count == 0,
            segment.captured == length, segment.window != 0, half.pointee.zeroWindowSince == 0,
            segment.flags & Segment.fin == 0,
            !segment.acknowledged.isAfter(other.pointee.next), other.pointee.isSeen
        else {
            consumeSlowPath(segment, flow: flow, direction: direction, at: time, frame: frame, records: &records)
            return Self.isFinished(flow)
        }
        half.pointee.acknowledgedArrived = segment.acknowledged
        half.pointee.acknowledged = segment.acknowledged
        half.pointee.lastTime = time
        guard length > 0, let payload = segment.payload else {
            if half.pointee.bytes == 0 { flow.pointee.noteAcknowledgement(direction, at: time) }
            return false
        }
        half.pointee.largestSegment = max(half.pointee.largestSegment, length)
        half.pointee.next &+= UInt32(truncatingIfNeeded: length)
        half.pointee.bytes &+= length
        let moment = flow.moment(time, frame: frame, direction: direction, acknowledged: segment.acknowledged)
        flow.receive(direction, bytes: payload, count: length, at: moment, into: &records)
        return false
    }

    /// The slow path, for a first, repeated, early, truncated or final segment.
    @inline(never)
    private mutating func consumeSlowPath(
        _ segment: Segment,
        flow: UnsafeMutablePointer<Flow>,
        direction: Int,
        at time: UInt64,
        frame: Int,
        records: inout TrafficRecords
    ) {
        let half = flow.directions + direction
        let other = flow.directions + (direction ^ 1)
        let acknowledges = segment.flags & Segment.ack != 0
        half.pointee.note(window: segment.window, at: time)
        if !half.pointee.isKnown {
            half.pointee.first = segment.sequence
            half.pointee.next = segment.sequence
            half.pointee.isKnown = true
        }
        if acknowledges, !other.pointee.isKnown {
            other.pointee.next = segment.acknowledged
            other.pointee.first = segment.acknowledged &- 1
            other.pointee.isKnown = true
        }
        let ahead = segment.sequence.offset(from: half.pointee.next)
        if abs(ahead) > Self.maxSequenceJump {
            return handleSequenceJump(segment, flow: flow, half: half, records: &records)
        }
        if !half.pointee.isSeen {
            // The first packet of a direction sets its position, unless the other side knows that bytes came before.
            half.pointee.isSeen = true
            if ahead < 0 { half.pointee.next = segment.sequence }
        }
        let held = HeldSegment(
            next: nil,
            direction: direction,
            sequence: segment.sequence,
            acknowledged: acknowledges ? segment.acknowledged : half.pointee.acknowledged,
            flags: segment.flags,
            isRetransmission: segment.isRetransmission,
            captured: segment.captured,
            length: segment.length,
            time: time,
            frame: frame,
            arrival: flow.pointee.packets
        )
        if acknowledges {
            if !half.pointee.hasAcknowledged {
                half.pointee.hasAcknowledged = true
                half.pointee.acknowledgedArrived = segment.acknowledged
                half.pointee.acknowledged = segment.acknowledged
            } else if segment.acknowledged.isAfter(half.pointee.acknowledgedArrived) {
                half.pointee.acknowledgedArrived = segment.acknowledged
            }
        }
        if segment.captured < segment.length { half.pointee.cutPackets += 1 }
        guard let payload = segment.payload else { return }
        if !isRepeated(flow, new: held) {
            if isReady(flow, held: held) {
                deliver(flow, held: held, payload: payload, records: &records)
            } else {
                if ahead > 0 { half.pointee.outOfOrder += 1 }
                flow.pointee.held.append(held, payload: payload)
                heldBytes += segment.captured
            }
        }
        deliverHeld(flow, givesUp: false, records: &records)
    }

    /// Delivers held segments that are ready; when giving up, delivers the rest too, with holes.
    mutating func deliverHeld(_ flow: UnsafeMutablePointer<Flow>, givesUp: Bool, records: inout TrafficRecords) {
        while flow.pointee.held.count > 0 {
            if let held = flow.pointee.held.removeFirst(where: { isReady(flow, held: $0) }) {
                heldBytes -= held.pointee.captured
                deliver(flow, held: held.pointee, payload: held.payload, records: &records)
                held.free()
            } else if givesUp || isMissingDataLost(flow) {
                declareHole(flow, records: &records)
            } else {
                return
            }
        }
    }

    /// Discards segments that follow bytes which their receiver never got; call this when the connection has ended.
    ///
    /// The receiver acknowledges bytes that only the capture has lost. Without that acknowledgement the network lost the
    /// bytes, and the application read nothing after them.
    mutating func discardUndelivered(_ flow: UnsafeMutablePointer<Flow>, at end: UInt64) {
        guard let oldest = flow.pointee.held.first?.pointee else { return }
        let sender = flow.directions + oldest.direction
        let receiver = flow.directions[oldest.direction ^ 1]
        let missing = oldest.sequence.offset(from: sender.pointee.next)
        guard missing > 0, receiver.hasAcknowledged, receiver.acknowledgedArrived == sender.pointee.next,
            receiver.lastTime >= oldest.time, end > oldest.time &+ Self.minUndeliveredTime
        else { return }
        sender.pointee.undeliveredBytes = missing
        while let held = flow.pointee.held.removeFirst(where: { $0.direction == oldest.direction }) {
            heldBytes -= held.pointee.captured
            held.free()
        }
    }

    /// Whether the segment has bytes that were neither delivered nor are waiting.
    static func lacks(_ segment: Segment, flow: UnsafeMutablePointer<Flow>, direction: Int) -> Bool {
        let start = segment.sequence
        let end = segment.end
        guard start != end, end.isAfter(flow.directions[direction].next) else { return false }
        let fin = segment.flags & Segment.fin
        return !flow.pointee.held.contains { held in
            let offset = start.offset(from: held.sequence)
            return held.direction == direction && offset >= 0 && offset + segment.captured <= held.captured
                && held.flags & fin == fin
        }
    }

    /// Whether both sides have finished sending.
    static func isFinished(_ flow: UnsafeMutablePointer<Flow>) -> Bool {
        flow.directions[0].isFinished && flow.directions[1].isFinished
    }

    /// Discards held segments.
    mutating func drop(_ flow: UnsafeMutablePointer<Flow>) {
        heldBytes -= flow.pointee.held.bytes
        flow.pointee.held.removeAll()
    }

    /// Whether it can be read now.
    private func isReady(_ flow: UnsafeMutablePointer<Flow>, held: HeldSegment) -> Bool {
        let half = flow.directions + held.direction
        let other = flow.directions + (held.direction ^ 1)
        guard !held.sequence.isAfter(half.pointee.next) else { return false }
        return !other.pointee.isSeen || !held.acknowledged.isAfter(other.pointee.next)
    }

    /// Detects and counts a segment with no new bytes.
    private func isRepeated(_ flow: UnsafeMutablePointer<Flow>, new: HeldSegment) -> Bool {
        let half = flow.directions + new.direction
        let fin: UInt32 = new.flags & Segment.fin == 0 ? 0 : 1
        let end = new.sequence &+ UInt32(truncatingIfNeeded: new.length) &+ fin
        let isEmpty = new.length == 0 && fin == 0
        if isEmpty {
            // A bare acknowledgement, maybe a keep-alive, which starts one byte before the next.
            if new.sequence == half.pointee.next &- 1 { noteProbe(flow, direction: new.direction) }
            return new.sequence.isBefore(half.pointee.next)
        }
        guard !end.isAfter(half.pointee.next) else { return false }
        if new.length <= 1, fin == 0, new.sequence == half.pointee.next &- 1 {
            noteProbe(flow, direction: new.direction)
            return true
        }
        if new.isRetransmission { half.pointee.noteRetransmission(of: new) }
        return true
    }

    /// Counts consecutive keep-alive probes with no packet from the other side.
    private func noteProbe(_ flow: UnsafeMutablePointer<Flow>, direction: Int) {
        let half = flow.directions + direction
        let answers = flow.directions[direction ^ 1].packets
        half.pointee.probes = half.pointee.probesAt == answers ? half.pointee.probes + 1 : 1
        half.pointee.probesAt = answers
    }

    /// The sequence number jumps: another connection whose start was not captured.
    private mutating func handleSequenceJump(
        _ segment: Segment,
        flow: UnsafeMutablePointer<Flow>,
        half: UnsafeMutablePointer<StreamDirection>,
        records: inout TrafficRecords
    ) {
        flow.pointee.client.desync(&records)
        half.pointee.holes += 1
        half.pointee.next = segment.sequence &+ UInt32(truncatingIfNeeded: segment.length)
        drop(flow)
    }

    /// Whether the data that the oldest held segment needs will never arrive.
    private func isMissingDataLost(_ flow: UnsafeMutablePointer<Flow>) -> Bool {
        guard let oldest = flow.pointee.held.first?.pointee else { return false }
        if flow.pointee.held.count > Self.flowSegments || flow.pointee.held.bytes > Self.flowBytes { return true }
        if heldBytes > Self.allBytes { return true }
        let waited = flow.pointee.packets - oldest.arrival
        let late = waited > Self.holdLimit || flow.pointee.lastTime &- oldest.time > Self.holdTimeout
        guard late else { return false }
        let half = flow.directions + oldest.direction
        let other = flow.directions + (oldest.direction ^ 1)
        guard oldest.sequence.isAfter(half.pointee.next) else { return true }
        // Earlier bytes are missing: if the receiver has them, the capture lost them.
        return !other.pointee.isSeen
            || !other.pointee.acknowledgedArrived.isBefore(oldest.sequence)
    }

    /// Declares a hole before the oldest waiting segment, in its direction or in the one that it acknowledges.
    private func declareHole(_ flow: UnsafeMutablePointer<Flow>, records: inout TrafficRecords) {
        guard let oldest = flow.pointee.held.first?.pointee else { return }
        let isEarly = oldest.sequence.isAfter(flow.directions[oldest.direction].next)
        let direction = isEarly ? oldest.direction : oldest.direction ^ 1
        let next = flow.directions[direction].next
        // The lowest held segment in that direction is next; an earlier one is only waiting for the other direction.
        var edge = isEarly ? oldest.sequence : oldest.acknowledged
        flow.pointee.held.forEach { held in
            guard held.direction == direction, held.sequence.isAfter(next) else { return }
            if held.sequence.isBefore(edge) { edge = held.sequence }
        }
        let count = edge.offset(from: next)
        // Never backwards.
        if count > 0 { skipHole(flow, direction: direction, count: count, into: &records) }
    }

    /// Records a hole and advances past it.
    private func skipHole(
        _ flow: UnsafeMutablePointer<Flow>,
        direction: Int,
        count: Int,
        isTruncated: Bool = false,
        into records: inout TrafficRecords
    ) {
        let half = flow.directions + direction
        half.pointee.next &+= UInt32(truncatingIfNeeded: count)
        half.pointee.holes += 1
        half.pointee.holeBytes += count
        flow.skipHole(direction, count: count, isTruncated: isTruncated, into: &records)
    }

    /// Delivers the next segment, trimming bytes already read.
    private func deliver(
        _ flow: UnsafeMutablePointer<Flow>,
        held: HeldSegment,
        payload: UnsafeRawPointer,
        records: inout TrafficRecords
    ) {
        let half = flow.directions + held.direction
        if held.acknowledged.isAfter(half.pointee.acknowledged) {
            half.pointee.acknowledged = held.acknowledged
        }
        half.pointee.lastTime = held.time
        half.pointee.largestSegment = max(half.pointee.largestSegment, held.length)
        let known = half.pointee.next.offset(from: held.sequence)
        if known < held.length {
            let fresh = max(0, held.captured - known)
            let lost = held.length - max(known, held.captured)
            if known > 0, held.isRetransmission { half.pointee.retransmissions += 1 }
            if fresh > 0 {
                half.pointee.next &+= UInt32(truncatingIfNeeded: fresh)
                half.pointee.bytes += fresh
                var moment = flow.moment(
                    held.time,
                    frame: held.frame,
                    direction: held.direction,
                    acknowledged: held.acknowledged
                )
                moment.isTruncated = lost > 0
                flow.receive(held.direction, bytes: payload + known, count: fresh, at: moment, into: &records)
            }
            if lost > 0 { skipHole(flow, direction: held.direction, count: lost, isTruncated: true, into: &records) }
        }
        if held.flags & Segment.fin != 0, !half.pointee.isFinished {
            half.pointee.next &+= 1
            half.pointee.isFinished = true
        }
    }
}
