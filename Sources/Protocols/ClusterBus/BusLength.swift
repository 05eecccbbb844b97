/// Whether a message's declared length fits its type: the check that servers make, which exposes false lengths.
enum BusLength: Hashable {
    /// It fits, as far as the available bytes show.
    case fits
    /// It cannot be a message of this type.
    case wrong
    /// This many bytes are needed to decide.
    case needs(Int)

    /// Maximum extension size in bytes: host names, the longest, have 255.
    private static let extensionLimit = 4096
    /// The largest length accepted, in bytes, when it can't be cross-checked.
    private static let longestUnknown = 64 << 20
    /// The lengths of the channel and of the message, four bytes each.
    private static let publishHeadLength = 8
    /// The ID of the module (eight bytes), the length of its data (four), and its own message type.
    private static let moduleHeadLength = 13

    static func evaluate(_ bytes: UnsafeRawBufferPointer, envelope: BusEnvelope) -> BusLength {
        let body = envelope.length - envelope.headerLength
        guard body >= 0 else { return .wrong }
        let other: BusLength = envelope.length <= longestUnknown ? .fits : .wrong
        switch envelope.type {
        case .publish, .publishShard: return variable(bytes, envelope: envelope, headLength: publishHeadLength)
        case .module: return variable(bytes, envelope: envelope, headLength: moduleHeadLength)
        default: break
        }
        // Other types have no light form, and unknown versions may be anything.
        guard let layout = envelope.layout else { return other }
        switch envelope.type {
        case .ping, .pong, .meet:
            return heartbeat(bytes, rest: body - envelope.gossipCount * BusGossip.length, layout: layout)
        case .fail: return body == BusLayout.idLength ? .fits : .wrong
        case .update: return body == BusUpdate.length ? .fits : .wrong
        case .failoverAuthRequest, .failoverAuthAck, .failoverStart: return body == 0 ? .fits : .wrong
        // Servers accept types that they do not know with any length.
        default: return other
        }
    }

    /// Whether an `RCmb` found mid-stream really starts a message.
    static func evaluateCandidate(_ bytes: UnsafeRawBufferPointer, envelope: BusEnvelope) -> BusLength {
        guard envelope.version <= 1, envelope.type.isKnown, envelope.length <= longestUnknown else { return .wrong }
        if envelope.isLight {
            guard envelope.version == 1, envelope.type.isPublish || envelope.type == .module else { return .wrong }
        } else {
            guard bytes.count >= BusLayout.senderEnd else { return .needs(BusLayout.senderEnd) }
            let sender = bytes.slice(BusLayout.sender, length: BusLayout.idLength)
            guard bytes.nodeID(at: BusLayout.sender) != nil || sender.allSatisfy({ $0 == 0 }) else { return .wrong }
        }
        return evaluate(bytes, envelope: envelope)
    }

    /// Checks a message whose payload begins with its own length.
    private static func variable(
        _ bytes: UnsafeRawBufferPointer,
        envelope: BusEnvelope,
        headLength: Int
    ) -> BusLength {
        guard envelope.layout != nil || (envelope.isLight && envelope.version == 1) else {
            return envelope.length <= longestUnknown ? .fits : .wrong
        }
        let needed = envelope.headerLength + headLength
        guard envelope.length >= needed else { return .wrong }
        guard bytes.count >= needed else { return .needs(needed) }
        func field(at offset: Int) -> Int { Int(bytes.number(at: envelope.headerLength + offset, as: UInt32.self)) }
        let length = envelope.type == .module ? field(at: 8) : field(at: 0) + field(at: 4)
        return needed + length == envelope.length ? .fits : .wrong
    }

    /// A heartbeat, of which `rest` bytes are left for extensions.
    private static func heartbeat(_ bytes: UnsafeRawBufferPointer, rest: Int, layout: BusLayout) -> BusLength {
        guard let newer = layout.version1Fields else { return rest == 0 ? .fits : .wrong }
        guard rest >= 0 else { return .wrong }
        guard bytes.count >= layout.headerLength else { return .needs(layout.headerLength) }
        let announced = Int(bytes.number(at: newer.extensionCount, as: UInt16.self))
        let flagged = BusMessageFlags(rawValue: bytes[layout.messageFlags]).contains(.extensions)
        guard flagged, announced > 0 else { return rest == 0 ? .fits : .wrong }
        let possible = (announced * BusExtension.headLength)...(announced * extensionLimit)
        return possible.contains(rest) ? .fits : .wrong
    }
}

extension BusMessageView {
    /// Whether the length is what its type and its parts add up to; true where that cannot be known.
    package var hasValidLength: Bool {
        guard BusLength.evaluate(bytes, envelope: envelope) != .wrong else { return false }
        guard isComplete, type.isHeartbeat, envelope.layout?.version1Fields != nil else { return true }
        return extensions.isExact
    }

    /// Header and gossip.
    var lengthWithoutExtensions: Int { min(bytes.count, envelope.headerLength + gossip.count * BusGossip.length) }
}
