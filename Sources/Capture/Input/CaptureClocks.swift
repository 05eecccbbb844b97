/// Clock offsets between machines that captured at the same time.
///
/// A packet and its response are captured on different machines. The shortest delays in both directions give the clock
/// offset, as in NTP.
enum CaptureClocks {
    /// One end of a connection, and the sequence number up to which it has sent or the other has received.
    private struct Mark: Hashable {
        let source: IPAddress
        let destination: IPAddress
        let sourcePort: UInt16
        let destinationPort: UInt16
        let number: UInt32
    }

    private struct Sight {
        let file: Int
        let time: UInt64
    }

    /// Packets that are looked at in each capture.
    private static let maxCount = 100_000

    /// Nanoseconds to add to the times of each capture, so that they fit those of the first.
    static func shifts(_ paths: [String]) -> [String: Int64] {
        var sent: [Mark: Sight] = [:]
        var received: [Mark: Sight] = [:]
        for (file, path) in paths.enumerated() { read(path, file, &sent, &received) }
        // The shortest delay from one machine's packet to the other's response, across both clocks.
        var delays: [[Int64?]] = Array(repeating: Array(repeating: nil, count: paths.count), count: paths.count)
        for (mark, answer) in received {
            guard let query = sent[mark], query.file != answer.file else { continue }
            let delay = Int64(bitPattern: answer.time &- query.time)
            let known = delays[query.file][answer.file]
            delays[query.file][answer.file] = min(known ?? delay, delay)
        }
        var shifts: [Int: Int64] = paths.isEmpty ? [:] : [0: 0]
        var open = [0]
        while let file = open.popLast(), let shift = shifts[file] {
            for other in paths.indices where shifts[other] == nil {
                guard let there = delays[file][other], let back = delays[other][file] else { continue }
                shifts[other] = shift &- (there &- back) / 2
                open.append(other)
            }
        }
        return Dictionary(zip(paths, paths.indices.map { shifts[$0] ?? 0 })) { first, _ in first }
    }

    private static func read(_ path: String, _ file: Int, _ sent: inout [Mark: Sight], _ received: inout [Mark: Sight])
    {
        guard var input = try? CaptureInput.open(path) else { return }
        var packet = Packet(in: input.reader.source.bytes)
        var segment = Segment()
        var left = maxCount
        while left > 0, input.reader.next(&packet) {
            left -= 1
            guard segment.read(packet) == .segment, segment.flags & (Segment.syn | Segment.rst) == 0 else { continue }
            let sight = Sight(file: file, time: packet.time)
            if segment.length > 0 {
                let mark = Mark(
                    source: segment.source,
                    destination: segment.destination,
                    sourcePort: segment.sourcePort,
                    destinationPort: segment.destinationPort,
                    number: segment.sequence &+ UInt32(truncatingIfNeeded: segment.length)
                )
                if sent[mark] == nil { sent[mark] = sight }
            }
            let mark = Mark(
                source: segment.destination,
                destination: segment.source,
                sourcePort: segment.destinationPort,
                destinationPort: segment.sourcePort,
                number: segment.acknowledged
            )
            if received[mark] == nil { received[mark] = sight }
        }
        _ = input.finish(readToEnd: false)
    }
}
