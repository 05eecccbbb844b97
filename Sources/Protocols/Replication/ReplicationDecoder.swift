import Keyspace

/// Decodes both directions of a replication or slot migration connection.
///
///     var decoder = ReplicationDecoder()
///     decoder.feedFromReplica(bytes) { event in … }
///     decoder.feedFromMaster(bytes) { event in … }
///
/// Hand it a connection from its first REPLCONF, PSYNC, SYNC or CLUSTER SYNCSLOTS, that command
/// included. Values are skipped, not stored: its memory is a few kilobytes, whatever is replicated.
///
/// Source: `syncWithMaster` and `syncCommand` in `replication.c`. Offsets count bytes of the replication stream.
/// Nothing throws.
package struct ReplicationDecoder: Sendable {
    enum MasterState: Sendable {
        /// Replies to requests, and bare newlines.
        case answers
        /// An RDB file is announced; bare line ends until its length or mark comes.
        case announced
        case snapshot(SnapshotReader)
        /// Commands, of which only the bytes are counted.
        case stream
    }

    var masterState: MasterState
    var replicaCommands = CommandStream()
    var isReplicaOutOfSync = false
    /// The line that is being read from the master; truncated if too long.
    var line: [UInt8] = []
    var lineLength = 0
    /// Requests without a reply yet.
    var unanswered: [ReplicationRequest?]
    /// Whether the master's last line was a bare newline; only the first of a run is reported.
    var isWaiting = false
    /// The last requested resume offset.
    var requestedOffset: Int?

    /// Whether this is a slot migration, so that commands may come from both sides.
    package internal(set) var isSlotMigration = false
    /// Offset of the byte before the first of the stream, nil while unknown.
    ///
    /// With Redis' second channel it is learnt on the other connection, and may be set from there.
    package var streamBase: Int?
    /// Bytes of the stream so far, holes of known length included.
    package internal(set) var streamedBytes = 0
    /// What the replica acknowledged last.
    package internal(set) var acknowledged: Int?

    /// A connection whose first replication command comes next.
    ///
    /// `unanswered` is how many requests before it have had no reply yet, such as PING and AUTH.
    package init(unanswered: Int = 0) {
        masterState = .answers
        self.unanswered = [ReplicationRequest?](repeating: nil, count: min(max(unanswered, 0), Self.longestQueue))
    }

    /// A connection that was already streaming when the capture began.
    package static var midStream: ReplicationDecoder {
        var decoder = ReplicationDecoder()
        decoder.masterState = .stream
        decoder.isReplicaOutOfSync = true
        return decoder
    }

    static let longestQueue = 64

    /// How far the stream was seen, as an offset; nil while its start is not known.
    package var streamOffset: Int? { streamBase.map { $0 + streamedBytes } }

    /// Bytes so far of the RDB file that is announced or under way; nil if none is.
    package var snapshotBytes: Int? {
        switch masterState {
        case .announced: 0
        case .snapshot(let reader): reader.length
        case .answers, .stream: nil
        }
    }

    /// The bytes that the replica is behind; nil before it acknowledged anything, or while the offset is not known.
    package var lag: Int? {
        guard let acknowledged, let streamOffset else { return nil }
        return max(0, streamOffset - acknowledged)
    }

    /// Skips bytes that are missing from the capture.
    package mutating func hole(from side: Side, count: Int) {
        guard side == .master else {
            replicaCommands = CommandStream()
            isReplicaOutOfSync = true
            return
        }
        line = []
        lineLength = 0
        switch masterState {
        case .answers, .announced: unanswered = []
        case .snapshot(var reader):
            guard let after = reader.skipHole(count) else {
                masterState = .snapshot(reader)
                return
            }
            streamedBytes = after
            masterState = .stream
        case .stream: streamedBytes += count
        }
    }
}

// MARK: - What the master sends

extension ReplicationDecoder {
    /// Decodes the master's next bytes and calls `body` for each event.
    package mutating func feedFromMaster(_ bytes: UnsafeRawBufferPointer, body: (ReplicationEvent) -> Void) {
        var index = 0
        while index < bytes.count {
            switch masterState {
            case .answers, .announced: readLine(bytes, index: &index, body: body)
            case .snapshot(let reader): readSnapshot(reader, bytes: bytes, index: &index, body: body)
            case .stream:
                streamedBytes += bytes.count - index
                index = bytes.count
            }
        }
    }

    private mutating func readLine(
        _ bytes: UnsafeRawBufferPointer,
        index: inout Int,
        body: (ReplicationEvent) -> Void
    ) {
        if lineLength == 0, bytes[index] == 0x0A {
            index += 1
            if !isWaiting { body(.waiting) }
            isWaiting = true
            return
        }
        if lineLength == 0, bytes[index] == UInt8(ascii: "*") {
            // Commands with no preamble: the first channel of Redis, or a slot migration.
            beginStream(at: isSlotMigration ? nil : streamBase)
            return
        }
        let end = bytes[index...].firstIndex(of: 0x0A)
        let piece = bytes[index..<(end ?? bytes.count)]
        line += piece.prefix(Self.longestLine - line.count)
        lineLength += piece.count
        index = end.map { $0 + 1 } ?? bytes.count
        guard end != nil else { return }
        if line.last == 0x0D { line.removeLast() }
        let whole = line
        line.removeAll(keepingCapacity: true)
        lineLength = 0
        isWaiting = false
        handleAnswer(whole, body: body)
    }

