/// The keys with the highest scores.
package struct TopKeys: Sendable {
    private let count: Int
    private var candidates: [(score: Int, key: KeySummary.Key)] = []
    /// Only a higher score can enter the list.
    private(set) var threshold: Int
    private var added = 0

    package init(count: Int, above threshold: Int = 0) {
        self.count = count
        self.threshold = threshold
    }

    mutating func add(_ key: KeySummary.Key, score: Int) {
        guard score > threshold else { return }
        candidates.append((score, key))
        added += 1
        guard candidates.count >= 2 * count + 64 else { return }
        candidates = best
        if candidates.count == count, let last = candidates.last { threshold = last.score }
    }

    /// Highest first.
    package var keys: [KeySummary.Key] { best.map(\.key) }

    /// Whether there were more keys than the list holds.
    package var hasOmittedKeys: Bool { added > count }

    /// Replaces matching keys with these updated versions, keeping their scores.
    mutating func update(_ keys: [KeySummary.Key]) {
        let new = Dictionary(keys.map { (Identity($0), $0) }) { $1 }
        candidates = candidates.map { ($0.score, new[Identity($0.key)] ?? $0.key) }
    }

    private struct Identity: Hashable {
        let source: Int
        let database: Int
        let name: KeyName?

        init(_ key: KeySummary.Key) {
            source = key.source
            database = key.record.database
            name = key.name
        }
    }

    private var best: [(score: Int, key: KeySummary.Key)] {
        var seen: Set<Identity> = []
        // SCAN may return a key twice.
        let distinct = candidates.filter { _, key in
            key.name?.isTruncated == true || seen.insert(Identity(key)).inserted
        }
        let sorted = distinct.sorted { first, second in
            guard first.score == second.score else { return first.score > second.score }
            return (first.key.name?.bytes ?? []).lexicographicallyPrecedes(second.key.name?.bytes ?? [])
        }
        return Array(sorted.prefix(count))
    }
}
