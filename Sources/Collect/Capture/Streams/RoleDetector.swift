/// Determines which end is the client on a RESP connection that was opened before the capture began.
///
/// A master sends its replicas the same commands that clients send to it. The response shows who sent them: only a
/// replica acknowledges. So the commands are buffered, and counted once a reply proves that they are a client's.
struct RoleDetector {
    let flow: UnsafeMutablePointer<Flow>

    /// Inspects the next bytes of one direction; the first call must be for the direction that sent a command.
    func receive(
        _ direction: Int,
        bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) {
        // REPLCONF ACK or GETACK proves a replication stream, and shows which end is the replica.
        if let isReplica = records.clients.reader.isFromReplica(bytes, size: count) {
            let start = ReplicationStart(kind: .midStream(isReplica: isReplica), bytes: bytes, count: count)
            return flow.becomeReplication(start, direction: direction, at: moment, records: &records)
        }
        let requestDirection = flow.pointee.requestDirection ?? direction
        flow.pointee.requestDirection = requestDirection
        if direction == requestDirection {
            bufferRequests(direction, bytes: bytes, count: count, at: moment, records: &records)
        } else if StreamStart.isReply(bytes, count: count) {
            assumeClient(requestDirection, unreadBytes: 0, at: moment, records: &records)
            flow.receive(direction, bytes: bytes, count: count, at: moment, into: &records)
        }
    }

    /// Decides for a connection that ends without a reply: only the ports can show a client.
    func assumeClientByPort(_ records: inout TrafficRecords) {
        guard flow.pointee.kind == .unknown, let direction = flow.pointee.requestDirection else { return }
        guard portsSuggestClient(direction) else { return }
        // If the server was captured but sent no data, the requests are unanswered. Recording that requires sync.
        let isServerSilent = flow.isTwoSided && flow.directions[direction ^ 1].bytes == 0
        if isServerSilent { flow.pointee.client.markInSync() }
        let end = flow.momentOfLastFrame(at: flow.pointee.lastTime, direction: direction)
        assumeClient(direction, unreadBytes: 0, at: end, records: &records)
    }

    /// If only one direction was captured and the ports say nothing, commands more often come from a client than a master.
    private func portsSuggestClient(_ direction: Int) -> Bool {
        flow.pointee.hasHigherPort(direction) || flow.pointee.hasAmbiguousPorts && !flow.isTwoSided
    }

    /// Buffers requests; if there are too many, the ports decide whether they are a client's.
    private func bufferRequests(
        _ direction: Int,
        bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) {
        let bufferedCount = flow.pointee.client.requests.bufferedText.count
        // The buffer must begin with the start of a request.
        guard bufferedCount > 0 || StreamStart.isRequest(bytes, count: count) else { return }
        if bufferedCount + count <= PartialValue.maxBufferedBytes {
            let (text, length) = flow.pointee.client.requests.takeBufferedText(
                appending: bytes,
                count: count,
                reader: &records.clients.reader
            )
            flow.pointee.client.requests.buffer(text: text, count: length, at: moment)
        } else if portsSuggestClient(direction) {
            assumeClient(direction, unreadBytes: count, at: moment, records: &records)
            flow.receive(direction, bytes: bytes, count: count, at: moment, into: &records)
        } else {
            flow.pointee.client.dropPartialValues()
        }
    }

    /// Treats the sender in this direction as a client, and parses its buffered requests.
    ///
    /// - Parameter unreadBytes: the number of bytes that the client has sent after the buffered ones.
    private func assumeClient(_ direction: Int, unreadBytes: Int, at moment: Moment, records: inout TrafficRecords) {
        var sent = flow.pointee.client.requests.momentOfBufferedText(moment)
        sent.end = flow.directions[direction].next &- UInt32(truncatingIfNeeded: unreadBytes)
        sent.acknowledged = flow.directions[direction].acknowledged
        // Nothing is appended, so any pointer serves.
        let (text, length) = flow.pointee.client.requests.takeBufferedText(
            appending: flow,
            count: 0,
            reader: &records.clients.reader
        )
        flow.pointee.becomeRESP(clientDirection: direction, records: &records)
        guard length > 0 else { return }

        // If the capture had been running for a while before these requests, no older request is in flight.
        let wasIdle = sent.time &- records.start >= SyncState.minIdleTime
        let isServerCaptured = flow.directions[direction ^ 1].isSeen
        if wasIdle, isServerCaptured { flow.pointee.client.markInSync() }
        flow.receive(direction, bytes: text, count: length, at: sent, into: &records)
    }
}
