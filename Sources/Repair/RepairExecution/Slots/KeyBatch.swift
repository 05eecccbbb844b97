/// Keys of one slot that one MIGRATE moves.
struct KeyBatch {
    var keys: [[UInt8]]
    /// Bytes in memory, as far as they are known.
    var bytes: Int
    var attempts = 0
    /// How many times the batch has waited for its slots to be served.
    var waits = 0

    /// The MIGRATE timeout: five seconds plus about one per 2 MB, doubled with each retry.
    ///
    /// A silent target blocks the source for that long. So the timeout stays below half of the node timeout, or a
    /// quarter for a small batch, whose first attempt may have another one queued behind it.
    func timeout(below nodeTimeout: Duration) -> Duration {
        let wanted = (.seconds(5) + .milliseconds(bytes / 2048)) * (1 << attempts)
        return min(wanted, nodeTimeout / (isSentAlone ? 2 : 4) * 0.9)
    }

    var isSentAlone: Bool { attempts > 0 || bytes > KeyMigrator.maxBatchBytes }

    /// Splits a slot's keys into batches within the limits; a big key gets its own.
    static func split(_ keys: [[UInt8]], sizes: [Int?]) -> [KeyBatch] {
        var batches: [KeyBatch] = []
        var current = KeyBatch(keys: [], bytes: 0)
        for (key, size) in zip(keys, sizes) {
            // A key of unknown size counts as one kilobyte.
            let size = size ?? 1024
            let isFull =
                current.keys.count >= KeyMigrator.maxBatchKeys || current.bytes + size > KeyMigrator.maxBatchBytes
            if isFull, !current.keys.isEmpty {
                batches.append(current)
                current = KeyBatch(keys: [], bytes: 0)
            }
            current.keys.append(key)
            current.bytes += size
        }
        if !current.keys.isEmpty { batches.append(current) }
        return batches
    }

    /// Groups a few small batches, for which the target's free memory is checked together.
    static func groups(_ batches: [KeyBatch]) -> [[KeyBatch]] {
        var groups: [[KeyBatch]] = []
        var keys = 0
        var bytes = 0
        for batch in batches {
            let fits =
                keys + batch.keys.count <= KeyMigrator.maxBatchKeys && bytes + batch.bytes <= KeyMigrator.maxGroupBytes
            if fits, !groups.isEmpty {
                groups[groups.count - 1].append(batch)
            } else {
                groups.append([batch])
                keys = 0
                bytes = 0
            }
            keys += batch.keys.count
            bytes += batch.bytes
        }
        return groups
    }
}

/// The keys of some slots in slot order, with their sizes in bytes; a size is nil if the server can't report it.
struct KeySurvey: Sendable {
    var lists: [[[UInt8]]] = []
    var sizes: [[Int?]] = []
}
