import ClusterModel

/// Sums up any number of keys in bounded memory, whether they come from servers or from files.
package struct KeyTally: Sendable {
    private static let maxOtherTypes = 64
    private static let maxTag = 128

    private let top: Int
    package private(set) var measured = 0
    private var bySource: [KeyTotals] = []
    private var bySlot = [KeyTotals](repeating: KeyTotals(), count: HashSlot.count)
    private var byType = [KeyTotals](repeating: KeyTotals(), count: 1 + KeyType.collections.count)
    private var byOtherType: [KeyType: KeyTotals] = [:]
    private var databases = HeaviestGroups(by: .bytes)
    /// Keys come database by database, so they are summed up here before they enter `databases`.
    private var run = (database: 0, totals: KeyTotals())
    private var tags = HeaviestGroups(by: .bytes)
    private var minutes = HeaviestGroups(by: .keys)
    /// Counting these takes as long as all the rest, so the reader of a file gives them a thread of their own.
    package var patterns = KeyPatterns()
    private var largest: TopKeys
    private var longest: TopKeys
    private var hottest: TopKeys

    /// - Parameter top: the length of each ranking.
    package init(top: Int) {
        self.top = top
        largest = TopKeys(count: top)
        longest = TopKeys(count: top)
        hottest = TopKeys(count: top, above: KeyRecord.initialFrequency)
    }

    /// Adds a key.
    ///
    /// - Parameters:
    ///   - source: a position in ``KeyReport/sources``.
    ///   - time: when it had this state, Unix time in milliseconds.
    ///   - weight: how many keys it stands for in a sample.
    package mutating func add(
        _ name: UnsafeRawBufferPointer,
        record: KeyRecord,
        source: Int,
        at time: Int?,
        weight: Int = 1
    ) {
        let totals = KeyTotals(record, weight: weight)
        patterns.add(name, totals: totals)
        bySlot[addToGroups(name, record: record, totals: totals, source: source, at: time)] += totals
    }

    /// Adds keys to everything but `patterns`.
    package mutating func addWithoutPatterns(_ keys: KeyList, source: Int, at time: Int?) {
        var slots = [Int](repeating: 0, count: keys.records.count)
        keys.forEachName { name, index in
            slots[index] = addToGroups(
                name,
                record: keys.records[index],
                totals: KeyTotals(keys.records[index]),
                source: source,
                at: time
            )
        }
        // The totals of the slots don't fit the processor's cache; in a loop of their own, the misses overlap.
        for index in slots.indices { bySlot[slots[index]] += KeyTotals(keys.records[index]) }
    }

    /// Adds a key to everything but `patterns` and `bySlot`, and returns its slot.
    @inline(__always)
    private mutating func addToGroups(
        _ name: UnsafeRawBufferPointer,
        record: KeyRecord,
        totals: KeyTotals,
        source: Int,
        at time: Int?
    ) -> Int {
        let place = name.baseAddress.map { HashSlot.slotWithTagFlag(of: $0, count: name.count) } ?? 0
        let slot = place & 0x3FFF
        let noText = UnsafeRawBufferPointer(start: nil, count: 0)
        measured += 1
        while bySource.count <= source { bySource.append(KeyTotals()) }
        bySource[source] += totals
        if let index = record.type.index {
            byType[index] += totals
        } else {
            let isKept = byOtherType.count < Self.maxOtherTypes || byOtherType[record.type] != nil
            byOtherType[isKept ? record.type : .other("other"), default: KeyTotals()] += totals
        }
        if record.database != run.database {
            databases.add(run.database, text: noText, totals: run.totals)
            run = (record.database, KeyTotals())
        }
        run.totals += totals
        if place != slot {
            let tag = name.drop { $0 != UInt8(ascii: "{") }.dropFirst().prefix { $0 != UInt8(ascii: "}") }
            tags.add(slot, text: UnsafeRawBufferPointer(rebasing: tag.prefix(Self.maxTag)), totals: totals)
        }
        if let expiry = record.expiry { minutes.add(expiry / 60_000, text: noText, totals: totals) }

        let elements = record.elements ?? 0
        let frequency = record.frequency ?? 0
        guard record.bytes > largest.threshold || elements > longest.threshold || frequency > hottest.threshold else {
            return slot
        }
        let key = KeySummary.Key(name, record: record, source: source, at: time)
        largest.add(key, score: record.bytes)
        longest.add(key, score: elements)
        hottest.add(key, score: frequency)
        return slot
    }

    /// The prefixes that take the most memory so far, and the bytes of all keys so far.
    package func largestPrefixes(_ count: Int) -> (prefixes: [KeySummary.Group<KeyName>], bytes: Int) {
        (patterns.top(count), bySource.reduce(0) { $0.plus($1.bytes) })
    }

    /// Sets the element counts of keys that were added without them.
    package mutating func setElements(_ counts: [Int?], of keys: [KeySummary.Key]) {
        var counted = keys
        for (index, count) in zip(counted.indices, counts) { counted[index].record.elements = count }
        largest.update(counted)
        for key in counted { longest.add(key, score: key.record.elements ?? 0) }
    }

    package func totals(ofSource source: Int) -> KeyTotals { source < bySource.count ? bySource[source] : KeyTotals() }

    package var summary: KeySummary {
        typealias Group = KeySummary.Group
        func ranked<Label>(_ groups: [Group<Label>]) -> [Group<Label>] {
            groups.sorted { ($0.totals.bytes, $0.totals.keys) > ($1.totals.bytes, $1.totals.keys) }
        }
        var summary = KeySummary()
        for totals in bySource { summary.totals += totals }
        summary.measured = measured
        summary.largest = largest.keys
        summary.longest = longest.keys
        summary.hottest = hottest.keys
        let types = Array(zip([.string] + KeyType.collections, byType)) + byOtherType.map { ($0.key, $0.value) }
        summary.types = ranked(types.filter { $0.1.keys > 0 }.map { Group($0.0, totals: $0.1) })
        var databases = databases
        databases.add(run.database, text: UnsafeRawBufferPointer(start: nil, count: 0), totals: run.totals)
        summary.databases = databases.top(max(top, 16), minKeys: 1).map {
            Group($0.entry.number, totals: $0.entry.totals, isLowerBound: $0.entry.isLowerBound)
        }
        let weight = max(1, summary.totals.keys / max(1, measured))
        summary.patterns = patterns.top(max(top, 300), weight: weight)
        // A few keys of a sample say nothing about a slot or a minute.
        let minKeys = summary.totals.keys > measured ? weight.times(10) : 1
        let slots = bySlot.enumerated().filter { $0.element.keys >= minKeys }.map {
            Group($0.offset, totals: $0.element)
        }
        summary.slots = Array(ranked(slots).prefix(top))
        summary.tags = tags.top(top, minKeys: minKeys).map { entry, text in
            Group(
                KeySummary.HashTag(name: text, slot: entry.number),
                totals: entry.totals,
                isLowerBound: entry.isLowerBound
            )
        }
        summary.expiries = minutes.top(top, minKeys: max(2, minKeys)).map {
            Group($0.entry.number * 60, totals: $0.entry.totals, isLowerBound: $0.entry.isLowerBound)
        }
        return summary
    }
}
