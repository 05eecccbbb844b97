import ClusterModel

/// Estimates MEMORY USAGE, in bytes, on the server that wrote a file, assuming a 64-bit build with jemalloc.
///
/// Source: `objectComputeSize` in `object.c` of Redis 7.4, and MEMORY USAGE of each type and encoding on Redis 6.2, 7.0,
/// 7.2, 8.6, 8.8 and Valkey 9.1.
struct MemoryModel {
    private enum Layout {
        /// Name, object and dictionary entry are allocations of their own.
        case separate
        /// Redis 8.2 and later keep the name within the object.
        case redisEmbedded
        /// Valkey 8.1 and later also embed the name, and allocate no hash table entries.
        case valkeyEmbedded
    }

    /// A skip list's head has all 32 levels.
    static let skipList = 680
    static let array = 128
    static let arraySliceLength: UInt64 = 4096
    private static let object = 16
    private static let dictionaryEntry = 24

    private let layout: Layout
    /// The version of the writer, as in `ServerVersion.number`.
    private let version: Int

    init(_ header: RDBHeader) {
        let valkey = header.fields["valkey-ver"].flatMap { ServerVersion(.valkey, text: $0) }
        version = (valkey ?? header.fields["redis-ver"].flatMap { ServerVersion(.redis, text: $0) })?.number ?? 0
        if valkey != nil {
            layout = version >= 80_100 ? .valkeyEmbedded : .separate
        } else {
            layout = version >= 80_200 ? .redisEmbedded : .separate
        }
    }

    /// The size class of jemalloc: multiples of 8, then four classes for each doubling.
    private static func allocation(_ size: Int) -> Int {
        let step = size <= 64 ? 8 : 1 &<< (Int.bitWidth &- (size &- 1).leadingZeroBitCount &- 3)
        return (size &+ step &- 1) & ~(step &- 1)
    }

    /// A string with its header and terminator (`sds.h`).
    private static func sds(_ length: Int) -> Int {
        length + (length < 32 ? 2 : length < 256 ? 4 : length < 65_536 ? 6 : 10)
    }

    /// The size of an element; newer Redis versions report the requested size, not the allocated size.
    private func element(_ length: Int) -> Int {
        layout == .redisEmbedded ? Self.sds(length) : Self.allocation(Self.sds(length))
    }

    // MARK: Keys

    /// A key without its value.
    func key(nameLength: Int, expires: Bool) -> Int {
        guard layout == .separate else { return Self.allocation(embedding(nameLength, expires: expires)) }
        return Self.dictionaryEntry + Self.allocation(Self.sds(nameLength)) + Self.object
    }

    /// - Parameter valueLength: nil for an integer.
    func stringKey(nameLength: Int, valueLength: Int?, expires: Bool) -> Int {
        let key = key(nameLength: nameLength, expires: expires)
        guard let valueLength else { return key }
        if layout == .separate {
            if valueLength <= 44 { return key - Self.object + Self.allocation(Self.object + valueLength + 4) }
        } else {
            // Valkey 9.1 also uses the place of the pointer.
            let isCompact = layout == .valkeyEmbedded && version >= 90_100
            let whole = embedding(nameLength, expires: expires) + valueLength + 4 - (isCompact ? 8 : 0)
            if whole <= (isCompact ? 128 : 64) { return Self.allocation(whole) }
        }
        return key + Self.allocation(Self.sds(valueLength))
    }

    private func embedding(_ nameLength: Int, expires: Bool) -> Int {
        Self.object + (expires ? 8 : 0) + 1 + Self.sds(nameLength)
    }

    // MARK: Collections

    /// A listpack, ziplist or intset.
    func blob(_ length: Int) -> Int { layout == .redisEmbedded || version < 70_000 ? length : Self.allocation(length) }

    /// Since 7.2 a short list is a bare listpack.
    func quicklist(nodes: Int) -> Int { nodes == 1 && version >= 70_200 ? 0 : 40 + 40 * nodes }

    func linkedListElement(_ length: Int) -> Int { 24 + Self.object + element(length) }

    /// A table without its elements.
    func hashTable(_ count: Int) -> Int {
        func powerOfTwo(_ count: Int) -> Int { 1 << (Int.bitWidth - (max(count, 1) - 1).leadingZeroBitCount) }
        // Buckets of 64 bytes for seven elements, and some more where they overflow.
        if layout == .valkeyEmbedded { return 80 + 74 * powerOfTwo((count + 6) / 7) }
        return (version < 70_000 ? 96 : 56) + 8 * powerOfTwo(max(count, 4))
    }

    func setMember(_ length: Int) -> Int { element(length) + (layout == .valkeyEmbedded ? 0 : Self.dictionaryEntry) }

    /// A node of a skip list has 1.33 levels on average.
    func sortedSetMember(_ length: Int) -> Int {
        switch layout {
        case .separate: element(length) + Self.dictionaryEntry + 53
        case .redisEmbedded: element(length) + Self.dictionaryEntry + 48
        case .valkeyEmbedded: Self.sds(length) + 42
        }
    }

    func hashField(_ length: Int, value: Int, expires: Bool) -> Int {
        guard layout == .valkeyEmbedded else {
            return Self.dictionaryEntry + element(length) + element(value) + (expires ? 12 : 0)
        }
        let joined = Self.sds(length) + value + 4
        return (joined <= 128 ? Self.allocation(joined) : element(length + 8) + element(value)) + (expires ? 23 : 0)
    }

    /// Numbers and strings of up to seven bytes take the place of a pointer.
    func arrayElement(_ length: Int, startsSlice: Bool) -> Int {
        12 + (length > 7 ? Self.allocation(length + 4) : 0) + (startsSlice ? 48 : 0)
    }

    // MARK: Streams

    /// Older versions count a fixed amount for each node of a radix tree, far more than it takes.
    private var radixNode: Int { layout == .separate ? 244 : layout == .redisEmbedded ? 38 : 25 }

    /// A stream without its nodes; from 7.0 on the last node is allocated in advance.
    func stream(lastNode: Int) -> Int {
        let isPreallocated = version >= 70_000 && layout != .redisEmbedded && lastNode > 0
        return 128 + (isPreallocated ? max(0, 4096 - blob(lastNode)) : 0)
    }

    func streamNode(_ length: Int) -> Int { blob(length) + 2 * radixNode }

    /// A group, a consumer or a producer.
    func streamReader(nameLength: Int) -> Int { 96 + nameLength + radixNode }

    /// An entry is in the trees of its group and its consumer, with one node or two in each.
    func pendingEntry(sharesMillisecond: Bool) -> Int {
        (layout == .valkeyEmbedded ? 24 : 60) + (sharesMillisecond ? 2 : 4) * radixNode
    }
}
