import ClusterBus
import ClusterModel
import TestSupport

/// What a view showed while its bytes were valid.
struct BusMessage: Hashable {
    let envelope: BusEnvelope
    let sender: ClusterBus.BusSender?
    let header: BusHeader?
    let slots: SlotSet?
    let gossip: [BusGossip]
    let extensions: [BusExtension]
    let failed: NodeID?
    let update: BusUpdate?
    let updatedSlots: SlotSet?

    var type: BusMessageType { envelope.type }

    init(_ view: BusMessageView) {
        (envelope, sender, header, slots) = (view.envelope, view.sender, view.header, view.slotMap?.slots)
        (gossip, extensions) = (Array(view.gossip), Array(view.extensions))
        (failed, update, updatedSlots) = (view.failed, view.update, view.updateSlotMap?.slots)
    }
}

/// All messages of the bytes, fed in pieces of this size.
func decode(_ bytes: [UInt8], pieces: Int = .max) -> (messages: [BusMessage], decoder: BusStreamDecoder) {
    var decoder = BusStreamDecoder()
    return (feed(&decoder, bytes: bytes, pieces: pieces), decoder)
}

func feed(_ decoder: inout BusStreamDecoder, bytes: [UInt8], pieces: Int = .max) -> [BusMessage] {
    var messages: [BusMessage] = []
    bytes.withUnsafeBytes { all in
        var start = 0
        while start < all.count {
            let end = min(all.count - start, pieces) + start
            decoder.feed(UnsafeRawBufferPointer(rebasing: all[start..<end])) { messages.append(BusMessage($0)) }
            start = end
        }
    }
    return messages
}

func hole(_ decoder: inout BusStreamDecoder, count: Int?) -> [BusMessage] {
    var messages: [BusMessage] = []
    decoder.hole(count) { messages.append(BusMessage($0)) }
    return messages
}

extension [UInt8] {
    /// Looks at the bytes as one message.
    func view<Result>(_ body: (BusMessageView?) throws -> Result) rethrows -> Result {
        try withUnsafeBytes { try body(BusMessageView($0)) }
    }

    /// With big-endian bytes put at an offset.
    func with<Number: FixedWidthInteger>(_ number: Number, at offset: Int) -> [UInt8] {
        var copy = self
        copy.replaceSubrange(offset..<(offset + MemoryLayout<Number>.size), with: BusPacketBuilder.big(number))
        return copy
    }
}
