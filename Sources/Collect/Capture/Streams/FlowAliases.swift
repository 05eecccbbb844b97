/// Recognizes a connection that appears under several keys: on both sides of a NAT, inside and outside a tunnel, or
/// with a different VNI in each direction.
struct FlowAliases: ~Copyable {
    typealias Match = (flow: UnsafeMutablePointer<Flow>, direction: Int)

    private static let recentCount = 8192

    /// Recent packets by fingerprint; each entry packs 31 bits of fingerprint, the direction and the flow's tag.
    private let recent: UnsafeMutablePointer<UInt64>
    private var aliases: [FlowKey: (key: FlowKey, flip: Int)] = [:]
    private var sweepAt = 16_384

    init() {
        recent = .allocate(capacity: Self.recentCount)
        recent.initialize(repeating: 0, count: Self.recentCount)
    }

    deinit { recent.deallocate() }

    @inline(__always)
    func remember(_ segment: Segment, flow: UnsafeMutablePointer<Flow>, direction: Int) {
        let print = Self.fingerprint(segment)
        recent[Self.place(print)] = (print >> 33) << 33 | UInt64(direction & 1) << 32 | UInt64(flow.pointee.tag)
    }

    /// The connection that a segment belongs to although the table lacks its key.
    mutating func find(_ segment: Segment, key: FlowKey, direction: Int, in flows: borrowing FlowTable) -> Match? {
        if let alias = aliases[key] {
            if let flow = flows.find(alias.key), !flow.isReopened(by: segment, direction: direction ^ alias.flip) {
                return (flow, direction ^ alias.flip)
            }
            aliases[key] = nil
        }
        guard
            let match = original(of: segment, key: key, flows: flows)
                ?? Self.opposite(segment, key: key, direction: direction, flows: flows)
        else {
            return nil
        }
        if aliases.count >= sweepAt {
            for (old, alias) in aliases where flows.find(alias.key)?.pointee.isClosed != false { aliases[old] = nil }
            sweepAt = max(sweepAt, aliases.count * 2)
        }
        aliases[key] = (match.flow.pointee.key, direction ^ match.direction)
        return match
    }

    /// The flow in which the same packet was recently seen.
    private func original(of segment: Segment, key: FlowKey, flows: borrowing FlowTable) -> Match? {
        let print = Self.fingerprint(segment)
        let entry = recent[Self.place(print)]
        guard entry != 0, entry >> 33 == print >> 33 else { return nil }
        let direction = Int(entry >> 32 & 1)
        let flow = flows.first(tagged: UInt32(truncatingIfNeeded: entry)) { flow in
            let sender = flow.pointee.sender(direction)
            if sender.hopLimit != segment.hopLimit { return true }
            // No router lies between the two: the packet is in the same virtual network, and only a timestamp is proof
            // enough that a bridge has changed its addresses.
            return (sender.network == 0 || segment.network == 0 || sender.network == segment.network)
                && (segment.timestamp != 0 || FlowKey.haveSameEnds(flow.pointee.key, key))
        }
        return flow.map { ($0, direction) }
    }

    /// A connection between the same ends that has only the other direction so far, which this segment answers.
    private static func opposite(
        _ segment: Segment,
        key: FlowKey,
        direction: Int,
        flows: borrowing FlowTable
    ) -> Match? {
        guard segment.flags & Segment.ack != 0 else { return nil }
        let flow = flows.first(tagged: key.tag) { flow in
            let distance = segment.acknowledged.offset(from: flow.directions[direction ^ 1].next)
            return FlowKey.haveSameEnds(flow.pointee.key, key) && !flow.directions[direction].isSeen
                && distance.magnitude < 1 << 20
        }
        return flow.map { ($0, direction) }
    }

    /// A hash of the fields that a NAT preserves; without a TCP timestamp it relies on the source port, too.
    @inline(__always)
    private static func fingerprint(_ segment: Segment) -> UInt64 {
        let mark =
            segment.timestamp != 0
            ? segment.timestamp : UInt32(segment.identification) << 16 | UInt32(segment.sourcePort)
        let numbers = (UInt64(segment.sequence) << 32 | UInt64(segment.acknowledged)) &* 0x9E37_79B9_7F4A_7C15
        return (numbers ^ numbers >> 32 ^ UInt64(mark)) &* 0xBF58_476D_1CE4_E5B9
    }

    @inline(__always)
    private static func place(_ fingerprint: UInt64) -> Int {
        Int(truncatingIfNeeded: fingerprint >> 20) & (recentCount - 1)
    }
}
