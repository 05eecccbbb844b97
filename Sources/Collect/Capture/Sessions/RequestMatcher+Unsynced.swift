// What can still be learned from a connection whose replies can't be matched to its requests.

extension RequestMatcher {
    /// Out of sync, longer data from the server is not searched for errors.
    private static let maxUnsyncedErrorBytes = 1024

    /// Counts the requests at the start of the bytes, although their replies can't be matched.
    ///
    /// - Returns: the rest of the bytes, if a REPLCONF ACK shows that the client is a replica.
    @inline(never)
    mutating func consumeUnsyncedRequests(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        var start = bytes
        var rest = count
        while StreamStart.isRequest(start, count: rest) {
            var size = records.clients.reader.request(start, count: rest)
            let isCutOff = size == 0 && moment.isTruncated
            if isCutOff { size = rest }
            guard size > 0 else { return nil }

            let request = records.clients.reader.lastRequest(at: start, size: size)
            let command = records.clients.command(of: request)
            // A value may hold something that looks like a request.
            guard command != CommandTable.unknown else { return nil }
            let isReplicaAck = records.clients.reader.isFromReplica(start, size: size) == true
            if isReplicaAck {
                return ReplicationStart(kind: .midStream(isReplica: true), bytes: start, count: rest)
            }
            countUnpaired(request, command: command, at: moment, into: &records)
            start += size
            rest -= size
        }
        return nil
    }

    /// Looks for signs that the connection is a replication stream, and otherwise for errors.
    @inline(never)
    mutating func consumeUnsyncedReplies(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        if StreamStart.isResync(bytes, count: count) {
            return ReplicationStart(kind: .answered, bytes: bytes, count: count)
        }
        // If the presumed server sends REPLCONF ACK, it is really a replica.
        let isReplicaAck = records.clients.reader.isFromReplica(bytes, size: count) == true
        if isReplicaAck {
            return ReplicationStart(kind: .midStream(isReplica: true), bytes: bytes, count: count)
        }
        countUnsyncedErrors(bytes, count: count, at: moment, records: &records)
        return nil
    }

    /// Counts the errors in a short packet that begins with one; the commands that caused them are unknown.
    private mutating func countUnsyncedErrors(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) {
        guard count < Self.maxUnsyncedErrorBytes else { return }
        let startsWithError = bytes.byte(0) == RESPMarker.error && StreamStart.isReply(bytes, count: count)
        guard startsWithError else { return }
        let endsWithLine = bytes.byte(count - 1) == RESPMarker.lineFeed
        guard endsWithLine || moment.isTruncated else { return }

        var start = bytes
        var rest = count
        while rest > 0 {
            var size = records.clients.reader.reply(start, count: rest)
            let isCutOff = size == 0 && moment.isTruncated
            if isCutOff { size = rest }
            guard size > 0 else { return }
            if start.byte(0) == RESPMarker.error {
                let error = ClientReply(bytes: start, size: size, type: RESPMarker.error, elementCount: 0, errors: 1)
                countUnpaired(error: error, at: moment, into: &records.clients)
            }
            start += size
            rest -= size
        }
    }
}
