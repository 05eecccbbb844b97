/// One part of a key name, with likely IDs replaced by `*`: `4711:` gives `*:`, `job_17_log` gives `job_*_log`.
struct NameSegment: Sendable {
    private static let star = UInt8(ascii: "*")
    /// Longer words are IDs.
    private static let maxWord = 48

    /// Room for a word, a star and a separator.
    private var storage = [UInt8](repeating: 0, count: maxWord + 2)
    private var count = 0

    /// With the separator that ends it, if any.
    func withBytes<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
        storage.withUnsafeBytes { body(UnsafeRawBufferPointer(rebasing: $0[..<count])) }
    }

    /// Whether a byte ends a segment: one of `: / | #`.
    static func isSeparator(_ byte: UInt8) -> Bool {
        let below64: UInt64 = 0x0400_8008_0000_0000
        return byte == 0x7C || (below64 >> UInt64(byte)) & 1 != 0
    }

    /// Whether a byte separates the words of a segment: one of `- _ . = @ { }` and space.
    private static func isWordSeparator(_ byte: UInt8) -> Bool {
        switch byte {
        case 0x2D, 0x5F, 0x2E, 0x3D, 0x40, 0x7B, 0x7D, 0x20: true
        default: false
        }
    }

    private static func isDigit(_ byte: UInt8) -> Bool { byte &- 0x30 < 10 }

    /// Whether a segment matches any text, so that it can't be made more general.
    static func isWildcard(_ text: UnsafeRawBufferPointer) -> Bool {
        text.contains(star) && text.allSatisfy { $0 == star || $0 == 0x7B || $0 == 0x7D || isSeparator($0) }
    }

    /// Reads the segment that begins at `start`, and returns where the next one begins.
    mutating func read(_ name: UnsafeRawBufferPointer, from start: Int) -> Int {
        var end = start
        var first = Int.max
        var last = -1
        var hasControlByte = false
        // Eight bytes at a time, and without branches on digits, which are unpredictable in an ID.
        while end < name.count {
            let word = ByteWord(name, from: end)
            let separators = word.equal(to: ":") | word.equal(to: "/") | word.equal(to: "|") | word.equal(to: "#")
            let length = min(separators.trailingZeroBitCount / 8, name.count &- end)
            let inSegment = ByteWord.first(length)
            let digits = word.below(0x3A) & ~word.below(0x30) & inSegment
            if digits != 0 {
                first = min(first, end &+ digits.trailingZeroBitCount / 8)
                last = end &+ 7 &- digits.leadingZeroBitCount / 8
            }
            if word.below(0x20) & inSegment != 0 { hasControlByte = true }
            end &+= length
            if length < 8 { break }
        }
        let next = min(end &+ 1, name.count)
        var id = start..<start
        if last >= 0 { id = Self.id(in: name, segment: start..<end, digits: first..<last &+ 1) }
        if hasControlByte || end &- start &- id.count > Self.maxWord { id = start..<end }
        set(name, range: start..<next, replacing: id)
        return next
    }

    /// Becomes a more general form of a segment: `rate_limit_bob:`, then `rate_limit_*:`, `rate_*:` and `*:`.
    mutating func generalize(_ text: UnsafeRawBufferPointer) {
        var end = text.count
        if end > 0, Self.isSeparator(text[end - 1]) { end -= 1 }
        if end > 0, text[end - 1] == 0x7D { end -= 1 }
        let floor = text.first == 0x7B ? 1 : 0
        var start = max(floor, (text[..<end].firstIndex(of: Self.star) ?? end) - 1)
        while start > floor, !Self.isWordSeparator(text[start - 1]) { start -= 1 }
        set(text, range: 0..<text.count, replacing: start..<max(start, end))
    }

    /// Becomes `*`, which stands for all the rest of a name.
    mutating func matchRest() {
        storage[0] = Self.star
        count = 1
    }

    private mutating func set(_ text: UnsafeRawBufferPointer, range: Range<Int>, replacing id: Range<Int>) {
        count = storage.withUnsafeMutableBytes { bytes in
            var count = 0
            func append(_ byte: UInt8) {
                guard count < bytes.count else { return }
                bytes[count] = byte
                count &+= 1
            }
            for index in range.lowerBound..<id.lowerBound { append(text[index]) }
            if !id.isEmpty { append(Self.star) }
            for index in id.upperBound..<range.upperBound { append(text[index]) }
            return count
        }
    }

    /// The words from the first digit to the last; empty for a word such as `v2` or `i18n`.
    private static func id(in name: UnsafeRawBufferPointer, segment: Range<Int>, digits: Range<Int>) -> Range<Int> {
        var start = digits.lowerBound
        var end = digits.upperBound
        while start > segment.lowerBound, !isWordSeparator(name[start &- 1]) { start &-= 1 }
        while end < segment.upperBound, !isWordSeparator(name[end]) { end &+= 1 }
        let letters = digits.lowerBound &- start
        if letters == 1, end &- start == 2 || end &- start <= 4 && end > digits.upperBound && name[start] > 0x66 {
            return start..<start
        }
        func isHex(_ range: Range<Int>) -> Bool { name[range].allSatisfy { ($0 | 0x20) &- 0x61 < 6 } }
        // A word with a number after it, as in `user17`.
        if letters > 0, end == digits.upperBound, !isHex(start..<digits.lowerBound), name[digits].allSatisfy(isDigit) {
            return digits
        }
        // The first group of a UUID may have no digit.
        if start &- segment.lowerBound >= 9, name[start &- 1] == 0x2D, isHex(start &- 9..<start &- 1) { start &-= 9 }
        return start..<end
    }
}
