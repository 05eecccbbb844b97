import ClusterModel
import Keyspace
import Platform

/// The keys and function libraries of a dataset, reduced to hashes that are valid only within this process.
struct KeyFingerprints: Sendable {
    /// How the keys of one dataset differ from those of another.
    struct Difference {
        var onlyInFirst = 0
        var onlyInSecond = 0
        var changed = 0

        var isEmpty: Bool { onlyInFirst == 0 && onlyInSecond == 0 && changed == 0 }
        var reversed: Difference { Difference(onlyInFirst: onlyInSecond, onlyInSecond: onlyInFirst, changed: changed) }
    }

    private struct Entry {
        let value: Int
        /// Unix time in milliseconds; `Int.max` if the key never expires.
        let expiry: Int
    }

    /// An upper bound that includes the growth of the table.
    private static let bytesPerKey = 100
    /// The share of the free memory that one dataset may use; a comparison holds those of a whole shard.
    private static let memoryDivisor = 8

    private var entries: [Int: Entry] = [:]
    private let maxCount: Int

    var count: Int { entries.count }

    init(availableBytes: Int = Self.availableBytes) {
        maxCount = availableBytes / Self.memoryDivisor / Self.bytesPerKey
    }

    private static var availableBytes: Int {
        FileTree().fields("/proc/meminfo")["MemAvailable"] ?? 1 << 30
    }

    mutating func add(_ key: DumpedKey) throws(ComparisonError) {
        guard entries.count < maxCount else { throw .tooManyKeys(limit: maxCount) }
        entries[Self.hash(of: key.name, in: key.database)] = Entry(
            value: DumpPayload.hash(of: key.payload),
            expiry: key.expiry == 0 ? .max : key.expiry
        )
    }

    mutating func add(libraries: [[UInt8]]) {
        let noDatabase = -1
        for code in libraries { entries[Self.hash(of: code, in: noDatabase)] = Entry(value: 0, expiry: .max) }
    }

    /// - Parameter now: Unix time in milliseconds; a key that has expired by then counts as absent.
    func difference(from other: KeyFingerprints, at now: Int) -> Difference {
        let tolerance = Int(BackupRestore.expiryTolerance.milliseconds)
        func isLive(_ entry: Entry) -> Bool { entry.expiry > now.plus(tolerance) }
        var difference = Difference()
        for (name, entry) in entries where isLive(entry) {
            guard let otherEntry = other.entries[name], otherEntry.expiry > now else {
                difference.onlyInFirst += 1
                continue
            }
            let isEqual = entry.value == otherEntry.value && abs(entry.expiry.minus(otherEntry.expiry)) <= tolerance
            if !isEqual { difference.changed += 1 }
        }
        difference.onlyInSecond = other.entries.count { name, entry in
            guard isLive(entry) else { return false }
            guard let own = entries[name] else { return true }
            return !isLive(own) && entry.expiry.minus(own.expiry) > tolerance
        }
        return difference
    }

    private static func hash(of name: [UInt8], in database: Int) -> Int {
        var hasher = Hasher()
        hasher.combine(database)
        name.withUnsafeBytes { hasher.combine(bytes: $0) }
        return hasher.finalize()
    }
}
