package import ClusterModel

/// A fully decoded message that can be stored.
package struct BusMessage: Sendable, Hashable {
    package let envelope: BusEnvelope
    /// Nil for light headers, and where a capture truncated it.
    package let sender: BusSender?
    /// Nil for light headers, and where a capture truncated it.
    package let header: BusHeader?
    package let slots: SlotSet?
    package let payload: Payload

    package enum Payload: Sendable, Hashable {
        /// PING, PONG and MEET.
        case heartbeat(gossip: [BusGossip], extensions: [BusExtension])
        case fail(NodeID?)
        case publish(BusPublish)
        case update(BusUpdate, slots: SlotSet?)
        case module(BusModuleMessage)
        /// The type has none, or is not known, or a capture truncated it.
        case none
    }

    package var type: BusMessageType { envelope.type }
}

extension BusMessageView {
    /// A decoded copy that outlives the buffer.
    ///
    /// It allocates slot sets and strings, so avoid it on hot paths.
    package var value: BusMessage {
        BusMessage(
            envelope: envelope,
            sender: sender,
            header: header,
            slots: slotMap?.slots,
            payload: payloadValue
        )
    }

    private var payloadValue: BusMessage.Payload {
        if let publish { return .publish(publish) }
        if let module { return .module(module) }
        if let update { return .update(update, slots: updateSlotMap?.slots) }
        guard envelope.layout != nil, !payload.isEmpty || type.isHeartbeat else { return .none }
        if type == .fail { return .fail(failed) }
        return type.isHeartbeat ? .heartbeat(gossip: Array(gossip), extensions: Array(extensions)) : .none
    }
}
