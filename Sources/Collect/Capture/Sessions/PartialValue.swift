import RESP

/// An incomplete request or reply: buffered if short, otherwise counted and skipped.
///
/// What matters is at the start of a long value, and its length is known.
struct PartialValue {
    /// The most bytes buffered for an incomplete value; longer values are skipped.
    static let maxBufferedBytes = 4096
    /// The same limit for a request with several keys, while a listing selects requests by key.
    static let maxSearchedBytes = 1 << 20
    /// The most bytes kept of an incomplete header; valid headers are shorter.
    private static let longestHeader = 512

    private var memory: UnsafeMutableRawPointer?
    private var capacity = 0
    /// Bytes that are kept.
    private(set) var kept = 0
    /// Whether the value is too long to buffer and is being skipped.
    private(set) var isSkipping = false
    /// Its remaining elements, and bytes of the current element.
    private var remaining = 0
    private var skip = 0
    /// Bytes skipped so far, and errors among them.
    private(set) var skippedBytes = 0
    private(set) var errors = 0

    enum Progress {
        case incomplete
        /// It is complete, and used this many of the bytes.
        case ended(Int)
        /// It is not a value after all.
        case malformed
    }

    var bytes: UnsafeRawBufferPointer { UnsafeRawBufferPointer(start: memory, count: kept) }

    mutating func keep(_ bytes: UnsafeRawPointer, count: Int) {
        if count > capacity {
            memory?.deallocate()
            capacity = max(256, (count + 255) & ~255)
            memory = UnsafeMutableRawPointer.allocate(byteCount: capacity, alignment: 16)
        }
        if count > 0 { memory?.copyMemory(from: bytes, byteCount: count) }
        kept = count
    }

    /// Moves the buffered bytes; returns their length.
    mutating func moveKept(to target: UnsafeMutableRawPointer) -> Int {
        if let memory { target.copyMemory(from: memory, byteCount: kept) }
        defer { kept = 0 }
        return kept
    }

    /// Starts skipping a value whose first bytes were just parsed.
    mutating func beginSkipping(_ start: UnsafeRawPointer, count: Int, after skim: RESPSkim) {
        isSkipping = true
        remaining = skim.remaining
        skip = skim.bytesToSkip
        skippedBytes = skim.position
        errors = skim.errors
        keep(start + skim.position, count: min(count - skim.position, Self.longestHeader))
    }

    /// Continues skipping the value with the next bytes.
    @inline(never)
    mutating func resume(_ bytes: UnsafeRawPointer, count: Int, reader: inout RESPStream) -> Progress {
        let skipped = min(skip, count)
        skip -= skipped
        skippedBytes += skipped
        guard skip == 0 else { return .incomplete }
        guard remaining > 0 else { return end(skipped) }
        let before = kept
        let (base, length) = reader.join(&self, bytes: bytes + skipped, count: count - skipped)
        let used = reader.resume(base, count: length, remaining: remaining)
        guard used >= 0 else { return .malformed }
        errors += reader.skim.errors
        if used > 0 {
            skippedBytes += used
            return end(skipped + used - before)
        }
        remaining = reader.skim.remaining
        skip = reader.skim.bytesToSkip
        let position = reader.skim.position
        skippedBytes += position
        guard length - position <= RESPLimits.server.lineLength else { return .malformed }
        keep(base + position, count: length - position)
        return .incomplete
    }

    /// Handles missing bytes: the value's end is still known if the gap is inside a string.
    mutating func skipHole(_ count: Int) -> Progress {
        skippedBytes += count
        guard isSkipping, skip >= count else { return .malformed }
        skip -= count
        return skip == 0 && remaining == 0 ? end(0) : .incomplete
    }

    mutating func drop() {
        memory?.deallocate()
        self = PartialValue()
    }

    private mutating func end(_ used: Int) -> Progress {
        isSkipping = false
        remaining = 0
        return .ended(used)
    }
}
