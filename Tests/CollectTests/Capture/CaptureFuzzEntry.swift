import Facts
import Glibc

@testable import Capture

/// Fuzz entry points for the capture reader, which must return on any input.
enum CaptureFuzzEntry {
    /// Reads the bytes as a capture of at most 64 kB; returns the packet count.
    @discardableResult
    static func file(_ bytes: [UInt8]) -> Int {
        var ends: [Int32] = [0, 0]
        guard pipe(&ends) == 0 else { return 0 }
        let size = min(bytes.count, 1 << 16)
        let written = bytes.withUnsafeBytes { write(ends[1], $0.baseAddress, size) }
        close(ends[1])
        let source = ByteSource(descriptor: ends[0], closes: true, capacity: 1 << 17)
        guard written == size, var reader = try? CaptureReader(name: "fuzz", source: source) else { return 0 }
        var engine = TrafficEngine(keepsUserData: true)
        var packet = Packet(in: reader.source.bytes)
        var frames = 0
        var clocks = CaptureClocks.Sample(limit: 16)
        var segment = Segment()
        while reader.next(&packet) {
            if segment.read(packet) == .segment { clocks.consume(segment, at: packet.time) }
            engine.consume(packet)
            frames += 1
        }
        var both = CaptureClocks()
        for _ in 0..<2 { both.add(clocks) }
        precondition(both.shifts == [0, 0], "a clock differs from itself")
        check(&engine, frames: frames)
        return frames
    }

    /// Reads the bytes as traffic on four connections, with truncation, loss, duplication and reordering; returns the
    /// packet count.
    ///
    /// Each packet is described by two bytes: connection, direction and what happens to it; and the length of its
    /// payload, which follows.
    @discardableResult
    static func segments(_ bytes: [UInt8]) -> Int {
        var engine = TrafficEngine(keepsUserData: true)
        var wire = FuzzWire()
        var index = 0
        while index + 2 <= bytes.count {
            let (control, size) = (bytes[index], Int(bytes[index + 1]) * (bytes[index] & 0x80 == 0 ? 1 : 16))
            index += 2
            let end = min(bytes.count, index + size)
            wire.send(control, payload: bytes[index..<end], to: &engine)
            index = end
        }
        check(&engine, frames: wire.frames)
        return wire.frames
    }

    /// Reads the bytes as a PROXY header, a slot map, a TLS flight, and the payload of each protocol that can be a tunnel;
    /// returns the packet count.
    @discardableResult
    static func headers(_ bytes: [UInt8]) -> Int {
        // Empty input still needs a valid pointer.
        (bytes + [0]).withUnsafeBytes { memory in
            guard let base = memory.baseAddress else { return }
            precondition(
                ProxyHeader(base, count: bytes.count)?.length ?? 0 <= bytes.count,
                "a header is longer than its packet"
            )
            var maps = SlotMapRecords()
            maps.note(
                UnsafeRawBufferPointer(start: base, count: bytes.count),
                conversation: 0,
                at: Moment(time: 1, frame: 1, stream: 0, file: 0)
            )
            var tls = TLSSession()
            tls.receive(0, bytes: [0x16, 3, 1, 0, 4, 1, 0, 0, 0] as [UInt8], count: 9)
            for direction in [1, 0, 1] { tls.receive(direction, bytes: base, count: bytes.count) }
        }
        var engine = TrafficEngine()
        let numbers: [UInt8] = [4, 17, 41, 47, 50]
        for number in numbers {
            let header: [UInt8] = [0x45, 0, 0, 0, 0, 0, 0, 0, 64, number, 0, 0, 192, 0, 2, 1, 192, 0, 2, 2]
            (header + bytes).withUnsafeBytes { memory in
                guard let base = memory.baseAddress else { return }
                var packet = Packet(in: base)
                (packet.captured, packet.length, packet.link) = (memory.count, memory.count, 101)
                engine.consume(packet)
            }
        }
        check(&engine, frames: numbers.count)
        return numbers.count
    }

