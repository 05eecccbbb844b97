import ClusterModel
import Facts

/// Request counts per key; kept only if the user asks for key names.
///
/// When there are too many, the least requested are dropped, so that the hottest ones stay.
struct KeyTable {
    private struct Entry {
        /// The name, at most the first ``longest`` bytes of it.
        let name: [UInt8]
        let length: Int
        let slot: UInt16
        var reads = 0
        var writes = 0
        let firstFrame: Int
        var lastFrame = 0

        var requests: Int { reads + writes }
    }

    private static let limit = 8192
    private static let longest = 128

    /// By a hash of the name.
    private var entries: [UInt32: Entry] = [:]

    /// Counts an access and returns the key's number for ``name(_:slot:)``, which is never 0.
    mutating func note(_ name: UnsafeRawBufferPointer, slot: UInt16, isWrite: Bool, frame: Int) -> UInt32 {
        let number = Self.hash(name)
        if entries[number] == nil {
            if entries.count >= 2 * Self.limit { evictColdKeys() }
            entries[number] = Entry(
                name: Array(name.prefix(Self.longest)),
                length: name.count,
                slot: slot,
                firstFrame: frame
            )
        }
        if isWrite { entries[number]?.writes += 1 } else { entries[number]?.reads += 1 }
        entries[number]?.lastFrame = frame
        return number
    }

    /// The name of a key that was noted, nil if it was dropped since.
    func name(_ number: UInt32, slot: UInt16) -> String? {
        guard let entry = entries[number], entry.slot == slot else { return nil }
        return Self.text(entry)
    }

    /// The hottest first.
    var facts: [TrafficKeyFact] {
        let named = entries.values.map { (requests: $0.requests, fact: Self.fact($0)) }
        return named.sorted { ($1.requests, $0.fact.key) < ($0.requests, $1.fact.key) }.map(\.fact)
    }

    private static func fact(_ entry: Entry) -> TrafficKeyFact {
        TrafficKeyFact(
            key: text(entry),
            length: entry.length,
            slot: Int(entry.slot),
            reads: entry.reads,
            writes: entry.writes,
            firstFrame: entry.firstFrame,
            lastFrame: entry.lastFrame
        )
    }

    /// Escapes unprintable bytes as `\x07`; a truncated name ends with its length.
    private static func text(_ entry: Entry) -> String {
        let isText = String(validating: entry.name, as: UTF8.self) != nil
        var text = ""
        if isText {
            text = String(decoding: entry.name, as: UTF8.self)
        } else {
            for byte in entry.name {
                text += byte >= 0x20 && byte < 0x7F ? String(UnicodeScalar(byte)) : "\\x" + hex(byte)
            }
        }
        return entry.length > entry.name.count ? "\(text)… (\(entry.length) bytes)" : text
    }

    private static func hex(_ byte: UInt8) -> String { (byte < 16 ? "0" : "") + String(byte, radix: 16) }

    private mutating func evictColdKeys() {
        let kept = entries.sorted { $0.value.requests > $1.value.requests }.prefix(Self.limit)
        entries = Dictionary(uniqueKeysWithValues: kept.map { ($0.key, $0.value) })
    }

    /// A 32-bit hash that is never 0.
    static func hash(_ name: UnsafeRawBufferPointer) -> UInt32 {
        let hash = FNV1a.hash(name)
        return max(1, UInt32(truncatingIfNeeded: hash ^ hash >> 32))
    }
}
