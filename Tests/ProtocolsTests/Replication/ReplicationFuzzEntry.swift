@testable import Replication

/// Fuzzes the decoder in both directions.
enum ReplicationFuzzEntry {
    /// Decodes the bytes, which also choose their own direction; returns the event count.
    ///
    /// It must return, whatever it is given.
    @discardableResult
    static func run(_ bytes: [UInt8]) -> Int {
        bytes.withUnsafeBytes { all in
            var decoder = (bytes.first ?? 0) & 1 == 0 ? ReplicationDecoder(unanswered: 1) : .midStream
            var events = 0
            var index = 0
            var turn = 0
            while index < all.count {
                let control = Int(all[turn % min(all.count, 64)])
                turn += 1
                let end = min(all.count, index + 1 + control)
                let piece = UnsafeRawBufferPointer(rebasing: all[index..<end])
                switch control % 8 {
                case 0: decoder.feedFromReplica(piece) { _ in events += 1 }
                case 1 where control == 9: decoder.hole(from: turn % 2 == 0 ? .replica : .master, count: end - index)
                default: decoder.feedFromMaster(piece) { _ in events += 1 }
                }
                index = end
            }
            precondition((decoder.lag ?? 0) >= 0, "a replica is never ahead")
            return events
        }
    }
}
