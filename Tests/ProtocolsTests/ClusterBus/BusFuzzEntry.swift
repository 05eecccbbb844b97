@testable import ClusterBus

/// Fuzzes the decoder: reads everything that any message offers, from chunks of many sizes.
enum BusFuzzEntry {
    /// Decodes the bytes in chunks sized by the first ones; returns the message count.
    ///
    /// It must return, whatever it is given.
    @discardableResult
    static func run(_ bytes: [UInt8]) -> Int {
        bytes.withUnsafeBytes { all in
            var decoder = BusStreamDecoder()
            var sink = 0
            var index = 0
            var turn = 0
            while index < all.count {
                let size = 1 + Int(all[turn % min(all.count, 64)]) * (1 + turn % 48)
                turn += 1
                decoder.feed(all.slice(index, length: size)) { sink &+= touch($0) }
                index += size
                // From time to time bytes are lost, their number known or not.
                if size % 64 == 1 {
                    decoder.hole(size % 128 == 1 ? nil : size) { sink &+= touch($0) }
                }
            }
            precondition(
                decoder.pendingBytes <= BusStreamDecoder.maxKeptBytes + 64 << 10,
                "memory of the decoder is bounded"
            )
            return decoder.counters.messages
        }
    }

    private static func touch(_ message: BusMessageView) -> Int {
        _ = (message.sender, message.header, message.failed, message.update, message.updateSlotMap?.slots)
        if let map = message.slotMap { _ = (map.hash, map.slots) }
        return Array(message.gossip).count &+ Array(message.extensions).count &+ (message.hasValidLength ? 1 : 0)
    }
}
