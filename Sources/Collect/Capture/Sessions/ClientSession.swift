/// A client connection: its two readers, and whether their requests and replies are in sync.
struct ClientSession {
    private(set) var matcher = RequestMatcher()
    var requests = RequestReader()
    private var replies = ReplyReader()

    var connection: ClientConnection { matcher.recorder.connection }
    var state: ClientState { matcher.state }
    var counts: RequestMatcher.Counts { matcher.counts }

    // MARK: Start and end

    /// Notes that rcdoctor itself opened the connection; call this before `begin`.
    mutating func markAsOwn() { matcher.recorder.markAsOwn() }

    /// Notes that nothing is in flight, so that the first reply belongs to the first request.
    mutating func markInSync() { matcher.sync.begin() }

    /// Notes that the capture contains the start of the connection.
    mutating func noteHandshake() {
        markInSync()
        matcher.state.assumeDefaults()
    }

    /// Called once client and server are identified.
    mutating func begin(_ client: NodeKey, server: NodeKey, into records: inout TrafficRecords) {
        matcher.recorder.begin(client, server: server, into: &records)
    }

    /// Handles the client's FIN: a client that has been waiting has given up, and will not read a late reply.
    mutating func noteClientClose(at close: Moment, into records: inout TrafficRecords) {
        matcher.noteClientClose(at: close, into: &records)
    }

    /// Gives each pending request its outcome when the connection or the capture has ended.
    mutating func end(_ reason: NoReplyReason, at end: Moment, into records: inout TrafficRecords) {
        if let request = requests.longRequest.take() { matcher.enqueue(request, into: &records) }
        matcher.end(reason, at: end, into: &records)
    }

    /// Ends the exchange of requests and replies; returns the session that reads the rest of the connection.
    mutating func switchToReplication(
        _ kind: ReplicationStart.Kind,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationSession? {
        let session = matcher.switchToReplication(kind, at: moment, records: &records)
        finishLongRequestAsUnmatched(&records)
        free()
        return session
    }

    mutating func free() {
        matcher.free()
        dropPartialValues()
    }

    mutating func dropPartialValues() {
        requests.dropPartialRequest()
        replies.reset()
    }

    private mutating func finishLongRequestAsUnmatched(_ records: inout TrafficRecords) {
        guard let request = requests.longRequest.take() else { return }
        matcher.recorder.finish(request, noReply: .unmatched, at: nil, into: &records)
    }

    // MARK: Data

    /// Parses the client's next bytes; returns the rest if the connection became a replication stream.
    mutating func consumeRequests(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        let pause = moment.time &- matcher.sync.lastTime
        matcher.noteClientData(
            count: count,
            startsRequest: requests.isBetweenRequests,
            at: moment,
            into: &records.timing
        )
        if requests.hasSentMalformedRequest { return nil }
        guard matcher.sync.isInSync else {
            return matcher.consumeUnsyncedRequests(bytes, count: count, at: moment, records: &records)
        }
        let outcome = requests.consume(
            bytes,
            count: count,
            at: moment,
            after: pause,
            matcher: &matcher,
            records: &records
        )
        return handle(outcome, records: &records)
    }

    /// Parses the server's next bytes; returns the rest if the connection became a replication stream.
    mutating func consumeReplies(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        matcher.noteServerData(count: count, at: moment, into: &records.timing)
        guard matcher.sync.isInSync else {
            return matcher.consumeUnsyncedReplies(bytes, count: count, at: moment, records: &records)
        }
        let outcome = replies.consume(bytes, count: count, at: moment, matcher: &matcher, records: &records)
        return handle(outcome, records: &records)
    }

    @inline(__always)
    @discardableResult
    private mutating func handle(_ outcome: ReadOutcome, records: inout TrafficRecords) -> ReplicationStart? {
        switch outcome {
        case .inSync: break
        case .replication(let start): return start
        case .lostSync: desync(&records)
        case .truncation: desyncAfterTruncation(&records)
        case .contradiction:
            matcher.sync.markUncertain()
            desync(&records)
        }
        return nil
    }

    /// Handles bytes that are missing from the capture.
    mutating func skipHole(fromClient: Bool, count: Int, at moment: Moment, into records: inout TrafficRecords) {
        guard matcher.sync.isInSync else {
            // Sync is regained by counting how often requests and replies alternate. A missing packet restarts that
            // count, but a truncated packet still shows who sent it.
            if !moment.isTruncated { desync(&records) }
            return
        }
        let isReplicaHandshake = matcher.state.modes.contains(.handshake)
        if isReplicaHandshake { return desync(&records) }
        let outcome =
            fromClient
            ? requests.skipHole(count: count, at: moment, matcher: &matcher, records: &records)
            : replies.skipHole(count: count, at: moment, matcher: &matcher, records: &records)
        handle(outcome, records: &records)
    }

    // MARK: Out of sync

    /// Gives up on the pending requests, which can no longer be matched to replies.
    @inline(never)
    mutating func desync(_ records: inout TrafficRecords) {
        matcher.loseSync(&records)
        finishLongRequestAsUnmatched(&records)
        requests.reset()
        replies.reset()
    }

    /// Loses sync, because the end of a request or reply was not captured.
    ///
    /// If no request is pending, a client that does not pipeline can regain sync at its next request.
    private mutating func desyncAfterTruncation(_ records: inout TrafficRecords) {
        let areAllAnswered = matcher.sync.isInSync && matcher.queue.isEmpty
        desync(&records)
        if areAllAnswered { matcher.sync.markAnswered() }
    }

    /// Resynchronizes if the client's next bytes start a request that is certain to get the next reply.
    ///
    /// - Parameter isAtRest: each side has received all that the other one sent before.
    mutating func resync(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        isAtRest: Bool,
        records: inout TrafficRecords
    ) {
        guard !requests.hasSentMalformedRequest else { return }
        if requests.mayHaveHiddenRequests { desyncAfterTruncation(&records) }
        let startsRequestAtRest = isAtRest && StreamStart.isRequest(bytes, count: count)
        matcher.attemptResync(at: moment.time, isAtRest: startsRequestAtRest)
        if matcher.sync.isInSync { dropPartialValues() }
    }
}
