import RESP

/// Matches replies to batches of commands, first in, first out; knows nothing of sockets.
struct ReplyQueue {
    private struct Batch {
        let expected: Int
        var replies: [RESPValue] = []
        var bytes = 0
    }

    /// The result of feeding bytes.
    struct Outcome {
        /// The replies of every batch that is now complete, oldest first.
        var finished: [[RESPValue]] = []
        var error: RESPError?
        /// More data arrived than any batch justifies.
        var exceedsLimit = false
    }

    /// Limit for all replies to one batch.
    static let maxBatchBytes = 64 << 20
    /// Limit for unsolicited data over the life of the connection.
    static let maxUnsolicitedBytes = 4 << 20
    private static let keptPushes = 128
    private static let keptPushBytes = 16 << 10
    private static let keptUnsolicited = 16

    private var parser: RESPParser
    private var batches: [Batch] = []
    /// Push messages not yet taken; only the newest are kept.
    private(set) var pushes: [RESPValue] = []
    /// Values that arrived without a command, such as the error with which a server rejects a client.
    private(set) var unsolicited: [RESPValue] = []
    private var unsolicitedBytes = 0

    init(limits: RESPLimits) {
        parser = RESPParser(limits: limits)
    }

    /// Registers a batch that has been written.
    mutating func expect(_ count: Int) {
        batches.append(Batch(expected: count))
    }

    mutating func receive(_ bytes: UnsafeRawBufferPointer) -> Outcome {
        var outcome = Outcome()
        parser.append(bytes)
        do throws(RESPError) {
            var start = parser.offset
            while let value = try parser.nextValue() {
                let size = parser.offset - start
                start = parser.offset
                if let replies = add(value, size: size) { outcome.finished.append(replies) }
                if unsolicitedBytes > Self.maxUnsolicitedBytes
                    || batches.first.map({ $0.bytes > Self.maxBatchBytes }) == true
                {
                    outcome.exceedsLimit = true
                    break
                }
            }
        } catch {
            outcome.error = error
        }
        return outcome
    }

    /// Forgets all batches and returns the replies that each of them got.
    mutating func abandon() -> [[RESPValue]] {
        defer { batches.removeAll() }
        return batches.map(\.replies)
    }

    mutating func drainPushes() -> [RESPValue] {
        defer { pushes.removeAll() }
        return pushes
    }

    private mutating func add(_ value: RESPValue, size: Int) -> [RESPValue]? {
        if value.isPush {
            unsolicitedBytes += size
            guard size <= Self.keptPushBytes else { return nil }
            if pushes.count == Self.keptPushes { pushes.removeFirst() }
            pushes.append(value)
            return nil
        }
        guard !batches.isEmpty else {
            unsolicitedBytes += size
            if unsolicited.count < Self.keptUnsolicited { unsolicited.append(value) }
            return nil
        }
        batches[0].replies.append(value)
        batches[0].bytes += size
        guard batches[0].replies.count == batches[0].expected else { return nil }
        return batches.removeFirst().replies
    }
}
