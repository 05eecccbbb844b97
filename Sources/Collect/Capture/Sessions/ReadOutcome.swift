/// What the bytes that a ``RequestReader`` or ``ReplyReader`` has read mean for their connection.
enum ReadOutcome {
    case inSync
    /// The connection has become a replication stream.
    case replication(ReplicationStart)
    /// The bytes are not RESP, or too many are missing.
    case lostSync
    /// A reply can't belong to any pending request.
    case contradiction
    /// The end of a reply was not captured.
    case truncation
}

/// When the first bytes of a value were captured.
struct Arrival {
    let time: UInt64
    let frame: Int

    /// A copy of the moment with the time and frame of this arrival.
    func applied(to moment: Moment) -> Moment {
        var earlier = moment
        earlier.time = time
        earlier.frame = frame
        return earlier
    }
}
