import Glibc

/// Totals by a number and a short text, in order of insertion; looking one up allocates nothing.
struct GroupTable: Sendable {
    struct Entry: Sendable {
        /// The parent in a tree, a slot or a minute.
        let number: Int
        fileprivate let start: Int32
        fileprivate let length: Int32
        fileprivate let hash: UInt32
        /// Keys of this group may have been dropped before the entry was made.
        var isLowerBound = false
        /// In a tree: children were merged because there were many, and more of them may come.
        var hasMerged = false
        var isCrowded = false
        var totals = KeyTotals()
    }

    static let capacity = 1 << 15
    /// Random, so that nobody can choose key names that collide.
    private static let processSeed = UInt64.random(in: .min ... .max)

    var entries: [Entry] = []
    private var texts: [UInt8] = []
    /// Open addressing; holds positions in `entries` plus one.
    private var buckets = [Int32](repeating: 0, count: 64)
    private let seed = processSeed

    var isFull: Bool { entries.count >= Self.capacity }

    func withText<Result>(of index: Int, body: (UnsafeRawBufferPointer) -> Result) -> Result {
        let start = Int(entries[index].start)
        let range = start..<start + Int(entries[index].length)
        return texts.withUnsafeBytes { body(UnsafeRawBufferPointer(rebasing: $0[range])) }
    }

    /// The position of an entry, which is added if it is missing.
    mutating func index(_ number: Int, text: UnsafeRawBufferPointer, isLowerBound: Bool) -> Int {
        let hash = hash(number, text: text)
        let mask = buckets.count &- 1
        var bucket = Int(hash) & mask
        while buckets[bucket] != 0 {
            let index = Int(buckets[bucket]) &- 1
            if entries[index].hash == hash, entries[index].number == number,
                withText(of: index, body: { Self.isEqual($0, text) })
            {
                return index
            }
            bucket = (bucket &+ 1) & mask
        }
        entries.append(
            Entry(
                number: number,
                start: Int32(texts.count),
                length: Int32(text.count),
                hash: hash,
                isLowerBound: isLowerBound
            )
        )
        texts.append(contentsOf: text)
        buckets[bucket] = Int32(entries.count)
        if entries.count * 2 > buckets.count { grow() }
        return entries.count - 1
    }

    /// Keeps the memory for the next entries.
    mutating func removeAll() {
        entries.removeAll(keepingCapacity: true)
        texts.removeAll(keepingCapacity: true)
        buckets.withUnsafeMutableBufferPointer { $0.update(repeating: 0) }
    }

    private static func isEqual(_ first: UnsafeRawBufferPointer, _ second: UnsafeRawBufferPointer) -> Bool {
        guard first.count == second.count else { return false }
        guard let one = first.baseAddress, let other = second.baseAddress else { return true }
        return memcmp(one, other, first.count) == 0
    }

    private func hash(_ number: Int, text: UnsafeRawBufferPointer) -> UInt32 {
        func mixed(_ value: UInt64) -> UInt64 {
            let product = value.multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
            return product.high ^ product.low
        }
        var hash = mixed(seed ^ UInt64(truncatingIfNeeded: number))
        var word: UInt64 = 1
        for byte in text {
            word = word &<< 8 | UInt64(byte)
            if word >= 1 << 56 {
                hash = mixed(hash ^ word)
                word = 1
            }
        }
        return UInt32(truncatingIfNeeded: mixed(hash ^ word))
    }

    private mutating func grow() {
        buckets = [Int32](repeating: 0, count: buckets.count * 2)
        let mask = buckets.count - 1
        for index in entries.indices {
            var bucket = Int(entries[index].hash) & mask
            while buckets[bucket] != 0 { bucket = (bucket &+ 1) & mask }
            buckets[bucket] = Int32(index + 1)
        }
    }
}
