/// Latencies in sixteen buckets per doubling, from 1 µs to 18 minutes: at most 6% off, in 1.8 kB.
struct Histogram {
    private static let steps = 16
    private static let doublings = 27
    static let size = steps * (doublings + 1)

    private let counts: UnsafeMutablePointer<UInt32>

    init() {
        counts = .allocate(capacity: Self.size)
        counts.initialize(repeating: 0, count: Self.size)
    }

    func free() { counts.deallocate() }

    @inline(__always)
    func add(_ nanoseconds: UInt64) {
        let bucket = Self.bucket(nanoseconds >> 10)
        counts[bucket] &+= 1
    }

    func add(_ other: Histogram) {
        for index in 0..<Self.size { counts[index] &+= other.counts[index] }
    }

    var total: Int { (0..<Self.size).reduce(0) { $0 + Int(counts[$1]) } }

    /// A percentile in nanoseconds (the middle of its bucket); nil if empty.
    func percentile(_ share: Double) -> UInt64? {
        let all = total
        guard all > 0 else { return nil }
        let wanted = max(1, Int((Double(all) * share).rounded(.up)))
        var seen = 0
        for index in 0..<Self.size {
            seen += Int(counts[index])
            if seen >= wanted { return (Self.low(index) + Self.low(index + 1)) << 9 }
        }
        return nil
    }

    @inline(__always)
    private static func bucket(_ value: UInt64) -> Int {
        if value < UInt64(steps) { return Int(value) }
        let exponent = 63 &- value.leadingZeroBitCount
        let doubling = exponent &- 3
        guard doubling <= doublings else { return size - 1 }
        return doubling &* steps &+ Int(truncatingIfNeeded: value >> UInt64(exponent &- 4)) & (steps - 1)
    }

    /// Lower bound of a bucket, in units of 1024 ns.
    private static func low(_ index: Int) -> UInt64 {
        let (doubling, step) = index.quotientAndRemainder(dividingBy: steps)
        if doubling == 0 { return UInt64(step) }
        return UInt64(steps + step) << UInt64(doubling - 1)
    }
}
