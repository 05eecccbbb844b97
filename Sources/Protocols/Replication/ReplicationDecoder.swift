/// Follows one replication connection (or one of a slot migration) from both directions.
///
///     var decoder = ReplicationDecoder()
///     decoder.feedFromReplica(bytes) { event in … }
///     decoder.feedFromMaster(bytes) { event in … }
///
/// Hand it a connection from the first command for which ``ReplicationRequest/isSign(_:_:)`` holds, that command
/// included. Values are skipped, not stored: its memory is a few hundred bytes, whatever is replicated.
///
/// Source: `syncWithMaster` and `syncCommand` in `replication.c`. Offsets count bytes of the replication stream.
/// Nothing throws.
package struct ReplicationDecoder: Sendable {
    enum MasterState: Sendable {
        /// Lines that answer requests, and bare line ends.
        case answers
        /// A snapshot is announced; bare line ends until its length or mark comes.
        case announced
        case snapshot(SnapshotReader)
        case stream
        /// In the stream, searching for the start of a command.
        case searching
    }

    var masterState: MasterState
    var replicaScanner = CommandScanner(keeps: 16, allowsInline: true)
    var masterScanner = CommandScanner(keeps: 5, allowsInline: false)
    var isReplicaOutOfSync = false
    /// The line that is being read from the master; truncated if too long.
    var line: [UInt8] = []
    var lineLength = 0
    /// Requests without an answer yet.
    var unanswered: [ReplicationRequest?]
    var isWaiting: [Side: Bool] = [:]
    /// The last requested resume offset.
    var requestedOffset: Int?
    /// The highest of (acknowledged - streamed), where the true start is not known.
    var minBase: Int?

    /// Whether slots move here, so that commands may come from both sides.
    package internal(set) var isSlotMigration = false
    /// Offset of the byte before the first of the stream, nil while unknown.
    ///
    /// With Redis' second channel it is learnt on the other connection, and may be set from there.
    package var streamBase: Int?
    /// Bytes of the stream so far, holes of known length included.
    package internal(set) var streamedBytes = 0
    /// Commands of the stream so far, as far as they could be told apart.
    package internal(set) var streamedCommands = 0
    /// What the replica acknowledged last.
    package internal(set) var acknowledged: Int?
    /// The replica's own client port, from `listening-port`.
    package internal(set) var replicaPort: Int?
    /// The address that the replica announces, from `ip-address`.
    package internal(set) var replicaAddress: String?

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
        decoder.masterState = .searching
        decoder.isReplicaOutOfSync = true
        return decoder
    }

    static let longestQueue = 64

    /// How far the stream was seen, as an offset; nil while its start is not known.
    package var streamOffset: Int? { streamBase.map { $0 + streamedBytes } }

    /// Bytes so far of the snapshot that is announced or under way; nil if none is.
    package var snapshotBytes: Int? {
        switch masterState {
        case .announced: 0
        case .snapshot(let reader): reader.length
        case .answers, .stream, .searching: nil
        }
    }

    /// How far the replica is behind, nil before it acknowledged anything.
    package var lag: ReplicationLag? {
        guard let acknowledged else { return nil }
        if let streamOffset { return ReplicationLag(bytes: max(0, streamOffset - acknowledged), isExact: true) }
        return minBase.map { ReplicationLag(bytes: max(0, $0 + streamedBytes - acknowledged), isExact: false) }
    }

    /// Skips bytes that are missing from the capture; `count` is nil if their number is unknown.
    package mutating func hole(from side: Side, count: Int?) {
        guard side == .master else {
            replicaScanner.reset()
            isReplicaOutOfSync = true
            return
        }
        line = []
        lineLength = 0
        switch masterState {
        case .answers, .announced: unanswered = []
        case .snapshot(var reader):
            guard let count else {
                masterState = .searching
                streamBase = nil
                return
            }
            guard let after = reader.skipHole(count) else {
                masterState = .snapshot(reader)
                return
            }
            streamedBytes = after
            masterState = .searching
        case .stream, .searching:
            masterScanner.reset()
            masterState = .searching
            if let count { streamedBytes += count } else { streamBase = nil }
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
            case .stream: readStream(bytes, index: &index, body: body)
            case .searching:
                let start = CommandSearch.start(in: bytes, from: index)
                streamedBytes += (start ?? bytes.count) - index
                index = start ?? bytes.count
                if start != nil { masterState = .stream }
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
            noteKeepAlive(.master, body: body)
            return
        }
        if lineLength == 0, bytes[index] == UInt8(ascii: "*") {
            // Commands with no preamble: the first channel of Redis, or a slot migration.
            beginStream(at: isSlotMigration ? nil : streamBase, body: body)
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
        isWaiting[.master] = false
        handleAnswer(whole, body: body)
    }

    private static var longestLine: Int { 256 }

    /// A line from the master is complete.
    private mutating func handleAnswer(_ line: [UInt8], body: (ReplicationEvent) -> Void) {
        if line.first == UInt8(ascii: "$"), !line.starts(with: "$ENDOFF:".utf8) {
            beginSnapshot(line.dropFirst(), body: body)
            return
        }
        let answer = ReplicationAnswer(line: line)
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
        if case .partialResync = answer { beginStream(at: streamBase, body: body) }
    }

    private mutating func nextRequest() -> ReplicationRequest? {
        unanswered.isEmpty ? nil : unanswered.removeFirst()
    }

    /// Drops requests before the one that was certainly answered now, if it is there.
    private mutating func forget(through isAnswered: (ReplicationRequest) -> Bool) {
        guard let index = unanswered.firstIndex(where: { $0.map(isAnswered) ?? false }) else { return }
        unanswered.removeFirst(index)
    }

    /// `$length` or `$EOF:mark`.
    private mutating func beginSnapshot(_ line: ArraySlice<UInt8>, body: (ReplicationEvent) -> Void) {
        // A snapshot after SYNC has no answer before it.
        if case .answers = masterState { unanswered.removeAll() }
        if line.starts(with: "EOF:".utf8), line.count == 44 {
            masterState = .snapshot(SnapshotReader(mark: Array(line.dropFirst(4))))
            body(.snapshotBegan(length: nil))
        } else if let length = StreamOffset.read(String(decoding: line, as: UTF8.self)) {
            masterState = .snapshot(SnapshotReader(length: length))
            body(.snapshotBegan(length: length))
            if length == 0 { endSnapshot(SnapshotReader(length: 0), body: body) }
        } else {
            masterState = .searching
            body(.lost(.master))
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
        if let head = reader.popHead(isEnd: isEnd).flatMap({ SnapshotHead($0) }) { body(.snapshotHead(head)) }
        if isEnd { endSnapshot(reader, body: body) } else { masterState = .snapshot(reader) }
    }

    private mutating func endSnapshot(_ reader: SnapshotReader, body: (ReplicationEvent) -> Void) {
        body(.snapshotEnded(length: reader.length))
        beginStream(at: streamBase, body: body)
    }

    private mutating func beginStream(at base: Int?, body: (ReplicationEvent) -> Void) {
        streamBase = base
        streamedBytes = 0
        masterScanner.reset()
        masterState = .stream
        body(.streamBegan(offset: base))
    }

    private mutating func readStream(
        _ bytes: UnsafeRawBufferPointer,
        index: inout Int,
        body: (ReplicationEvent) -> Void
    ) {
        let start = index
        let step = masterScanner.consume(bytes, from: &index)
        streamedBytes += index - start
        switch step {
        case .more: break
        case .keepAlive: noteKeepAlive(.master, body: body)
        case .command:
            streamedCommands += 1
            reportStreamCommand(body)
        case .broken:
            masterScanner.reset()
            masterState = .searching
            body(.lost(.master))
        }
    }

    /// Reports the few non-write commands in the stream.
    private mutating func reportStreamCommand(_ body: (ReplicationEvent) -> Void) {
        guard let first = masterScanner.word(0).first else { return }
        switch first | 0x20 {
        case UInt8(ascii: "p") where masterScanner.isArgument(0, name: "PING"):
            body(.stream(.ping, offset: streamOffset))
        case UInt8(ascii: "s") where masterScanner.isArgument(0, name: "SELECT"):
            if let database = Int(masterScanner.text(1)) { body(.stream(.select(database), offset: streamOffset)) }
        case UInt8(ascii: "r")
        where masterScanner.isArgument(0, name: "REPLCONF") && masterScanner.isArgument(1, name: "GETACK"):
            body(.stream(.getAck, offset: streamOffset))
        case UInt8(ascii: "c")
        where masterScanner.isArgument(0, name: "CLUSTER") && masterScanner.isArgument(1, name: "SYNCSLOTS"):
            body(.slotMigration(.master, (2..<max(2, masterScanner.argumentCount)).map { masterScanner.text($0) }))
        default: break
        }
    }
}

// MARK: - What the replica sends

extension ReplicationDecoder {
    /// Decodes the replica's next bytes and calls `body` for each event.
    package mutating func feedFromReplica(_ bytes: UnsafeRawBufferPointer, body: (ReplicationEvent) -> Void) {
        var index = 0
        if isReplicaOutOfSync {
            guard let start = CommandSearch.start(in: bytes, from: 0) else { return }
            isReplicaOutOfSync = false
            index = start
        }
        while index < bytes.count {
            switch replicaScanner.consume(bytes, from: &index) {
            case .more: return
            case .keepAlive: noteKeepAlive(.replica, body: body)
            case .command: handleRequest(body)
            case .broken:
                replicaScanner.reset()
                isReplicaOutOfSync = true
                body(.lost(.replica))
                return
            }
        }
    }

    /// A command from the replica is complete.
    private mutating func handleRequest(_ body: (ReplicationEvent) -> Void) {
        isWaiting[.replica] = false
        let request = ReplicationRequest(replicaScanner)
        switch request {
        case .ack(let offset, let fsynced):
            acknowledged = max(acknowledged ?? 0, offset)
            if let streamOffset, offset > streamOffset { handleReplicaAhead() }
            minBase = max(minBase ?? .min, offset - streamedBytes)
            body(.acknowledged(offset: offset, fsynced: fsynced, lag: lag))
            return
        case .syncSlots(let arguments):
            if isSlotMigration { body(.slotMigration(.replica, arguments)) } else { body(.request(request)) }
            isSlotMigration = true
        case .other where isSlotMigration:
            // The slots' content, which the sender of SYNCSLOTS may stream itself.
            streamedCommands += 1
            return
        default: body(.request(request))
        }
        note(request)
    }

    /// A replica that is ahead of the stream received data that the capture missed, including the end of a snapshot.
    private mutating func handleReplicaAhead() {
        streamBase = nil
        if snapshotBytes != nil { masterState = .searching }
    }

    private mutating func note(_ request: ReplicationRequest) {
        if case .psync(_, let offset, _) = request { requestedOffset = offset }
        if case .replconf(let options) = request {
            for option in options {
                if option.name == "listening-port" { replicaPort = Int(option.value) }
                if option.name == "ip-address" { replicaAddress = option.value }
            }
        }
        guard request.expectsReply else { return }
        if unanswered.count == Self.longestQueue { unanswered.removeFirst() }
        unanswered.append(request)
    }

    /// A bare newline: only the first of a run is reported.
    mutating func noteKeepAlive(_ side: Side, body: (ReplicationEvent) -> Void) {
        if isWaiting[side] != true { body(.waiting(side)) }
        isWaiting[side] = true
    }
}
