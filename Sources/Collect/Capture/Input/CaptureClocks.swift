/// Clock offsets between captures that were made at the same time.
///
/// A packet is seen in one capture and its acknowledgement in another. The shortest delays in both directions give the
/// offset, as in NTP.
struct CaptureClocks {
    /// When one capture first saw each sequence number sent or acknowledged.
    ///
    /// It keeps those with the lowest hashes, so that all captures keep the same ones.
    struct Sample {
        /// Times by hash; its lowest bit is set for an acknowledgement.
        fileprivate var times: [UInt64: UInt64] = [:]
        private var threshold = UInt64.max
        private let limit: Int

        init(limit: Int) { self.limit = limit }

        @inline(__always)
        mutating func consume(_ segment: Segment, at time: UInt64) {
            // Addresses and the server's port are left out, since a NAT changes them.
            let port = UInt64(max(segment.sourcePort, segment.destinationPort)) << 32
            if segment.end != segment.sequence { note(Self.hash(port | UInt64(segment.end)), at: time) }
            if segment.flags & Segment.ack != 0 { note(Self.hash(port | UInt64(segment.acknowledged)) | 1, at: time) }
        }

        @inline(__always)
        private mutating func note(_ hash: UInt64, at time: UInt64) {
            guard hash <= threshold, times[hash] == nil else { return }
            times[hash] = time
            guard times.count > limit else { return }
            threshold >>= 1
            times = times.filter { [threshold] in $0.key <= threshold }
        }

        @inline(__always)
        private static func hash(_ value: UInt64) -> UInt64 {
            let mixed = value &* 0x9E37_79B9_7F4A_7C15
            return (mixed ^ mixed >> 32) &* 0xBF58_476D_1CE4_E5B9 & ~1
        }
    }

    private struct Observation {
        let hash: UInt64
        let time: UInt64
        let capture: Int
    }

    private struct Pair: Hashable {
        let from: Int
        let to: Int
    }

    private var observations: [Observation] = []
    private var count = 0

    /// Adds the next capture.
    mutating func add(_ sample: Sample) {
        observations += sample.times.map { [count] in Observation(hash: $0.key, time: $0.value, capture: count) }
        count += 1
    }

    /// Nanoseconds to add to the times of each capture to align it with the others.
    var shifts: [Int64] {
        let delays = delays
        var shifts: [Int64?] = Array(repeating: nil, count: count)
        for first in 0..<count where shifts[first] == nil {
            var group = [(capture: first, shift: Int64(0))]
            shifts[first] = 0
            var next = 0
            while next < group.count {
                let (capture, shift) = group[next]
                next += 1
                for other in 0..<count where shifts[other] == nil {
                    guard let there = delays[Pair(from: capture, to: other)],
                        let back = delays[Pair(from: other, to: capture)],
                        // Their sum is a round-trip time, unless the matches are coincidental.
                        (-1_000_000...1_000_000_000).contains(there &+ back)
                    else { continue }
                    shifts[other] = 0
                    group.append((other, shift &- (there &- back) / 2))
                }
            }
            let median = group.count > 2 ? group.map(\.shift).sorted()[group.count / 2] : 0
            for member in group { shifts[member.capture] = member.shift &- median }
        }
        return shifts.map { $0 ?? 0 }
    }

    /// A short delay from a packet in one capture to its acknowledgement in another, across both clocks.
    private var delays: [Pair: Int64] {
        let sorted = observations.sorted { $0.hash < $1.hash }
        var all: [Pair: [Int64]] = [:]
        var start = 0
        while start < sorted.count {
            let same = sorted[start...].prefix { $0.hash | 1 == sorted[start].hash | 1 }
            for sent in same where sent.hash & 1 == 0 {
                for answer in same where answer.hash & 1 == 1 && answer.capture != sent.capture {
                    let delay = Int64(bitPattern: answer.time &- sent.time)
                    all[Pair(from: sent.capture, to: answer.capture), default: []].append(delay)
                }
            }
            start = same.endIndex
        }
        // The very shortest may be that of a retransmission whose original was not captured.
        return all.mapValues { $0.sorted()[$0.count / 10] }
    }
}
