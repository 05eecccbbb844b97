import ClusterModel
import Facts
import Keyspace

/// The requests for each key and each key pattern; kept only if the user asks for key names.
///
/// When there are too many keys, those with the least traffic are dropped, and then count only toward their pattern.
struct KeyTable {
    private struct Entry {
        /// The name, at most the first ``longest`` bytes of it.
        let name: [UInt8]
        let length: Int
        let slot: UInt16
        var reads = 0
        var writes = 0
        /// Requests whose outcome is not known yet.
        var pending = 0
        /// The bytes of the requests and their replies, and their latencies in nanoseconds.
        var bytes = 0
        var latencySum: UInt64 = 0
        let firstFrame: Int
        var lastFrame = 0

        var requests: Int { reads + writes }

        /// Escapes unprintable bytes as `\x07`; a truncated name ends with its length.
        var text: String { KeyName(name).description + (length > name.count ? "… (\(length) bytes)" : "") }

        func add(to patterns: inout KeyPatterns) {
            let totals = KeyTotals(requests: requests, bytes: bytes, latency: Int(latencySum / 1000))
            name.withUnsafeBytes { patterns.add($0, totals: totals) }
        }
    }

    /// The keys that are kept for their number of requests, and those that are kept for their bytes.
    private static let limit = 4096
    /// The new keys between two evictions.
    private static let growth = 16_384
    private static let longest = 128
    private static let maxPatterns = 1000

    /// By a hash of the name.
    private var entries: [UInt32: Entry] = [:]
    private var evictionCount = growth
    /// The patterns of the keys that were dropped.
    private var dropped = KeyPatterns()

    /// Counts an access and returns the key's number, which is never 0.
    @inline(never)
    mutating func note(_ name: UnsafeRawBufferPointer, slot: UInt16, isWrite: Bool, frame: Int) -> UInt32 {
        if entries.count >= evictionCount { evictColdKeys() }
        let number = Self.hash(name)
        var entry =
            entries[number]
            ?? Entry(name: Array(name.prefix(Self.longest)), length: name.count, slot: slot, firstFrame: frame)
        if isWrite { entry.writes += 1 } else { entry.reads += 1 }
        entry.pending += 1
        entry.lastFrame = frame
        entries[number] = entry
        return number
    }

    /// Counts the outcome of a request that was noted; `latency` is in nanoseconds.
    @inline(never)
    mutating func finish(_ number: UInt32, bytes: Int, latency: UInt64?) {
        guard let index = entries.index(forKey: number) else { return }
        entries.values[index].pending -= 1
        entries.values[index].bytes += bytes
        if let latency { entries.values[index].latencySum &+= latency }
    }

    /// The name of a key that was noted, nil if it was dropped since.
    func name(_ number: UInt32, slot: UInt16) -> String? {
        guard let entry = entries[number], entry.slot == slot else { return nil }
        return entry.text
    }

    /// The hottest first.
    var facts: [TrafficKeyFact] {
        let named = entries.values.map { (requests: $0.requests, fact: Self.fact($0)) }
        return named.sorted { ($1.requests, $0.fact.key) < ($0.requests, $1.fact.key) }.map(\.fact)
    }

    var patternFacts: [TrafficKeyPatternFact] {
        var patterns = dropped
        for entry in entries.values { entry.add(to: &patterns) }
        return patterns.top(Self.maxPatterns).map { group in
            TrafficKeyPatternFact(
                pattern: group.label.description,
                requests: group.totals.keys,
                bytes: group.totals.bytes,
                totalMicroseconds: Double(group.totals.latency)
            )
        }
    }

    private static func fact(_ entry: Entry) -> TrafficKeyFact {
        TrafficKeyFact(
            key: entry.text,
            length: entry.length,
            slot: Int(entry.slot),
            reads: entry.reads,
            writes: entry.writes,
            firstFrame: entry.firstFrame,
            lastFrame: entry.lastFrame,
            bytes: entry.bytes,
            totalMicroseconds: Double(entry.latencySum) / 1000
        )
    }

    private mutating func evictColdKeys() {
        let minRequests = entries.values.map(\.requests).sorted(by: >)[Self.limit]
        let minBytes = entries.values.map(\.bytes).sorted(by: >)[Self.limit]
        var kept = [UInt32: Entry](minimumCapacity: entries.count)
        for (number, entry) in entries {
            if entry.requests > minRequests || entry.bytes > minBytes || entry.pending > 0 {
                kept[number] = entry
            } else {
                entry.add(to: &dropped)
            }
        }
        entries = kept
        evictionCount = kept.count + Self.growth
    }

    /// A 32-bit hash that is never 0.
    static func hash(_ name: UnsafeRawBufferPointer) -> UInt32 {
        let hash = FNV1a.hash(name)
        return max(1, UInt32(truncatingIfNeeded: hash ^ hash >> 32))
    }
}
