/// A replica's sync request and its outcome.
package struct ResyncFact: Fact {
    static let filledBy: [CollectorName] = [.captureReplication]
    static let columnNames: ColumnNames = [
        \.askedReplicationID: "asked_replid",
        \.replicationID: "replid",
        \.acknowledgements: "acks",
        \.lagMaximum: "lag_max_bytes",
        \.lagLast: "lag_last_bytes",
    ]

    /// Host of the replica.
    package var replica: AddressText
    /// Client port that it announced.
    package var replicaPort: Int?
    /// Address of the master.
    package var master: AddressText
    /// full, partial, refused, sync, second_channel (the RDB file comes on a connection of its own, which has a row
    /// with full), slots (a slot migration, requested with CLUSTER SYNCSLOTS), or unknown if the start is not in the
    /// capture.
    package var answer: PublicText
    /// Code of the error.
    package var refusal: PublicText?
    /// Replication ID that the replica had; a question mark for none.
    package var askedReplicationID: AddressText?
    /// Offset that it asked for.
    package var askedOffset: Int?
    /// Replication ID of the master.
    package var replicationID: AddressText?
    /// Offset at the start.
    package var offset: Int?
    /// Time, RFC 3339 in UTC.
    package var at: PublicText
    /// Frame of the reply.
    package var frame: Int
    /// The connection.
    package var stream: Int
    /// Announced bytes of the RDB file; NULL if diskless.
    package var transferBytes: Int?
    /// Bytes of it that were seen.
    package var transferSeen: Int
    /// 1 if the transfer completed, 0 if the connection ended first.
    package var transferFinished: Bool?
    /// Seconds from the reply to the end of the file.
    package var transferSeconds: Double?
    /// Seconds from the request to the start of the file, or how long keepalive newlines were sent; NULL where neither
    /// was seen.
    package var waitSeconds: Double?
    /// Seconds from the first REPLCONF ACK to the end of the connection; NULL if there was none.
    ///
    /// While loading the RDB, a replica sends newlines instead.
    package var ackSeconds: Double?
    /// Seconds from the last REPLCONF ACK to the end of the connection, or of the capture if it was open then; NULL if
    /// there was none.
    package var silentSeconds: Double?
    /// Bytes of commands after that.
    package var streamBytes: Int
    /// REPLCONF ACKs.
    package var acknowledgements: Int
    /// Largest lag at an ACK, bytes.
    package var lagMaximum: Int?
    /// Lag at the last ACK, bytes.
    package var lagLast: Int?
    /// 1 if the master closed it, 0 if the replica did, NULL if it was open at the end.
    package var closedByMaster: Bool?
    /// Format of the RDB file that the master sent, for example REDIS0012.
    package var rdbFormat: PublicText?
}
