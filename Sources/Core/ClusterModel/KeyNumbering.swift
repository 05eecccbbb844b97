/// Numbers distinct 64-bit keys from 0, in the order of their first occurrence.
///
/// The views of a thousand nodes need millions of lookups, for which the hash function of `Dictionary` is too slow.
struct KeyNumbering: Sendable {
    /// Random, so that a server cannot choose keys that collide.
    private let multiplier = UInt64.random(in: .min ... .max) | 1

    /// The keys by number, each with the number of the next key in its bucket.
    private var entries: [(key: UInt64, next: Int32?)] = []
    /// The number of the first key in each bucket; the count is a power of two.
    private var buckets: [Int32?] = []

    init(minimumCapacity: Int = 0) {
        entries.reserveCapacity(minimumCapacity)
        makeBuckets(for: minimumCapacity)
    }

    /// How many distinct keys there were.
    var count: Int { entries.count }

    /// The number of a key; nil if it was never added.
    subscript(key: UInt64) -> Int? {
        var candidate = buckets[bucket(of: key)]
        while let number = candidate {
            if entries[Int(number)].key == key { return Int(number) }
            candidate = entries[Int(number)].next
        }
        return nil
    }

    /// Returns the number of an object, which the caller must keep alive.
    mutating func number(adding object: ObjectIdentifier) -> Int { number(adding: UInt64(UInt(bitPattern: object))) }

    /// Returns the number of a key; a new key gets the next unused number.
    @discardableResult
    mutating func number(adding key: UInt64) -> Int {
        if let number = self[key] { return number }
        if count * 2 >= buckets.count { makeBuckets(for: count) }
        entries.append((key, nil))
        link(count - 1)
        return count - 1
    }

    private func bucket(of key: UInt64) -> Int {
        Int((key &* multiplier) &>> (UInt64.bitWidth - buckets.count.trailingZeroBitCount))
    }

    private mutating func link(_ number: Int) {
        let bucket = bucket(of: entries[number].key)
        entries[number].next = buckets[bucket]
        buckets[bucket] = Int32(number)
    }

    private mutating func makeBuckets(for keyCount: Int) {
        var size = 16
        while size <= keyCount * 2 { size *= 2 }
        buckets = Array(repeating: nil, count: size)
        for number in entries.indices { link(number) }
    }
}
