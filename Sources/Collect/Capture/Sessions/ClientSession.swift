import RESP

/// Divides the bytes of a client connection into requests and replies, and passes them to a ``RequestMatcher``.
///
/// A request or reply may span several packets. A short one is buffered until it is complete. Of a long one, only the
/// start is read, and the rest is skipped.
struct ClientSession {
    /// When the first bytes of a value were captured.
    private struct Arrival {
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

    /// Out of sync, longer data from the server is not searched for errors.
    private static let maxUnsyncedErrorBytes = 1024

    private(set) var matcher = RequestMatcher()

    private var partialRequest = PartialValue()
    /// The request whose bytes are being skipped; it is queued once it is complete.
    private var longRequest: PendingRequest?
    /// Whether the client sent an invalid request, after which the server reads nothing more.
    private var hasSentMalformedRequest = false
    /// The end of the last request was truncated, and further requests may have followed in the same packet.
    private(set) var mayHaveHiddenRequests = false
    /// When the text arrived that was buffered before the protocol or the client was identified.
    private var textArrival: Arrival?

    private var partialReply = PartialValue()
    /// The reply whose bytes are being skipped.
    private var longReply: ClientReply?
    /// When the reply began that is being buffered or skipped.
    private var replyArrival: Arrival?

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
        if let request = longRequest.take() { matcher.enqueue(request, into: &records) }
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
        partialRequest.drop()
        partialReply.drop()
        longRequest = nil
    }

    // MARK: Buffering before the protocol is identified

    /// What the probable client has sent so far.
    var bufferedText: UnsafeRawBufferPointer { partialRequest.bytes }

    /// Replaces the buffered text, which then has the time of its last packet and the frame of its first.
    mutating func buffer(text: UnsafeRawPointer, count: Int, at moment: Moment) {
        partialRequest.keep(text, count: count)
        textArrival = Arrival(time: moment.time, frame: textArrival?.frame ?? moment.frame)
    }

    /// Empties the buffer, and returns its text followed by the given bytes.
    mutating func takeBufferedText(
        appending bytes: UnsafeRawPointer,
        count: Int,
        reader: inout RESPStream
    ) -> (UnsafeRawPointer, Int) {
        reader.join(&partialRequest, bytes: bytes, count: count)
    }

    /// The given moment, with the time and frame of the buffered text.
    func momentOfBufferedText(_ moment: Moment) -> Moment { textArrival?.applied(to: moment) ?? moment }

    // MARK: Requests

    /// Parses the client's next bytes; returns the rest if the connection became a replication stream.
    mutating func consumeRequests(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        let pause = moment.time &- matcher.sync.lastTime
        let startsRequest = !partialRequest.isSkipping && partialRequest.kept == 0
        matcher.noteClientData(count: count, startsRequest: startsRequest, at: moment, into: &records.timing)
        if hasSentMalformedRequest { return nil }
        guard matcher.sync.isInSync else {
            return consumeUnsyncedRequests(bytes, count: count, at: moment, records: &records)
        }

        var start = bytes
        var length = count
        if partialRequest.isSkipping {
            guard let used = skipLongRequest(bytes, count: count, at: moment, records: &records) else { return nil }
            start += used
            length -= used
        } else if partialRequest.kept > 0 {
            matcher.noteSplitRequest(firstBytes: partialRequest.kept, pause: pause, at: moment, into: &records.clients)
            (start, length) = records.clients.reader.join(&partialRequest, bytes: bytes, count: count)
        }
        return readRequests(start, count: length, at: moment, records: &records)
    }

    /// Reads bytes that begin with a request.
    @inline(__always)
    private mutating func readRequests(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        var position = 0
        while position < count {
            let start = bytes + position
            let rest = count &- position
            let size =
                if start.byte(0) == RESPMarker.array {
                    records.clients.reader.request(start, count: rest)
                } else {
                    records.clients.reader.line(start, count: rest)
                }
            // The size is 0 for an incomplete request, and negative for an invalid one.
            if size == 0 { return consumePartialRequest(start, count: rest, at: moment, records: &records) }
            if size < 0 {
                consumeMalformedRequest(start, count: rest, at: moment, records: &records)
                return nil
            }
            position &+= size

            let request = records.clients.reader.lastRequest(at: start, size: size)
            // An empty line or array gets no reply.
            guard request.argumentCount > 0 else { continue }
            var pending = PendingRequest(moment, command: records.clients.command(of: request), size: size)
            pending.end = moment.sequenceNumber(beforeLast: rest &- size)
            if let replicationKind = matcher.read(request, as: &pending, at: moment, records: &records) {
                return ReplicationStart(kind: replicationKind, bytes: start, count: rest)
            }
            matcher.enqueue(pending, into: &records)
        }
        checkPipelineDepth(&records)
        return nil
    }

