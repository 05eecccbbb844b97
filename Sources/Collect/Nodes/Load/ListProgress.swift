import RESP

/// Tracks a list across samples to detect whether entries are being removed.
struct ListProgress: Sendable {
    enum End: CaseIterable, Sendable {
        case head, tail
    }

    private(set) var length = 0
    private(set) var hasShrunk = false
    /// The ends of the list relative to which no sampled entry has moved.
    ///
    /// In a list that nobody reads, this is the end opposite the producer's. It is both if the entries are equal, or
    /// can't be read.
    private(set) var fixedEnds = Set(End.allCases)
    /// Hashes of the first and the last entry, by their index from the head and their negative index from the tail.
    private var hashes: [Int: Int] = [:]

    /// Takes a sample; false if the length can't be read.
    mutating func read(_ key: [UInt8], with reader: inout QueueReader) async -> Bool {
        guard let now = await reader.ask(RESPCommand("LLEN", .bytes(key)))?.integer.map({ Int($0) }) else {
            return false
        }
        hasShrunk = hasShrunk || now < length
        length = now
        guard now > 0, await reader.hasSmallEntries(key, length: now) else {
            fixedEnds = Set(End.allCases)
            hashes = [:]
            return true
        }
        let outermost: Set = [0, now - 1, -1, -now]
        let indices = Array(outermost.union(hashes.keys))
        let entries = await reader.ask(all: indices.map { RESPCommand("LINDEX", .bytes(key), .number($0)) })
        for (index, entry) in zip(indices, entries) {
            let hash = entry.map(\.bytes.hashValue)
            if let hash, let earlierHash = hashes[index], hash != earlierHash {
                fixedEnds.remove(index < 0 ? .tail : .head)
            }
            hashes[index] = outermost.contains(index) ? hash : nil
        }
        return true
    }
}
