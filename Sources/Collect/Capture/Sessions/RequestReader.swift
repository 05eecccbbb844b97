/// Divides the bytes that a client sends into requests, and passes them to a ``RequestMatcher``.
///
/// A request may span several packets. A short one is buffered until it is complete. Of a long one, only the start is
/// read, and the rest is skipped.
struct RequestReader {
    private var partial = PartialValue()
    /// The request whose bytes are being skipped; it is queued once it is complete.
    var longRequest: PendingRequest?
    /// Whether the client sent an invalid request, after which the server reads nothing more.
    private(set) var hasSentMalformedRequest = false
    /// The end of the last request was truncated, and further requests may have followed in the same packet.
    private(set) var mayHaveHiddenRequests = false
    /// When the text arrived that was buffered before the protocol or the client was identified.
    private var textArrival: Arrival?

    /// Whether the next byte begins a request.
    var isBetweenRequests: Bool { !partial.isSkipping && partial.kept == 0 }

    mutating func dropPartialRequest() {
        partial.drop()
        longRequest = nil
    }

    /// Forgets all that is known about the position in the stream.
    mutating func reset() {
        dropPartialRequest()
        mayHaveHiddenRequests = false
        textArrival = nil
    }

    // MARK: Buffering before the protocol is identified

    /// What the probable client has sent so far.
    var bufferedText: UnsafeRawBufferPointer { partial.bytes }

    /// Replaces the buffered text, which then has the time of its last packet and the frame of its first.
    mutating func buffer(text: UnsafeRawPointer, count: Int, at moment: Moment) {
        partial.keep(text, count: count)
        textArrival = Arrival(time: moment.time, frame: textArrival?.frame ?? moment.frame)
    }

    /// Empties the buffer, and returns its text followed by the given bytes.
    mutating func takeBufferedText(
        appending bytes: UnsafeRawPointer,
        count: Int,
        reader: inout RESPStream
    ) -> (UnsafeRawPointer, Int) {
        reader.join(&partial, bytes: bytes, count: count)
    }

    /// The given moment, with the time and frame of the buffered text.
    func momentOfBufferedText(_ moment: Moment) -> Moment { textArrival?.applied(to: moment) ?? moment }

    // MARK: Requests

    /// Reads the client's next bytes.
    ///
    /// - Parameter pause: the nanoseconds since the previous data on the connection.
    @inline(__always)
    mutating func consume(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        after pause: UInt64,
        matcher: inout RequestMatcher,
        records: inout TrafficRecords
    ) -> ReadOutcome {
        var data = bytes
        var length = count
        if partial.isSkipping {
            switch partial.resume(bytes, count: count, reader: &records.clients.reader) {
            case .incomplete: return .inSync
            case .malformed: return .lostSync
            case .ended(let used):
                let outcome = endLongRequest(at: moment, followedBy: count - used, matcher: &matcher, records: &records)
                guard case .inSync = outcome else { return outcome }
                data += used
                length -= used
            }
        } else if partial.kept > 0 {
            matcher.noteSplitRequest(firstBytes: partial.kept, pause: pause, at: moment, into: &records.clients)
            (data, length) = records.clients.reader.join(&partial, bytes: bytes, count: count)
        }
        var position = 0
        while position < length {
            let start = data + position
            let rest = length &- position
            let size =
                if start.byte(0) == RESPMarker.array {
                    records.clients.reader.request(start, count: rest)
                } else {
                    records.clients.reader.line(start, count: rest)
                }
            // The size is 0 for an incomplete request, and negative for an invalid one.
            if size == 0 { return consumePartial(start, count: rest, at: moment, matcher: &matcher, records: &records) }
            if size < 0 {
                // The server replies with one error, and then closes the connection.
                hasSentMalformedRequest = true
                let request = records.clients.reader.lastRequest(at: start, size: rest)
                matcher.enqueueMalformed(request, at: moment, into: &records)
                return .inSync
            }
            position &+= size

            let request = records.clients.reader.lastRequest(at: start, size: size)
            // An empty line or array gets no reply.
            guard request.argumentCount > 0 else { continue }
            var pending = PendingRequest(moment, command: records.clients.command(of: request), size: size)
            pending.end = moment.sequenceNumber(beforeLast: rest &- size)
            if let replicationKind = matcher.read(request, as: &pending, at: moment, records: &records) {
                return .replication(ReplicationStart(kind: replicationKind, bytes: start, count: rest))
            }
            matcher.enqueue(pending, into: &records)
        }
        return checkPipelineDepth(&matcher)
    }

    /// Buffers a request that continues in the next segment, or begins to skip it.
    @inline(never)
    private mutating func consumePartial(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        matcher: inout RequestMatcher,
        records: inout TrafficRecords
    ) -> ReadOutcome {
        let skim = records.clients.reader.skim
        let request = records.clients.reader.lastRequest(at: bytes, size: count)
        if Self.shouldBuffer(request, at: moment, records: &records) {
            partial.keep(bytes, count: count)
            return .inSync
        }
        // The command name is truncated, or too long to be one.
        guard request.argument(0) != nil else { return .lostSync }
        var pending = PendingRequest(moment, command: records.clients.command(of: request), size: count)
        if let replicationKind = matcher.read(request, as: &pending, at: moment, records: &records) {
            return .replication(ReplicationStart(kind: replicationKind, bytes: bytes, count: count))
        }
        longRequest = pending
        partial.beginSkipping(bytes, count: count, after: skim)
        return .inSync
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

    /// Continues a long request across bytes that are missing from the capture; any other gap loses sync.
    mutating func skipHole(count: Int, at moment: Moment, matcher: inout RequestMatcher, records: inout TrafficRecords)
        -> ReadOutcome
    {
        switch partial.skipHole(count) {
        case .incomplete:
            return .inSync
        case .ended:
            // The time of a missing packet is not known, so the request can't be timed.
            if !moment.isTruncated { longRequest?.isBlocked = true }
            return endLongRequest(at: moment, followedBy: 0, matcher: &matcher, records: &records)
        case .malformed where moment.isTruncated && longRequest != nil:
            // The end of the request is unknown, but its start is enough to match it. At least the first missing byte
            // belongs to the request.
            mayHaveHiddenRequests = true
            return endLongRequest(at: moment, followedBy: count - 1, matcher: &matcher, records: &records)
        case .malformed:
            return .lostSync
        }
    }

    /// Queues a long request, which is timed from its last byte.
    ///
    /// - Parameter followingBytes: the number of bytes between the end of the request and `moment.end`.
    private mutating func endLongRequest(
        at moment: Moment,
        followedBy followingBytes: Int,
        matcher: inout RequestMatcher,
        records: inout TrafficRecords
    ) -> ReadOutcome {
        guard var pending = longRequest.take() else { return .inSync }
        let fullSize = partial.skippedBytes
        matcher.recorder.noteFullSize(fullSize, of: pending, into: &records.clients)
        pending.size = UInt32(clamping: fullSize)
        pending.time = moment.time
        pending.frame = UInt32(truncatingIfNeeded: moment.frame)
        pending.end = moment.sequenceNumber(beforeLast: followingBytes)
        matcher.enqueue(pending, into: &records)
        return checkPipelineDepth(&matcher)
    }

    /// Records a new maximum of pending requests, and loses sync if their number is implausible.
    @inline(__always)
    private func checkPipelineDepth(_ matcher: inout RequestMatcher) -> ReadOutcome {
        guard matcher.queue.count > matcher.counts.deepestPipeline else { return .inSync }
        matcher.noteDeepestPipeline()
        return matcher.queue.count > RequestQueue.limit ? .lostSync : .inSync
    }
}
