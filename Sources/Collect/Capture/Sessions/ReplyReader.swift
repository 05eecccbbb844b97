import RESP

/// Divides the bytes that a server sends into replies, and passes them to a ``RequestMatcher``.
///
/// Like a ``RequestReader``, it buffers a short value that spans packets, and skips a long one.
struct ReplyReader {
    private var partial = PartialValue()
    /// The reply whose bytes are being skipped.
    private var longReply: ClientReply?
    /// When the reply began that is being buffered or skipped.
    private var arrival: Arrival?

    mutating func reset() {
        partial.drop()
        arrival = nil
    }

    /// Reads the server's next bytes.
    @inline(__always)
    mutating func consume(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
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
                guard endLongReply(at: moment, matcher: &matcher, records: &records) else { return .contradiction }
                data += used
                length -= used
            }
        } else if partial.kept > 0 {
            (data, length) = records.clients.reader.join(&partial, bytes: bytes, count: count)
        }
        var position = 0
        while position < length, matcher.sync.isInSync {
            let start = data + position
            let rest = length &- position
            let type = start.byte(0)
            // The reply to SYNC is the RDB file.
            if type == RESPMarker.bulkString, case .sync = matcher.queue.firstSpecial {
                return .replication(ReplicationStart(kind: .handshake, bytes: start, count: rest))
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
                guard match(reply, endingAt: moment, matcher: &matcher, records: &records) else {
                    return .contradiction
                }
                position &+= size
                // This reply may have completed a replica's handshake, after which the replication stream begins.
                if let replica = matcher.state.replica, matcher.state.modes.contains(.handshake), replica.isStream {
                    return .replication(ReplicationStart(kind: .handshake, bytes: start + size, count: rest - size))
                }
            } else if size == 0 {
                return consumePartial(start, count: rest, at: moment, matcher: &matcher, records: &records)
            } else if Self.isKeepalive(type, awaiting: matcher.queue.firstSpecial) {
                position &+= 1
            } else {
                if StreamStart.isTLS(start, count: rest) { matcher.state.add(.answeredTLS) }
                return .lostSync
            }
        }
        return .inSync
    }

    /// Whether the byte is an empty line, which a master sends to a waiting replica while it saves the RDB file.
    private static func isKeepalive(_ byte: UInt8, awaiting awaited: SpecialCommand?) -> Bool {
        byte == RESPMarker.lineFeed && (awaited == .psync || awaited == .sync)
    }

    /// Matches a complete reply, which is timed from its first byte; false if it can't belong to a pending request.
    @inline(__always)
    private mutating func match(
        _ reply: ClientReply,
        endingAt end: Moment,
        matcher: inout RequestMatcher,
        records: inout TrafficRecords
    ) -> Bool {
        var start = end
        if let arrival {
            start = arrival.applied(to: end)
            self.arrival = nil
        }
        return matcher.match(reply, at: start, into: &records)
    }

    /// Buffers a reply that continues in the next segment, or begins to skip it.
    @inline(never)
    private mutating func consumePartial(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        matcher: inout RequestMatcher,
        records: inout TrafficRecords
    ) -> ReadOutcome {
        let type = bytes.byte(0)
        // The start of an error that the snap length has cut off still contains the code.
        if moment.isTruncated, type == RESPMarker.error {
            let error = ClientReply(bytes: bytes, size: count, type: type, elementCount: 0, errors: 1)
            return matcher.match(error, at: moment, into: &records) ? .truncation : .contradiction
        }
        if arrival == nil { arrival = Arrival(time: moment.time, frame: moment.frame) }

        // The replies to CLUSTER SLOTS, CLUSTER SHARDS and INFO are decoded, so all of their bytes are needed.
        let bufferLimit =
            switch matcher.queue.firstSpecial {
            case .slotMap: SlotMapRecords.maxReplyBytes
            case .info: ReplicaRecords.maxReplyBytes
            default: PartialValue.maxBufferedBytes
            }
        if count <= bufferLimit, !moment.isTruncated {
            partial.keep(bytes, count: count)
        } else {
            let skim = records.clients.reader.skim
            let firstPart = ClientReply(bytes: bytes, size: count, type: type, elementCount: skim.count, errors: 0)
            longReply = firstPart.withoutBytes
            partial.beginSkipping(bytes, count: count, after: skim)
        }
        return .inSync
    }

    /// Continues a long reply across bytes that are missing from the capture; any other gap loses sync.
    mutating func skipHole(count: Int, at moment: Moment, matcher: inout RequestMatcher, records: inout TrafficRecords)
        -> ReadOutcome
    {
        switch partial.skipHole(count) {
        case .incomplete:
            .inSync
        case .ended:
            endLongReply(at: moment, matcher: &matcher, records: &records) ? .inSync : .contradiction
        case .malformed where moment.isTruncated && partial.isSkipping:
            // The end of the reply is unknown, but its start is enough to match it.
            endLongReply(at: moment, matcher: &matcher, records: &records) ? .truncation : .contradiction
        case .malformed:
            .lostSync
        }
    }

    /// Returns what `match` does.
    private mutating func endLongReply(at moment: Moment, matcher: inout RequestMatcher, records: inout TrafficRecords)
        -> Bool
    {
        guard var reply = longReply.take() else { return true }
        reply.size = partial.skippedBytes
        reply.errors = partial.errors
        return match(reply, endingAt: moment, matcher: &matcher, records: &records)
    }
}