    private static var longestLine: Int { 256 }

    /// A line from the master is complete.
    private mutating func handleAnswer(_ line: [UInt8], body: (ReplicationEvent) -> Void) {
        if line.first == UInt8(ascii: "$"), !line.starts(with: "$ENDOFF:".utf8) {
            beginSnapshot(line.dropFirst(), body: body)
            return
        }
        let answer = ReplicationReply(line: line)
        if case .announced = masterState {} else { masterState = .answers }
        switch answer {
        case .fullResync(_, let offset):
            forget(through: { if case .psync = $0 { true } else { false } })
            streamBase = offset
            masterState = .announced
        case .snapshotEnd: masterState = .announced
        case .partialResync:
            forget(through: { if case .psync = $0 { true } else { false } })
            streamBase = requestedOffset.map { $0 - 1 }
        default: break
        }
        body(.answer(answer, to: nextRequest()))
        if case .partialResync = answer { beginStream(at: streamBase) }
    }

    private mutating func nextRequest() -> ReplicationRequest? {
        unanswered.isEmpty ? nil : unanswered.removeFirst()
    }

    /// Drops the pending requests up to the one that this reply is known to match, if there is one.
    private mutating func forget(through isAnswered: (ReplicationRequest) -> Bool) {
        guard let index = unanswered.firstIndex(where: { $0.map(isAnswered) ?? false }) else { return }
        unanswered.removeFirst(index)
    }

    /// `$length` or `$EOF:mark`.
    private mutating func beginSnapshot(_ line: ArraySlice<UInt8>, body: (ReplicationEvent) -> Void) {
        // An RDB file after SYNC has no reply before it.
        if case .answers = masterState { unanswered.removeAll() }
        if line.starts(with: "EOF:".utf8), line.count == 44 {
            masterState = .snapshot(SnapshotReader(mark: Array(line.dropFirst(4))))
            body(.snapshotBegan(length: nil))
        } else if let length = StreamOffset.read(String(decoding: line, as: UTF8.self)) {
            masterState = .snapshot(SnapshotReader(length: length))
            body(.snapshotBegan(length: length))
            if length == 0 { endSnapshot(SnapshotReader(length: 0), body: body) }
        } else {
            masterState = .stream
        }
    }

    private mutating func readSnapshot(
        _ reader: SnapshotReader,
        bytes: UnsafeRawBufferPointer,
        index: inout Int,
        body: (ReplicationEvent) -> Void
    ) {
        var reader = reader
        // Release the state's copy of the reader to avoid copy-on-write of its arrays.
        masterState = .answers
        let isEnd = reader.consume(bytes, from: &index)
        if let head = reader.popHead(isEnd: isEnd), RDBHeader(head) != nil {
            body(.snapshotFormat(String(decoding: head[..<9], as: UTF8.self)))
        }
        if isEnd { endSnapshot(reader, body: body) } else { masterState = .snapshot(reader) }
    }

    private mutating func endSnapshot(_ reader: SnapshotReader, body: (ReplicationEvent) -> Void) {
        body(.snapshotEnded(length: reader.length))
        beginStream(at: streamBase)
    }

    private mutating func beginStream(at base: Int?) {
        streamBase = base
        streamedBytes = 0
        masterState = .stream
    }
}

// MARK: - What the replica sends

extension ReplicationDecoder {
    /// Decodes the replica's next bytes and calls `body` for each event.
    package mutating func feedFromReplica(_ bytes: UnsafeRawBufferPointer, body: (ReplicationEvent) -> Void) {
        guard let start = isReplicaOutOfSync ? CommandSearch.start(in: bytes, from: 0) : 0 else { return }
        var commands = replicaCommands
        let isValid = commands.feed(UnsafeRawBufferPointer(rebasing: bytes[start...])) { words in
            handle(ReplicationRequest(words), body: body)
        }
        replicaCommands = commands
        isReplicaOutOfSync = !isValid
    }

    private mutating func handle(_ request: ReplicationRequest, body: (ReplicationEvent) -> Void) {
        switch request {
        case .ack(let offset):
            acknowledged = max(acknowledged ?? 0, offset)
            if let streamOffset, offset > streamOffset { handleReplicaAhead() }
            body(.acknowledged(lag: lag))
            return
        case .syncSlots: isSlotMigration = true
        case .other where isSlotMigration:
            // The slots' content, which the sender of SYNCSLOTS may stream itself.
            return
        default: break
        }
        body(.request(request))
        note(request)
    }

    /// A replica that is ahead of the stream received data that the capture missed, including the end of an RDB file.
    private mutating func handleReplicaAhead() {
        streamBase = nil
        if snapshotBytes != nil { masterState = .stream }
    }

    private mutating func note(_ request: ReplicationRequest) {
        if case .psync(_, let offset) = request { requestedOffset = offset }
        guard request.expectsReply else { return }
        if unanswered.count == Self.longestQueue { unanswered.removeFirst() }
        unanswered.append(request)
    }
}
