import ClusterModel

/// The rankings and sums of a keyspace; every list has its largest item first.
package struct KeySummary: Sendable {
    /// A key in a ranking.
    package struct Key: Hashable, Sendable {
        /// Nil if names were removed.
        package var name: KeyName?
        package var record: KeyRecord
        package let slot: Int
        /// A position in ``KeyReport/sources``.
        package let source: Int
        /// The remaining TTL in milliseconds when the key was read or its file was written.
        package let ttl: Int?

        /// - Parameter time: when it had this state, Unix time in milliseconds.
        init(_ name: UnsafeRawBufferPointer, record: KeyRecord, source: Int, at time: Int?) {
            self.name = KeyName(name)
            self.record = record
            slot = name.baseAddress.map { HashSlot.of(key: $0, count: name.count) } ?? 0
            self.source = source
            ttl = time.flatMap { record.expiry?.minus($0) }
        }
    }

    /// Keys that have something in common.
    package struct Group<Label: Hashable & Sendable>: Hashable, Sendable {
        package let label: Label
        package let totals: KeyTotals
        /// There were too many groups to keep them all, so some keys of this one may be missing.
        package let isLowerBound: Bool

        init(_ label: Label, totals: KeyTotals, isLowerBound: Bool = false) {
            self.label = label
            self.totals = totals
            self.isLowerBound = isLowerBound
        }
    }

    package struct HashTag: Hashable, Sendable {
        /// Without the braces.
        package let name: KeyName
        package let slot: Int
    }

    package var totals = KeyTotals()
    /// Keys that were measured: fewer than `totals.keys` in a sample.
    package var measured = 0
    package var largest: [Key] = []
    /// Collections, by their elements.
    package var longest: [Key] = []
    /// Ranked by LFU counter; only keys whose counter is above its initial value.
    package var hottest: [Key] = []
    package var types: [Group<KeyType>] = []
    package var databases: [Group<Int>] = []
    /// At least the largest 300, for the treemap.
    package var patterns: [Group<KeyName>] = []
    package var slots: [Group<Int>] = []
    package var tags: [Group<HashTag>] = []
    /// The minutes in which most keys expire, by their start as Unix time in seconds.
    package var expiries: [Group<Int>] = []
}
