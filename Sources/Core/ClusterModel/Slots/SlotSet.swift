/// A set of hash slots, one bit each: 2 kB, or nothing when empty.
package struct SlotSet: Sendable, Hashable {
    /// The bits, 256 words; no words at all when the set is empty, so that equal sets are stored equally.
    var words: [UInt64] = []

    package init() {}

    /// The slots of a range; anything outside 0...16383 is left out.
    package init(range: ClosedRange<Int>) { insert(range) }

    /// The slots of all these ranges; anything outside 0...16383 is left out.
    package init(_ ranges: some Sequence<ClosedRange<Int>>) {
        for range in ranges { insert(range) }
    }

    /// All 16384 slots.
    package static let all = SlotSet(range: slots)

    static let slots = 0...(HashSlot.count - 1)

    package var isEmpty: Bool { words.isEmpty }

    package var count: Int { words.reduce(0) { $0 + $1.nonzeroBitCount } }

    package func contains(_ slot: Int) -> Bool {
        Self.slots.contains(slot) && !words.isEmpty && words[slot >> 6] >> UInt64(slot & 63) & 1 == 1
    }

    /// Adds a slot; a number that is not a slot is ignored.
    package mutating func insert(_ slot: Int) { insert(slot...slot) }

    /// Adds a range of slots; anything outside 0...16383 is ignored.
    package mutating func insert(_ range: ClosedRange<Int>) {
        guard range.overlaps(Self.slots) else { return }
        if words.isEmpty { words = [UInt64](repeating: 0, count: HashSlot.count / 64) }
        let range = range.clamped(to: Self.slots)
        for word in (range.lowerBound >> 6)...(range.upperBound >> 6) {
            let first = Swift.max(range.lowerBound - word << 6, 0)
            let last = Swift.min(range.upperBound - word << 6, 63)
            words[word] |= (UInt64.max >> UInt64(63 - last + first)) << UInt64(first)
        }
    }

    package mutating func remove(_ slot: Int) {
        guard contains(slot) else { return }
        words[slot >> 6] &= ~(1 << UInt64(slot & 63))
        dropIfEmpty()
    }

    mutating func dropIfEmpty() {
        if words.allSatisfy({ $0 == 0 }) { words = [] }
    }
}

extension SlotSet {
    package mutating func formUnion(_ other: SlotSet) { self = union(other) }

    package func union(_ other: SlotSet) -> SlotSet {
        if isEmpty { return other }
        return other.isEmpty ? self : combined(other, by: |)
    }

    package func intersection(_ other: SlotSet) -> SlotSet {
        isEmpty || other.isEmpty ? SlotSet() : combined(other, by: &)
    }

    package func subtracting(_ other: SlotSet) -> SlotSet {
        isEmpty || other.isEmpty ? self : combined(other) { $0 & ~$1 }
    }

    private func combined(_ other: SlotSet, by combine: (UInt64, UInt64) -> UInt64) -> SlotSet {
        var result = SlotSet()
        result.words = zip(words, other.words).map(combine)
        result.dropIfEmpty()
        return result
    }
}

extension SlotSet {
    /// How many bytes the bitmap of all slots has, on the bus and in memory.
    package static let bitmapLength = HashSlot.count / 8

    /// Reads the bitmap of the bus, where slot `n` is bit `n mod 8` of byte `n / 8`.
    ///
    /// Bytes that are missing hold no slot.
    package init(bitmap: UnsafeRawBufferPointer) {
        words = [UInt64](repeating: 0, count: HashSlot.count / 64)
        words.withUnsafeMutableBytes { $0.copyMemory(from: .init(rebasing: bitmap.prefix(Self.bitmapLength))) }
        // The bitmap is a little-endian number of 16384 bits, regardless of the host's byte order.
        for index in words.indices { words[index] = UInt64(littleEndian: words[index]) }
        dropIfEmpty()
    }
}