    /// Buffers a request that continues in the next segment, or begins to skip it.
    ///
    /// - Returns: the bytes, if the request begins a replication stream.
    @inline(never)
    private mutating func consumePartialRequest(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        let skim = records.clients.reader.skim
        let request = records.clients.reader.lastRequest(at: bytes, size: count)
        if Self.shouldBuffer(request, at: moment, records: &records) {
            partialRequest.keep(bytes, count: count)
            return nil
        }
        // The command name is truncated, or too long to be one.
        guard request.argument(0) != nil else {
            desync(&records)
            return nil
        }
        var pending = PendingRequest(moment, command: records.clients.command(of: request), size: count)
        if let replicationKind = matcher.read(request, as: &pending, at: moment, records: &records) {
            return ReplicationStart(kind: replicationKind, bytes: bytes, count: count)
        }
        longRequest = pending
        partialRequest.beginSkipping(bytes, count: count, after: skim)
        return nil
    }

    /// Whether an incomplete request is kept until its end arrives, rather than skipped.
    private static func shouldBuffer(_ request: ClientRequest, at moment: Moment, records: inout TrafficRecords) -> Bool
    {
        // An inline command announces no length by which it could be skipped.
        let isInline = request.bytes.byte(0) != RESPMarker.array
        if isInline { return true }
        // The next bytes will never arrive.
        if moment.isTruncated { return false }
        if request.size <= PartialValue.maxBufferedBytes { return true }

        // Any of the many keys of a long DEL may be the one that a listing selects.
        guard let listing = records.listing, !listing.selection.keyPatterns.isEmpty,
            request.size <= PartialValue.maxSearchedBytes
        else { return false }
        let command = records.clients.command(of: request)
        let mayHaveSeveralKeys = records.clients.commands.compactTraits(command).keyLayout != .single
        return mayHaveSeveralKeys
    }

