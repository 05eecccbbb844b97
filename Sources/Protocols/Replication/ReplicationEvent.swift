/// What happens on a replication connection, in the order of the bytes of each direction.
package enum ReplicationEvent: Sendable, Hashable {
    case request(ReplicationRequest)
    /// Nil where the request was not seen.
    case answer(ReplicationReply, to: ReplicationRequest?)
    /// The first of a run of newline keepalives, which a master sends while it saves.
    case waiting
    /// An RDB file begins; its length in bytes, nil where a mark will end it (diskless).
    case snapshotBegan(length: Int?)
    /// The format in the RDB header of the snapshot: `REDIS0011`, `VALKEY080`.
    case snapshotFormat(String)
    /// The RDB file is complete; this many bytes of it were sent, holes of known length counted.
    case snapshotEnded(length: Int)
    /// The replica acknowledged an offset; `lag` is in bytes, and nil if the start of the stream is not known.
    case acknowledged(lag: Int?)
}

/// An end of a replication connection; the replica is the one that opened it.
package enum Side: Sendable, Hashable {
    case replica
    case master
}
