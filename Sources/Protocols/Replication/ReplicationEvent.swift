/// What happens on a replication connection, in the order of the bytes of each direction.
package enum ReplicationEvent: Sendable, Hashable {
    case request(ReplicationRequest)
    /// Nil where the request was not seen.
    case answer(ReplicationAnswer, to: ReplicationRequest?)
    /// The first of a run of newline keepalives, sent while saving or loading.
    case waiting(Side)
    /// A snapshot begins; its length in bytes, nil where a mark will end it (diskless).
    case snapshotBegan(length: Int?)
    /// The RDB header of the snapshot.
    case snapshotHead(SnapshotHead)
    /// The snapshot is complete; this many bytes of it were sent, holes of known length counted.
    case snapshotEnded(length: Int)
    /// The stream of commands begins; offset of the byte before its first, nil where unknown.
    case streamBegan(offset: Int?)
    /// A command of the stream other than a write: PING, SELECT, REPLCONF GETACK, with the offset after it if known.
    case stream(StreamCommand, offset: Int?)
    /// The replica acknowledged an offset.
    case acknowledged(offset: Int, fsynced: Int?, lag: ReplicationLag?)
    /// The arguments of a CLUSTER SYNCSLOTS control message within the stream.
    case slotMigration(Side, [String])
    /// The bytes could not be parsed; the decoder now searches for the next command.
    case lost(Side)

    package enum StreamCommand: Sendable, Hashable {
        case ping
        case select(Int)
        /// The master requests the replica's offset.
        case getAck
    }
}

/// An end of a replication connection; the replica is the one that opened it.
package enum Side: Sendable, Hashable {
    case replica
    case master
}

/// How far a replica is behind what was seen on the wire.
package struct ReplicationLag: Sendable, Hashable {
    package let bytes: Int
    /// False if the start of the stream was not captured; `bytes` is then a lower bound.
    package let isExact: Bool

    package init(bytes: Int, isExact: Bool) {
        self.bytes = bytes
        self.isExact = isExact
    }
}