/// Stored as text, `0-10,12`, so that plans and journals can be read by people.
extension SlotSet: Codable {
    package init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        let text = try container.decode(String.self)
        guard let slots = SlotSet(text: text) else {
            throw DecodingError.dataCorruptedError(in: container, debugDescription: "invalid slot set")
        }
        self = slots
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(description)
    }
}

/// Stored as its 40 digits.
extension NodeID: Codable {
    package init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        guard let id = NodeID(try container.decode(String.self)) else {
            throw DecodingError.dataCorruptedError(in: container, debugDescription: "invalid node ID")
        }
        self = id
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(text)
    }
}

extension SlotSet: Sequence {
    /// Iterates in ascending order.
    package struct Iterator: IteratorProtocol {
        private let set: SlotSet
        private var position = 0

        init(_ set: SlotSet) { self.set = set }

        package mutating func next() -> Int? {
            guard let slot = set.firstSlot(from: position, present: true) else { return nil }
            position = slot + 1
            return slot
        }
    }

    package func makeIterator() -> Iterator { Iterator(self) }

    package var underestimatedCount: Int { count }

    /// The slots as the fewest ranges, ascending.
    package var ranges: [ClosedRange<Int>] {
        var result: [ClosedRange<Int>] = []
        var position = 0
        while let first = firstSlot(from: position, present: true) {
            let end = firstSlot(from: first, present: false) ?? HashSlot.count
            result.append(first...(end - 1))
            position = end
        }
        return result
    }

    /// The first slot not below `start` that is in the set, or that is not in it; nil when there is none.
    private func firstSlot(from start: Int, present: Bool) -> Int? {
        guard start < HashSlot.count else { return nil }
        if words.isEmpty { return present ? nil : start }
        var word = start >> 6
        var bits = (present ? words[word] : ~words[word]) & (UInt64.max << UInt64(start & 63))
        while bits == 0 {
            word += 1
            guard word < words.count else { return nil }
            bits = present ? words[word] : ~words[word]
        }
        return word << 6 + bits.trailingZeroBitCount
    }
}

extension SlotSet: CustomStringConvertible {
    /// Reads `0-10 12-20 100`, with spaces or commas between; nil when a part is not a slot or range of slots.
    package init?(text: String) {
        self.init()
        for part in text.utf8.split(whereSeparator: { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: ",") }) {
            guard let range = Self.range(part) else { return nil }
            insert(range)
        }
    }

    /// `0-10,12-20,100`; nothing for the empty set.
    package var description: String {
        ranges.map { $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)-\($0.upperBound)" }.joined(separator: ",")
    }

    /// A range as servers write it, `0-5460` or `100`; nil for anything else, also for a slot above 16383.
    static func range(_ text: Bytes) -> ClosedRange<Int>? {
        let (head, tail) = text.cut(atFirst: UInt8(ascii: "-")) ?? (text, text)
        guard let first = slot(head), let last = slot(tail), first <= last else { return nil }
        return first...last
    }

    /// A slot number in decimal digits, nil when it is anything else or above 16383.
    static func slot(_ text: Bytes) -> Int? {
        guard (1...5).contains(text.count), text.allSatisfy((UInt8(ascii: "0")...UInt8(ascii: "9")).contains) else {
            return nil
        }
        let number = text.reduce(0) { $0 * 10 + Int($1 - UInt8(ascii: "0")) }
        return slots.contains(number) ? number : nil
    }
}

extension SlotSet {
    package init(slots: some Sequence<Int>) { self.init(slots.lazy.map { $0...$0 }) }
}

extension SlotSet {
    /// The ranges, or the first of them and the number of slots.
    package var shortened: String {
        let ranges = ranges
        return ranges.count <= 6 ? description : "\(SlotSet(ranges.prefix(3))),… (\(count) slots)"
    }

    /// `slot 7`, `slots 7-9`.
    package var named: String { (count == 1 ? "slot " : "slots ") + shortened }
}
