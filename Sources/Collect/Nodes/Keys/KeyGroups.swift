import ClusterModel
import Facts
import Keyspace

/// Groups sampled keys by name pattern, and recognizes the key names of well-known tools.
struct KeyGroups {
    private static let writers = [
        "memtier-": "memtier_benchmark", "bull:": "Bull", "{bull}": "Bull", "{bull:": "Bull",
        "celery-task-meta-": "Celery", "rq:": "RQ",
    ]

    private var patterns = KeyPatterns()
    private var known: [String: KeyTotals] = [:]
    private var all = KeyTotals()

    mutating func add(_ name: [UInt8], record: KeyRecord) {
        let totals = KeyTotals(record)
        all += totals
        if let writer = Self.writer(of: name) {
            known[writer, default: KeyTotals()] += totals
        } else {
            name.withUnsafeBytes { patterns.add($0, totals: totals) }
        }
    }

    func largest(on node: NodeName) -> KeyGroupFact? {
        var groups: [(writer: String?, totals: KeyTotals)] = known.map { ($0.key, $0.value) }
        // Names that are nothing but IDs are not one kind of key.
        if let pattern = patterns.top(1).first, pattern.label.description.contains(where: \.isLetter) {
            groups.append((nil, pattern.totals))
        }
        guard let (writer, totals) = groups.max(by: { $0.totals.bytes < $1.totals.bytes }), totals.bytes > 0 else {
            return nil
        }
        return KeyGroupFact(
            node: node,
            writer: writer,
            keys: totals.keys,
            expiring: totals.expiring,
            percent: Int(Double(totals.bytes) / Double(all.bytes) * 100)
        )
    }

    private static func writer(of name: [UInt8]) -> String? {
        // redis-benchmark appends twelve digits; the prefix `key:` alone is too common.
        if name.starts(with: "key:".utf8), name.suffix(13).starts(with: ":000".utf8) { return "redis-benchmark" }
        return writers.first { name.starts(with: $0.key.utf8) }?.value
    }
}