    /// What must hold for every capture.
    private static func check(_ engine: inout TrafficEngine, frames: Int) {
        engine.finish()
        precondition(engine.reassembly.heldBytes == 0, "segments are held after the end")
        let summary = engine.summary(files: [], isComplete: true)
        precondition(summary.quality.frames == frames, "packets are lost")
        let quality = summary.quality
        let shares = [quality.decodedFrames, quality.encryptedFrames, quality.otherFrames, quality.unknownFrames]
        precondition(shares.reduce(quality.duplicates) { $0 + ($1 ?? 0) } == frames, "frames are not accounted for")
        precondition(summary.flows.allSatisfy { $0.replies <= $0.commands }, "more replies than requests")
        precondition(summary.commands.allSatisfy { $0.replies <= $0.calls && $0.timed <= $0.replies })
        precondition(
            summary.resyncs.allSatisfy { ($0.lagLast ?? 0) >= 0 && $0.transferSeen >= 0 && $0.streamBytes >= 0 }
        )
        precondition(summary.elections.allSatisfy { $0.votes >= 0 && $0.requests > 0 })
    }
}

/// A simulated network that damages packets.
private struct FuzzWire {
    private var sequence: [UInt32] = (0..<8).map { 0xFFFF_FF00 &+ $0 &* 7919 }
    private var time: UInt64 = 1_700_000_000_000_000_000
    private var late: [UInt8]?
    private(set) var frames = 0

    mutating func send(_ control: UInt8, payload: ArraySlice<UInt8>, to engine: inout TrafficEngine) {
        let connection = Int(control & 3)
        let direction = Int(control >> 2 & 1)
        let own = connection * 2 + direction
        var flags: UInt8 = 0x18
        var captured = Int.max
        var copies = 1
        time += control & 0x40 == 0 ? 100_000 : 30_000_000
        switch control >> 3 & 7 {
        case 1: flags = direction == 0 ? 0x02 : 0x12
        case 2: flags = 0x11
        case 3 where payload.count % 16 == 3: flags = 0x14
        case 4: copies = 2
        case 5: copies = 0
        case 6: captured = 54 + payload.count / 2
        default: break
        }
        let frame = frame(connection, direction: direction, flags: flags, payload: payload)
        sequence[own] &+= UInt32(payload.count) &+ (flags & 3 == 0 ? 0 : 1)
        if control >> 3 & 7 == 7, late == nil {
            late = frame
            return
        }
        for _ in 0..<copies { consume(frame, captured: captured, in: &engine) }
        if let late {
            consume(late, captured: .max, in: &engine)
            self.late = nil
        }
    }

    private mutating func consume(_ frame: [UInt8], captured: Int, in engine: inout TrafficEngine) {
        frames += 1
        frame.withUnsafeBytes { bytes in
            guard let base = bytes.baseAddress else { return }
            var packet = Packet(in: base)
            packet.captured = min(bytes.count, captured)
            packet.length = bytes.count
            packet.time = time
            packet.link = 1
            packet.frame = frames
            engine.consume(packet)
        }
    }

    private func frame(_ connection: Int, direction: Int, flags: UInt8, payload: ArraySlice<UInt8>) -> [UInt8] {
        let ends: [[UInt8]] = [[10, 0, 0, 1, UInt8(100 + connection), 1], [10, 0, 0, 2, 27, 88]]
        let (source, target) = (ends[direction], ends[direction ^ 1])
        let total = 40 + payload.count
        var frame = [UInt8](repeating: 2, count: 12) + [8, 0, 0x45, 0, UInt8(total >> 8 & 255), UInt8(total & 255)]
        frame += [0, UInt8(frames & 255), 0x40, 0, 64, 6, 0, 0] + source[..<4] + target[..<4]
        frame += source[4...] + target[4...]
        for value in [sequence[connection * 2 + direction], sequence[connection * 2 + (direction ^ 1)]] {
            frame += (0..<4).map { UInt8(truncatingIfNeeded: value >> (24 - 8 * $0)) }
        }
        return frame + [0x50, flags, 0xFF, 0xFF, 0, 0, 0, 0] + payload
    }
}