    /// Skips more of a long request; returns how many of the bytes belong to it, or nil if it did not end.
    private mutating func skipLongRequest(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> Int? {
        switch partialRequest.resume(bytes, count: count, reader: &records.clients.reader) {
        case .incomplete:
            return nil
        case .malformed:
            desync(&records)
            return nil
        case .ended(let used):
            endLongRequest(at: moment, followingBytes: count - used, into: &records)
            return used
        }
    }

    /// Queues a long request, which is timed from its last byte.
    ///
    /// - Parameter followingBytes: the number of bytes between the end of the request and `moment.end`.
    private mutating func endLongRequest(at moment: Moment, followingBytes: Int, into records: inout TrafficRecords) {
        guard var pending = longRequest.take() else { return }
        let fullSize = partialRequest.skippedBytes
        matcher.recorder.noteFullSize(fullSize, of: pending, into: &records.clients)
        pending.size = UInt32(clamping: fullSize)
        pending.time = moment.time
        pending.frame = UInt32(truncatingIfNeeded: moment.frame)
        pending.end = moment.sequenceNumber(beforeLast: followingBytes)
        matcher.enqueue(pending, into: &records)
        checkPipelineDepth(&records)
    }

    private mutating func finishLongRequestAsUnmatched(_ records: inout TrafficRecords) {
        guard let request = longRequest.take() else { return }
        matcher.recorder.finish(request, noReply: .unmatched, at: nil, into: &records)
    }

    /// Queues an invalid request, to which the server replies with one error before it closes the connection.
    @inline(never)
    private mutating func consumeMalformedRequest(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) {
        hasSentMalformedRequest = true
        let request = records.clients.reader.lastRequest(at: bytes, size: count)
        matcher.enqueueMalformed(request, at: moment, into: &records)
    }

    /// Records a new maximum of pending requests, and loses sync if their number is implausible.
    @inline(__always)
    private mutating func checkPipelineDepth(_ records: inout TrafficRecords) {
        guard matcher.queue.count > matcher.counts.deepestPipeline else { return }
        matcher.noteDeepestPipeline()
        if matcher.queue.count > RequestQueue.limit { desync(&records) }
    }

    // MARK: Replies

    /// Parses the server's next bytes; returns the rest if the connection became a replication stream.
    mutating func consumeReplies(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        matcher.noteServerData(count: count, at: moment, into: &records.timing)
        guard matcher.sync.isInSync else {
            return consumeUnsyncedReplies(bytes, count: count, at: moment, records: &records)
        }

        var start = bytes
        var length = count
        if partialReply.isSkipping {
            guard let used = skipLongReply(bytes, count: count, at: moment, records: &records) else { return nil }
            start += used
            length -= used
        } else if partialReply.kept > 0 {
            (start, length) = records.clients.reader.join(&partialReply, bytes: bytes, count: count)
        }
        return readReplies(start, count: length, at: moment, records: &records)
    }

    /// Reads bytes that begin with a reply, for as long as the connection is in sync.
    @inline(__always)
    private mutating func readReplies(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        var position = 0
        while position < count, matcher.sync.isInSync {
            let start = bytes + position
            let rest = count &- position
            let type = start.byte(0)
            // The reply to SYNC is the RDB file.
            if type == RESPMarker.bulkString, case .sync = matcher.queue.firstSpecial {
                return ReplicationStart(kind: .handshake, bytes: start, count: rest)
            }

            // The size is 0 for an incomplete reply, and negative for an invalid one.
            let size = records.clients.reader.reply(start, count: rest)
            if size > 0 {
                let skim = records.clients.reader.skim
                let reply = ClientReply(
                    bytes: start,
                    size: size,
                    type: type,
                    elementCount: skim.count,
                    errors: skim.errors
                )
                consumeComplete(reply, endingAt: moment, into: &records)
                position &+= size
                // This reply may have completed a replica's handshake, after which the replication stream begins.
                if let replica = matcher.state.replica, matcher.state.modes.contains(.handshake), replica.isStream {
                    return ReplicationStart(kind: .handshake, bytes: start + size, count: rest - size)
                }
            } else if size == 0 {
                consumePartialReply(start, count: rest, at: moment, records: &records)
                return nil
            } else if isKeepalive(type) {
                position &+= 1
            } else {
                if StreamStart.isTLS(start, count: rest) { matcher.state.add(.answeredTLS) }
                desync(&records)
            }
        }
        return nil
    }

    /// Whether the byte is an empty line, which a master sends to a waiting replica while it saves the RDB file.
    private func isKeepalive(_ byte: UInt8) -> Bool {
        let awaited = matcher.queue.firstSpecial
        return byte == RESPMarker.lineFeed && (awaited == .psync || awaited == .sync)
    }

    /// Matches a complete reply, which is timed from its first byte.
    @inline(__always)
    private mutating func consumeComplete(
        _ reply: ClientReply,
        endingAt end: Moment,
        into records: inout TrafficRecords
    ) {
        var start = end
        if let arrival = replyArrival {
            start = arrival.applied(to: end)
            replyArrival = nil
        }
        let isPlausible = matcher.match(reply, at: start, into: &records)
        if !isPlausible { desyncAfterContradiction(&records) }
    }

    /// Buffers a reply that continues in the next segment, or begins to skip it.
    @inline(never)
    private mutating func consumePartialReply(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) {
        let type = bytes.byte(0)
        if moment.isTruncated, type == RESPMarker.error {
            return consumeTruncatedError(bytes, count: count, at: moment, records: &records)
        }
        if replyArrival == nil { replyArrival = Arrival(time: moment.time, frame: moment.frame) }

        // The reply to CLUSTER SLOTS or SHARDS is decoded, so all of it is needed.
        let isSlotMap = matcher.queue.firstSpecial == .slotMap
        let bufferLimit = isSlotMap ? SlotMapRecords.maxReplyBytes : PartialValue.maxBufferedBytes
        if count <= bufferLimit, !moment.isTruncated {
            partialReply.keep(bytes, count: count)
        } else {
            let skim = records.clients.reader.skim
            let firstPart = ClientReply(bytes: bytes, size: count, type: type, elementCount: skim.count, errors: 0)
            longReply = firstPart.withoutBytes
            partialReply.beginSkipping(bytes, count: count, after: skim)
        }
    }

    /// Matches an error whose end the snap length has cut off; its start still contains the code.
    private mutating func consumeTruncatedError(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) {
        let error = ClientReply(bytes: bytes, size: count, type: RESPMarker.error, elementCount: 0, errors: 1)
        let isPlausible = matcher.match(error, at: moment, into: &records)
        if !isPlausible { desyncAfterContradiction(&records) }
        desyncAfterTruncation(&records)
    }

    /// Skips more of a long reply; returns how many of the bytes belong to it, or nil if it did not end.
    private mutating func skipLongReply(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> Int? {
        switch partialReply.resume(bytes, count: count, reader: &records.clients.reader) {
        case .incomplete:
            return nil
        case .malformed:
            desync(&records)
            return nil
        case .ended(let used):
            endLongReply(at: moment, into: &records)
            return used
        }
    }

    private mutating func endLongReply(at moment: Moment, into records: inout TrafficRecords) {
        guard var reply = longReply.take() else { return }
        reply.size = partialReply.skippedBytes
        reply.errors = partialReply.errors
        consumeComplete(reply, endingAt: moment, into: &records)
    }

    // MARK: Missing bytes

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
        if fromClient {
            skipHoleInRequest(count: count, at: moment, into: &records)
        } else {
            skipHoleInReply(count: count, at: moment, into: &records)
        }
    }

    /// Continues a long request across missing bytes; any other gap in the requests loses sync.
    private mutating func skipHoleInRequest(count: Int, at moment: Moment, into records: inout TrafficRecords) {
        switch partialRequest.skipHole(count) {
        case .incomplete:
            break
        case .ended:
            // The time of a missing packet is not known, so the request can't be timed.
            if !moment.isTruncated { longRequest?.isBlocked = true }
            endLongRequest(at: moment, followingBytes: 0, into: &records)
        case .malformed where moment.isTruncated && longRequest != nil:
            // The end of the request is unknown, but its start is enough to match it. At least the first missing byte
            // belongs to the request.
            endLongRequest(at: moment, followingBytes: count - 1, into: &records)
            mayHaveHiddenRequests = true
        case .malformed:
            desync(&records)
        }
    }

    /// Continues a long reply across missing bytes; any other gap in the replies loses sync.
    private mutating func skipHoleInReply(count: Int, at moment: Moment, into records: inout TrafficRecords) {
        switch partialReply.skipHole(count) {
        case .incomplete:
            break
        case .ended:
            endLongReply(at: moment, into: &records)
        case .malformed where moment.isTruncated && partialReply.isSkipping:
            // The end of the reply is unknown, but its start is enough to match it.
            endLongReply(at: moment, into: &records)
            desyncAfterTruncation(&records)
        case .malformed:
            desync(&records)
        }
    }

    // MARK: Out of sync

    /// Gives up on the pending requests, which can no longer be matched to replies.
    @inline(never)
    mutating func desync(_ records: inout TrafficRecords) {
        matcher.loseSync(&records)
        finishLongRequestAsUnmatched(&records)
        dropPartialValues()
        mayHaveHiddenRequests = false
        textArrival = nil
        replyArrival = nil
    }

    /// Loses sync, because a reply can't belong to any pending request.
    private mutating func desyncAfterContradiction(_ records: inout TrafficRecords) {
        matcher.sync.markUncertain()
        desync(&records)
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
        guard !hasSentMalformedRequest else { return }
        if mayHaveHiddenRequests { desyncAfterTruncation(&records) }
        let startsRequestAtRest = isAtRest && StreamStart.isRequest(bytes, count: count)
        matcher.attemptResync(at: moment.time, isAtRest: startsRequestAtRest)
        guard matcher.sync.isInSync else { return }
        dropPartialValues()
        replyArrival = nil
    }

    /// Counts the requests at the start of the bytes, although their replies can't be matched.
    ///
    /// - Returns: the rest of the bytes, if a REPLCONF ACK shows that the client is a replica.
    @inline(never)
    private mutating func consumeUnsyncedRequests(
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
            matcher.countUnpaired(request, command: command, at: moment, into: &records)
            start += size
            rest -= size
        }
        return nil
    }

    /// Looks for signs that the connection is a replication stream, and otherwise for errors.
    @inline(never)
    private mutating func consumeUnsyncedReplies(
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
                matcher.countUnpaired(error: error, at: moment, into: &records.clients)
            }
            start += size
            rest -= size
        }
    }
}
