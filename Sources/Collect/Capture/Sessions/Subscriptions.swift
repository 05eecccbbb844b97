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
    mutating func confirm(_ reply: ClientReply) -> Bool {
        let isArrayOrPush = reply.type == RESPMarker.array || reply.type == RESPMarker.push
        guard isArrayOrPush, reply.elementCount == 3, let count = reply.lastInteger else { return false }
        if reply.hasFirstElement("subscribe") || reply.hasFirstElement("unsubscribe") {
            channels = max(0, count - patterns)
        } else if reply.hasFirstElement("psubscribe") || reply.hasFirstElement("punsubscribe") {
            patterns = max(0, count - channels)
        } else if reply.hasFirstElement("ssubscribe") || reply.hasFirstElement("sunsubscribe") {
            shardChannels = count
        } else {
            return false
        }
        return true
    }
}
