/// A client's subscriptions, as confirmed by the server.
struct Subscriptions {
    private var channels: Int32 = 0
    private var patterns: Int32 = 0
    private var shardChannels: Int32 = 0

    var isEmpty: Bool { channels | patterns | shardChannels == 0 }

    /// How many subscriptions a command ends.
    func count(endedBy command: String) -> Int {
        switch command {
        case "UNSUBSCRIBE": Int(channels)
        case "PUNSUBSCRIBE": Int(patterns)
        default: Int(shardChannels)
        }
    }

    /// Updates the counts from a subscribe or unsubscribe confirmation; returns false for any other reply.
    mutating func confirm(_ bytes: UnsafeRawPointer?, size: Int, head: ReplyHead) -> Bool {
        guard head.type == 0x2A || head.type == 0x3E, head.count == 3, let bytes else { return false }
        let count = ClientReply.lastInteger(bytes, size: size)
        if ClientReply.isKind(bytes, size: size, word: "subscribe")
            || ClientReply.isKind(bytes, size: size, word: "unsubscribe")
        {
            channels = max(0, count - patterns)
        } else if ClientReply.isKind(bytes, size: size, word: "psubscribe")
            || ClientReply.isKind(bytes, size: size, word: "punsubscribe")
        {
            patterns = max(0, count - channels)
        } else if ClientReply.isKind(bytes, size: size, word: "ssubscribe")
            || ClientReply.isKind(bytes, size: size, word: "sunsubscribe")
        {
            shardChannels = count
        } else {
            return false
        }
        return true
    }
}
