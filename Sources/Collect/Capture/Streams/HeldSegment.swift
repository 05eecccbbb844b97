/// A segment that waits for bytes before it, or for the bytes that it acknowledges; its payload follows it in memory.
struct HeldSegment {
    var next: UnsafeMutablePointer<HeldSegment>?
    let direction: Int
    let sequence: UInt32
    let acknowledged: UInt32
    let flags: UInt8
    let isRetransmission: Bool
    let captured: Int
    let length: Int
    let time: UInt64
    let frame: Int
    /// How many packets the connection had when it came.
    let arrival: Int

    fileprivate static let stride = MemoryLayout<HeldSegment>.stride
}

extension UnsafeMutablePointer<HeldSegment> {
    var payload: UnsafeRawPointer { UnsafeRawPointer(self) + HeldSegment.stride }

    func free() { UnsafeMutableRawPointer(self).deallocate() }
}

/// A connection's held segments, oldest first.
struct HeldSegments {
    private(set) var first: UnsafeMutablePointer<HeldSegment>?
    private var last: UnsafeMutablePointer<HeldSegment>?
    private(set) var count = 0
    /// Bytes of their payload.
    private(set) var bytes = 0

    mutating func append(_ segment: HeldSegment, payload: UnsafeRawPointer) {
        let stride = HeldSegment.stride
        let memory = UnsafeMutableRawPointer.allocate(byteCount: stride + segment.captured, alignment: 16)
        let held = memory.bindMemory(to: HeldSegment.self, capacity: 1)
        held.initialize(to: segment)
        if segment.captured > 0 { (memory + stride).copyMemory(from: payload, byteCount: segment.captured) }
        if let last { last.pointee.next = held } else { first = held }
        last = held
        count += 1
        bytes += segment.captured
    }

    /// Removes the oldest matching segment; the caller frees it.
    mutating func removeFirst(where isWanted: (HeldSegment) -> Bool) -> UnsafeMutablePointer<HeldSegment>? {
        var previous: UnsafeMutablePointer<HeldSegment>?
        var current = first
        while let held = current {
            if isWanted(held.pointee) {
                if let previous { previous.pointee.next = held.pointee.next } else { first = held.pointee.next }
                if last == held { last = previous }
                count -= 1
                bytes -= held.pointee.captured
                return held
            }
            previous = held
            current = held.pointee.next
        }
        return nil
    }

    func contains(where isWanted: (HeldSegment) -> Bool) -> Bool {
        var current = first
        while let held = current, !isWanted(held.pointee) { current = held.pointee.next }
        return current != nil
    }

    func forEach(_ body: (HeldSegment) -> Void) {
        var current = first
        while let held = current {
            body(held.pointee)
            current = held.pointee.next
        }
    }

    mutating func removeAll() {
        while let held = first {
            first = held.pointee.next
            held.free()
        }
        last = nil
        count = 0
        bytes = 0
    }
}
