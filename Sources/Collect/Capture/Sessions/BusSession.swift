import ClusterBus
import ClusterModel

/// One connection of the cluster bus: each direction is a stream of messages of its own.
///
/// A class, so that a message can be inspected while its decoder is paused.
final class BusSession {
    private final class Side {
        let end: NodeKey
        var address: IPAddress { end.address }
        var stream = BusStreamDecoder()
        /// The sender of the last message that included a node ID.
        var sender: NodeID?
        /// The time of its pending ping; nil if none.
        var pingTime: UInt64?

        init(_ end: NodeKey) { self.end = end }
    }

    private let sides: [Side]
    private(set) var messages = 0
    /// A MEET was seen on it.
    private var hasMet = false

    init(_ first: NodeKey, _ second: NodeKey) { sides = [Side(first), Side(second)] }

    /// Bytes of a direction, in order.
    func receive(
        _ direction: Int,
        bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        into records: inout BusRecords
    ) {
        sides[direction].stream.feed(UnsafeRawBufferPointer(start: bytes, count: count)) { message in
            consume(message, direction: direction, at: moment, into: &records)
        }
    }

    func skipHole(_ direction: Int, count: Int, at moment: Moment, into records: inout BusRecords) {
        // Replies may have been missed.
        for side in sides { side.pingTime = nil }
        sides[direction].stream.hole(count) { message in
            consume(message, direction: direction, at: moment, into: &records)
        }
    }

    func close(_ records: inout BusRecords) {
        for side in sides { records.damaged += side.stream.counters.truncated + side.stream.counters.wrongLengths }
    }

    private func consume(_ message: BusMessageView, direction: Int, at moment: Moment, into records: inout BusRecords) {
        let side = sides[direction]
        let other = sides[direction ^ 1]
        messages += 1
        // A light header has no sender ID; use the connection's.
        records.count(message, by: message.sender?.id ?? side.sender, from: side.address, to: other.address, at: moment)
        guard let id = message.sender?.id, records.canTrack(id) else { return }
        if message.type == .meet { hasMet = true }
        side.sender = id
        if message.type == .ping {
            // A second ping before the reply does not start the wait again.
            if side.pingTime == nil { side.pingTime = moment.time }
        } else if message.type == .pong {
            if let asked = other.pingTime, moment.time >= asked {
                records.note(lag: moment.time - asked, of: id, at: moment)
            }
            other.pingTime = nil
        }
        let place = BusMessageContext(id: id, end: side.end, to: other.address, partner: other.sender, moment: moment)
        records.note(message, place: place, hasMet: hasMet)
    }
}

/// The sender, receiver and time of a message.
struct BusMessageContext {
    let id: NodeID
    /// Where the sender's end of the connection is.
    let end: NodeKey
    let to: IPAddress
    /// The sender in the other direction, if seen.
    let partner: NodeID?
    let moment: Moment

    var from: IPAddress { end.address }

    var busMoment: BusMoment { BusMoment(time: moment.time, frame: moment.frame, file: Int(moment.file)) }
}
