import Glibc

/// A piece of a text as UTF-8; parsers split by bytes, because a `Character` would treat CR LF as one unit.
typealias Bytes = Substring.UTF8View

/// Like ``Bytes``, but without reference counting; it points into a text and must not outlive that text.
typealias RawBytes = Slice<UnsafeBufferPointer<UInt8>>

extension String {
    /// Calls the body for each line with its number from 1; lines end with LF or CR LF, empty ones are left out.
    func forEachLine(_ body: (Int, Bytes) -> Void) {
        forEachRawLine { number, place, _ in body(number, bytes(at: place)) }
    }

    /// Like `forEachLine`, with the line's UTF-8 range and raw memory, which is valid only during the call.
    func forEachRawLine(_ body: (Int, Range<Int>, UnsafeBufferPointer<UInt8>) -> Void) {
        var text = self
        text.withUTF8 { bytes in
            guard let base = bytes.baseAddress else { return }
            var number = 1
            var start = 0
            while start < bytes.count {
                let found = memchr(base + start, Int32(UInt8(ascii: "\n")), bytes.count - start)
                let end = found.map { UnsafeRawPointer(base).distance(to: $0) } ?? bytes.count
                let hasReturn = end > start && bytes[end - 1] == UInt8(ascii: "\r")
                let line = start..<(hasReturn ? end - 1 : end)
                if !line.isEmpty { body(number, line, UnsafeBufferPointer(rebasing: bytes[line])) }
                start = end + 1
                number += 1
            }
        }
    }

    /// A fast bytewise substring test.
    package func containsBytes(of part: String) -> Bool {
        var text = self
        var part = part
        return text.withUTF8 { whole in
            part.withUTF8 { $0.isEmpty || whole.firstOffset(of: $0, in: whole.indices) != nil }
        }
    }

    /// How many lines are not empty.
    var lineCount: Int {
        var count = 0
        forEachRawLine { _, _, _ in count += 1 }
        return count
    }

    /// Returns the bytes in a range of UTF-8 offsets.
    func bytes(at place: Range<Int>) -> Bytes {
        let start = utf8.index(utf8.startIndex, offsetBy: place.lowerBound)
        return self[start..<utf8.index(start, offsetBy: place.count)].utf8
    }
}

extension UnsafeBufferPointer<UInt8> {
    /// Where `part` first occurs within a range of offsets; nil if it is empty.
    func firstOffset(of part: Self, in range: Range<Int>) -> Int? {
        guard let baseAddress, let wanted = part.baseAddress, let head = part.first else { return nil }
        var place = range.lowerBound
        let last = range.upperBound - part.count
        while place <= last, let hit = memchr(baseAddress + place, Int32(head), last - place + 1) {
            place = UnsafeRawPointer(hit) - UnsafeRawPointer(baseAddress)
            if memcmp(hit, wanted, part.count) == 0 { return place }
            place += 1
        }
        return nil
    }

    /// Whether the bytes are the same.
    func hasSameBytes(as other: Slice<Self>) -> Bool {
        guard count == other.count else { return false }
        guard let baseAddress, let otherAddress = Self(rebasing: other).baseAddress else { return true }
        return memcmp(baseAddress, otherAddress, count) == 0
    }
}

extension [UInt8] {
    /// Where `part` first occurs within a range of offsets; much faster than `firstRange(of:)`.
    package func firstOffset(of part: [UInt8], in range: Range<Int>) -> Int? {
        withUnsafeBufferPointer { whole in part.withUnsafeBufferPointer { whole.firstOffset(of: $0, in: range) } }
    }
}

extension RawBytes {
    /// Copies the slice into a string.
    var text: String { String(decoding: UnsafeBufferPointer(rebasing: self), as: UTF8.self) }

    /// The bytes as a decimal number; nil if they are not a number or the number overflows.
    func integer() -> Int? { Int(text) }
}

extension Bytes {
    var text: String { String(Substring(self)) }

    /// The bytes as a decimal number; nil if they are not a number or the number overflows.
    func integer<Number: FixedWidthInteger>(_: Number.Type = Number.self) -> Number? { Number(Substring(self)) }

    /// Up to 48 bytes for an error message, with everything that could disturb a terminal replaced by a dot.
    var excerpt: String {
        let shown = prefix(48).map { (0x20...0x7E).contains($0) ? $0 : UInt8(ascii: ".") }
        return String(decoding: shown, as: UTF8.self) + (dropFirst(48).isEmpty ? "" : "...")
    }
}

extension BidirectionalCollection<UInt8> {
    /// The parts before and after the first such byte, nil when there is none.
    func cut(atFirst byte: UInt8) -> (head: SubSequence, tail: SubSequence)? {
        guard let index = firstIndex(of: byte) else { return nil }
        return (self[..<index], self[self.index(after: index)...])
    }

    /// The parts before and after the last such byte, nil when there is none.
    func cut(atLast byte: UInt8) -> (head: SubSequence, tail: SubSequence)? {
        guard let index = lastIndex(of: byte) else { return nil }
        return (self[..<index], self[self.index(after: index)...])
    }

    func equals(_ text: StaticString) -> Bool {
        elementsEqual(UnsafeBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount))
    }
}
