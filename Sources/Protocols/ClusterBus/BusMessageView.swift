package import ClusterModel

/// A zero-copy view of a message: each part is decoded on demand.
///
/// It is valid only during the call that receives it. Where a capture lacks bytes, only
/// the incomplete parts are nil or shorter.
package struct BusMessageView {
    /// The available bytes of the message.
    ///
    /// May hold the internal secret of Redis 8: never print it.
    package let bytes: UnsafeRawBufferPointer
    package let envelope: BusEnvelope

    /// Creates a view of one message; nil if the signature is missing or there are fewer than 16 bytes.
    package init?(_ bytes: UnsafeRawBufferPointer) {
        guard let envelope = BusEnvelope(bytes) else { return nil }
        self.bytes = bytes.slice(0, length: envelope.length)
        self.envelope = envelope
    }

    /// Whether all its bytes are there.
    package var isComplete: Bool { bytes.count >= envelope.length }

    package var type: BusMessageType { envelope.type }

    /// Nil for light headers, and if fewer than 80 bytes are available.
    package var sender: BusSender? { envelope.layout == nil ? nil : BusSender(bytes) }

    /// Nil for light headers, and if incomplete.
    package var header: BusHeader? { BusHeader(bytes, envelope: envelope) }

    /// The slots of the sender; a replica repeats its master's.
    package var slotMap: BusSlotMap? {
        envelope.layout == nil ? nil : BusSlotMap(bytes.slice(BusLayout.slotMap, length: BusLayout.slotMapLength))
    }

    /// Empty unless it is a heartbeat.
    package var gossip: BusGossipList {
        let announced = type.isHeartbeat && envelope.layout != nil ? envelope.gossipCount : 0
        return BusGossipList(payload, announced: announced, version: envelope.version)
    }

    /// Empty unless it is a heartbeat that announces some.
    package var extensions: BusExtensionList {
        let rest = payload.slice(envelope.gossipCount * BusGossip.length, length: payload.count)
        guard type.isHeartbeat, let layout = envelope.layout, let newer = layout.version1Fields, !payload.isEmpty,
            BusMessageFlags(rawValue: bytes[layout.messageFlags]).contains(.extensions)
        else { return BusExtensionList(rest, announced: 0) }
        return BusExtensionList(rest, announced: Int(bytes.number(at: newer.extensionCount, as: UInt16.self)))
    }

    /// The node that FAIL is about.
    package var failed: NodeID? { type == .fail && envelope.layout != nil ? payload.nodeID(at: 0) : nil }

    package var update: BusUpdate? { type == .update && envelope.layout != nil ? BusUpdate(payload) : nil }

    /// The slots that UPDATE is about.
    package var updateSlotMap: BusSlotMap? {
        guard update != nil else { return nil }
        return BusSlotMap(payload.slice(BusUpdate.slotMap, length: BusLayout.slotMapLength))
    }

    /// What follows the header.
    var payload: UnsafeRawBufferPointer { bytes.slice(envelope.headerLength, length: bytes.count) }
}
