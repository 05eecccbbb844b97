import Replication

/// One TCP connection: its state, and the session that decodes its payload.
///
/// Stored in raw memory with its two directions, to avoid reference counting for millions of packets.
struct Flow {
    enum Kind: UInt8 {
        /// Not identified yet.
        case unknown
        case resp, bus, replication, tls
        /// Another protocol: not decoded further.
        case other
    }

    enum Handshake: UInt8 {
        /// The capture starts in the middle of the connection.
        case missed
        case requested, answered, refused
    }

    /// One endpoint, as seen in the packet captured closest to it, before any NAT.
    struct Sender {
        var end: NodeKey
        /// 0 until it has sent a packet.
        var hopLimit: UInt8 = 0
        var network: UInt32 = 0
    }

    let key: FlowKey
    /// The cached `key.tag`.
    let tag: UInt32
    /// What Wireshark calls tcp.stream, if the capture is one file.
    let stream: UInt32
    let file: Int
    let firstTime: UInt64
    let firstFrame: Int
    var lastTime: UInt64
    var lastFrame: Int
    var packets = 0

    private(set) var handshake = Handshake.missed
    private var requestedTime: UInt64 = 0
    /// SYN to SYN-ACK in nanoseconds; 0 for not seen.
    private(set) var handshakeTime: UInt64 = 0
    /// Which direction sent the reset, or the first FIN; 2 for none.
    private(set) var closingDirection: UInt8 = 2
    /// Whether a RST came before any FIN.
    private(set) var beganClosingWithReset = false
    /// The time of the first FIN or RST.
    private(set) var closeTime: UInt64 = 0
    /// Which direction sent the reset, until it is known to be forged; 2 for none.
    fileprivate var resetDirection: UInt8 = 2
    /// The TTL of the reset; nil without one.
    private(set) var resetHopLimit: UInt8?
    var isClosed = false
    var held = HeldSegments()

    fileprivate(set) var kind = Kind.unknown
    /// Which of the directions is the client's: 0 or 1, or 2 while unknown.
    fileprivate(set) var clientDirection: UInt8 = 2
    /// The direction that sent requests, while the roles of a mid-stream connection are unknown; 2 for none.
    fileprivate var requestDirection: UInt8 = 2
    var client = ClientSession()
    fileprivate(set) var replication: ReplicationSession?
    fileprivate(set) var bus: BusSession?
    fileprivate(set) var tls = TLSSession()
    fileprivate(set) var tlsExchanges = TLSExchanges()

    private var senders: (Sender, Sender)
    /// The PROXY header that it began with, and who sent that.
    private(set) var proxy: (version: UInt8, length: Int, sender: IPAddress)?

    init(key: FlowKey, ends: (NodeKey, NodeKey), stream: UInt32, time: UInt64, frame: Int, file: Int) {
        self.key = key
        tag = key.tag
        senders = (Sender(end: ends.0), Sender(end: ends.1))
        self.stream = stream
        self.file = file
        firstTime = time
        firstFrame = frame
        lastTime = time
        lastFrame = frame
    }

    var wasReset: Bool { resetHopLimit != nil }

    /// The client's direction; without other evidence, the end with the higher port is the client.
    var probableClientDirection: Int {
        clientDirection < 2 ? Int(clientDirection) : address(1).port > address(0).port ? 1 : 0
    }

    func sender(_ direction: Int) -> Sender { direction == 0 ? senders.0 : senders.1 }

    func address(_ direction: Int) -> NodeKey { sender(direction).end }

    mutating func setSender(_ direction: Int, to sender: Sender) {
        if direction == 0 { senders.0 = sender } else { senders.1 = sender }
    }

    /// Replaces the client address with the one in the PROXY header.
    fileprivate mutating func consume(_ header: ProxyHeader, direction: Int) {
        let balancer = sender(direction)
        proxy = (header.version, header.length, balancer.end.address)
        clientDirection = UInt8(direction)
        client.noteHandshake()
        setSender(direction, to: Sender(end: header.client ?? balancer.end, hopLimit: .max, network: balancer.network))
    }

    /// Its first packet.
    var start: Moment { Moment(time: firstTime, frame: firstFrame, stream: stream, file: Int32(file)) }

    /// SYN, or SYN and ACK, seen for the first time.
    mutating func noteHandshake(_ direction: Int, at time: UInt64, isAnswer: Bool) {
        if isAnswer {
            if clientDirection == 2 { clientDirection = UInt8(direction ^ 1) }
            if handshake == .requested, time >= requestedTime { handshakeTime = time - requestedTime }
            handshake = .answered
        } else {
            clientDirection = UInt8(direction)
            handshake = .requested
            requestedTime = time
        }
        client.noteHandshake()
    }

    /// FIN or RST; the first one counts.
    fileprivate mutating func noteEnd(by segment: Segment, direction: Int, at time: UInt64) {
        if segment.flags & Segment.rst != 0 {
            resetHopLimit = segment.hopLimit
            resetDirection = UInt8(direction)
            if handshake == .requested, clientDirection != UInt8(direction) { handshake = .refused }
        }
        guard closingDirection == 2 else { return }
        closingDirection = UInt8(direction)
        beganClosingWithReset = wasReset
        closeTime = time
    }

    /// A connection still unidentified after this many bytes and nanoseconds counts as another protocol.
    fileprivate static let unknownLimit = 1 << 20
    fileprivate static let unknownTime: UInt64 = 3_000_000_000
}

/// Protocol detection, by payload alone: ports prove nothing.
extension UnsafeMutablePointer<Flow> {
    @inline(__always)
    func moment(_ time: UInt64, frame: Int, direction: Int, acknowledged: UInt32) -> Moment {
        Moment(
            time: time,
            frame: frame,
            stream: pointee.stream,
            file: Int32(truncatingIfNeeded: pointee.file),
            end: directions[direction].next,
            acknowledged: acknowledged
        )
    }

    /// Whether the segment is the SYN of another connection between the same ends.
    @inline(__always)
    func isReopened(by segment: Segment, direction: Int) -> Bool {
        segment.isOpening && directions[direction].isKnown && directions[direction].first != segment.sequence
    }

    /// Hands bytes, in order, to the session.
    @inline(__always)
    func receive(
        _ direction: Int,
        bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        switch pointee.kind {
        case .resp:
            let turn: ReplicationStart?
            if direction == Int(pointee.clientDirection) {
                if !pointee.client.sync.isInSync || pointee.client.mayHaveHiddenRequests {
                    pointee.client.resync(
                        bytes,
                        count: count,
                        at: moment,
                        isAtRest: isAtRest(direction, count: count, at: moment),
                        records: &records
                    )
                }
                turn = pointee.client.consumeRequests(bytes, count: count, at: moment, records: &records)
            } else {
                turn = pointee.client.consumeReplies(bytes, count: count, at: moment, records: &records)
            }
            if let turn { becomeReplication(turn, direction: direction, at: moment, records: &records) }
        case .bus: pointee.bus?.receive(direction, bytes: bytes, count: count, at: moment, into: &records.bus)
        case .replication:
            let isReplica = direction == Int(pointee.clientDirection)
            pointee.replication?.receive(
                fromReplica: isReplica,
                bytes: bytes,
                count: count,
                at: moment,
                into: &records.replication
            )
        case .unknown: recognize(direction, bytes: bytes, count: count, at: moment, records: &records)
        case .tls:
            pointee.tls.receive(direction, bytes: bytes, count: count)
            let isClient = direction == pointee.probableClientDirection
            pointee.tlsExchanges.receive(bytes, count: count, fromClient: isClient, at: moment, into: &records.timing)
        case .other: break
        }
    }

    /// Tells the session that bytes of one direction are missing from the capture.
    func skipHole(_ direction: Int, count: Int, isTruncated: Bool, into records: inout TrafficRecords) {
        let half = directions[direction]
        var moment = moment(
            half.lastTime,
            frame: pointee.lastFrame,
            direction: direction,
            acknowledged: half.acknowledged
        )
        moment.isTruncated = isTruncated
        let isClient = direction == Int(pointee.clientDirection)
        switch pointee.kind {
        case .bus: pointee.bus?.skipHole(direction, count: count, at: moment, into: &records.bus)
        case .replication: pointee.replication?.skipHole(fromReplica: isClient, count: count)
        case .resp: pointee.client.skipHole(fromClient: isClient, count: count, at: moment, into: &records)
        case .unknown, .tls, .other: pointee.client.desync(&records)
        }
    }

    /// Whether packets of both ends were captured.
    var isTwoSided: Bool {
        (0..<2).allSatisfy { directions[$0].isSeen || pointee.closingDirection == UInt8($0) }
    }

    /// Why the requests that are waiting now will get no reply.
    private var noReplyReason: NoReplyReason {
        guard isTwoSided else { return .unmatched }
        guard pointee.closingDirection < 2 else { return .captureEnded }
        if Int(pointee.closingDirection) == pointee.probableClientDirection {
            return pointee.beganClosingWithReset ? .resetByClient : .closedByClient
        }
        return pointee.beganClosingWithReset ? .resetByServer : .closedByServer
    }

    /// Processes a FIN or RST, before any data in the same segment.
    func end(by segment: Segment, direction: Int, at time: UInt64, into records: inout TrafficRecords) {
        let isFirst = pointee.closingDirection == 2
        pointee.noteEnd(by: segment, direction: direction, at: time)
        // The server may still reply after the client's FIN, but a client that has timed out does not read that reply.
        let hasSeenAllReplies = segment.acknowledged == directions[direction ^ 1].next
        guard isFirst, noReplyReason == .closedByClient, hasSeenAllReplies else { return }
        let close = moment(time, frame: pointee.lastFrame, direction: direction, acknowledged: 0)
        pointee.client.noteClientClose(at: close, into: &records)
        pointee.tlsExchanges.noteClientClose(at: close, into: &records.timing)
    }

    /// Called when the connection or the capture ends; its sessions free their memory.
    ///
    /// - Parameter end: when that was.
    func close(endedOpen: Bool, at end: UInt64, into records: inout TrafficRecords) {
        assumeClientByPort(&records)
        pointee.isClosed = true
        if pointee.kind == .resp {
            let wasReset = pointee.wasReset
            records.clients.close(pointee.client, wasReset: wasReset, endedOpen: endedOpen, start: pointee.start)
            if directions[0].isSeen, directions[1].isSeen {
                records.clients.noteUnanswered(
                    pointee.client,
                    at: moment(end, frame: pointee.lastFrame, direction: 0, acknowledged: 0)
                )
                if !endedOpen, pointee.closingDirection == pointee.clientDirection {
                    note(AccessPatternDetector.closing(pointee.client, at: pointee.closeTime), into: &records)
                }
            }
        }
        noteEnd(&records.outages)
        let waitEnd = moment(
            pointee.closingDirection < 2 ? pointee.closeTime : end,
            frame: pointee.lastFrame,
            direction: 0,
            acknowledged: 0
        )
        pointee.client.end(noReplyReason, at: waitEnd, into: &records)
        pointee.tlsExchanges.end(noReplyReason, at: waitEnd, into: &records.timing)
        let lastRefused = pointee.client.lastRefused.map { records.clients.name($0) }
        records.flows.add(self, during: records.start...Swift.max(records.start, end), lastRefused: lastRefused)
        pointee.bus?.close(&records.bus)
        pointee.replication?.close(
            at: pointee.lastTime,
            end: end,
            byMaster: endedOpen ? nil : pointee.closingDirection == pointee.clientDirection ^ 1,
            into: &records.replication
        )
        pointee.bus = nil
        pointee.replication = nil
        pointee.client.free()
    }

    /// Detects a forged RST from a later packet: a kernel sends nothing more on a connection that it has reset.
    @inline(never)
    func receiveAfterEnd(_ direction: Int, into records: inout TrafficRecords) {
        guard pointee.resetDirection == UInt8(direction) else { return }
        pointee.resetDirection = 2
        note(.forgedReset, into: &records)
    }

    private func note(_ accessPattern: AccessPattern?, into records: inout TrafficRecords) {
        let last = moment(pointee.lastTime, frame: pointee.lastFrame, direction: 0, acknowledged: 0)
        records.clients.note(accessPattern, conversation: pointee.client.conversation, at: last)
    }

    /// Records whether the server refused or closed the connection.
    private func noteEnd(_ outages: inout OutageRecords) {
        let client = UInt8(pointee.probableClientDirection)
        let server = pointee.address(Int(client ^ 1))
        // The kernel keeps sending buffered data after the process has exited.
        if pointee.client.replies > 0, directions[Int(client)].zeroWindows == 0 {
            outages.noteWorkingConnection(server, from: pointee.firstTime, to: directions[Int(client ^ 1)].lastTime)
        }
        guard pointee.closingDirection == client ^ 1 else { return }
        if pointee.handshake == .refused {
            outages.noteRefusal(server, attempt: pointee.start, at: pointee.closeTime)
        } else if !pointee.client.marks.contains(.quit), !pointee.client.isOwn {
            outages.noteServerClose(server, at: pointee.closeTime, requests: pointee.client.waitingCount)
        }
    }

    /// Whether each side has received all that the other one sent, before these bytes.
    private func isAtRest(_ direction: Int, count: Int, at moment: Moment) -> Bool {
        let other = directions + (direction ^ 1)
        return other.pointee.isSeen && other.pointee.acknowledged == moment.end &- UInt32(truncatingIfNeeded: count)
            && moment.acknowledged == other.pointee.next
    }

    /// Identifies the protocol from the first captured bytes.
    @inline(never)
    private func recognize(
        _ direction: Int,
        bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) {
        let isClient = pointee.clientDirection == UInt8(direction)
        let typed = pointee.client.text.count
        if isClient, typed > 0 {
            guard typed + count <= PartialValue.maxBufferedBytes else { return become(.other) }
            let (all, length) = pointee.client.drainText(with: bytes, count: count, reader: &records.clients.reader)
            guard StreamStart.isRequest(all, count: length) else {
                return pointee.client.keep(text: all, count: length, at: moment)
            }
            becomeClient(direction, records: &records)
            return receive(direction, bytes: all, count: length, at: moment, into: &records)
        }
        if StreamStart.isOwn(bytes, count: count) { pointee.client.isOwn = true }
        if directions[direction].bytes == count, pointee.proxy == nil, let header = ProxyHeader(bytes, count: count) {
            pointee.consume(header, direction: direction)
            guard count > header.length else { return }
            return recognize(
                direction,
                bytes: bytes + header.length,
                count: count - header.length,
                at: moment,
                records: &records
            )
        } else if StreamStart.isBus(bytes, count: count) {
            pointee.kind = .bus
            pointee.bus = BusSession(pointee.address(0), pointee.address(1))
        } else if StreamStart.isTLS(bytes, count: count) {
            become(.tls)
            if pointee.clientDirection == 2, TLSSession.isClientHello(bytes, count: count) {
                pointee.clientDirection = UInt8(direction)
            }
            let server = pointee.address(pointee.probableClientDirection ^ 1)
            pointee.tlsExchanges.begin(server: server, in: &records.timing)
        } else if StreamStart.isRequest(bytes, count: count), isClient {
            becomeClient(direction, records: &records)
        } else if pointee.clientDirection == 2,
            pointee.requestDirection < 2
                || StreamStart.isRequest(bytes, count: count)
                    && isCommand(bytes, count: count, clients: &records.clients)
        {
            return identifyRoles(direction, bytes: bytes, count: count, at: moment, records: &records)
        } else if StreamStart.isResync(bytes, count: count) {
            // The capture starts in the middle of a replica's handshake.
            setClient(direction ^ 1, records: &records)
            let turn = ReplicationStart(kind: .answered, bytes: bytes, count: count)
            return becomeReplication(turn, direction: direction, at: moment, records: &records)
        } else if pointee.clientDirection == 2, isFromServer(direction, bytes: bytes, count: count) {
            becomeClient(direction ^ 1, records: &records)
        } else if isClient {
            if isInlinePipeline(bytes, count: count, clients: &records.clients) {
                becomeClient(direction, records: &records)
                return receive(direction, bytes: bytes, count: count, at: moment, into: &records)
            }
            // It is accepted only once the server responds in RESP.
            guard count <= PartialValue.maxBufferedBytes, StreamStart.isText(bytes, count: count) else {
                return become(.other)
            }
            return pointee.client.keep(text: bytes, count: count, at: moment)
        } else if pointee.clientDirection < 2 {
            return recognizeServerBytes(direction, bytes: bytes, count: count, at: moment, records: &records)
        } else {
            let isLong = directions[0].bytes + directions[1].bytes > Flow.unknownLimit
            if isLong, moment.time &- pointee.firstTime > Flow.unknownTime { become(.other) }
            return
        }
        receive(direction, bytes: bytes, count: count, at: moment, into: &records)
    }

    /// Determines the roles on a connection that was opened before the capture began.
    ///
    /// A master sends its replicas the same commands that clients send to it. The response shows who sent them: only a
    /// replica acknowledges. So they are buffered, and counted once a reply proves that they are a client's.
    private func identifyRoles(
        _ direction: Int,
        bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) {
        if let isReplica = records.clients.reader.isFromReplica(bytes, size: count) {
            let turn = ReplicationStart(kind: .midStream(isReplica: isReplica), bytes: bytes, count: count)
            return becomeReplication(turn, direction: direction, at: moment, records: &records)
        }
        if pointee.requestDirection == 2 { pointee.requestDirection = UInt8(direction) }
        guard direction == Int(pointee.requestDirection) else {
            guard StreamStart.isReply(bytes, count: count) else { return }
            assumeClient(unread: 0, at: moment, records: &records)
            return receive(direction, bytes: bytes, count: count, at: moment, into: &records)
        }
        let kept = pointee.client.text.count
        guard kept > 0 || StreamStart.isRequest(bytes, count: count) else { return }
        guard kept + count > PartialValue.maxBufferedBytes else {
            let (all, length) = pointee.client.drainText(with: bytes, count: count, reader: &records.clients.reader)
            return pointee.client.keep(text: all, count: length, at: moment)
        }
        // Too much to buffer: go by the ports.
        guard isHigherPort(direction) else { return pointee.client.dropValues() }
        assumeClient(unread: count, at: moment, records: &records)
        receive(direction, bytes: bytes, count: count, at: moment, into: &records)
    }

    /// Treats the sender of the requests as a client and parses its earlier data, except the newest bytes.
    private func assumeClient(unread: Int, at moment: Moment, records: inout TrafficRecords) {
        let clientSide = Int(pointee.requestDirection)
        var earlier = pointee.client.textMoment(moment)
        earlier.end = directions[clientSide].next &- UInt32(truncatingIfNeeded: unread)
        earlier.acknowledged = directions[clientSide].acknowledged
        let (text, length) = pointee.client.drainText(
            with: UnsafeRawPointer(self),
            count: 0,
            reader: &records.clients.reader
        )
        becomeClient(clientSide, records: &records)
        // After an idle period, nothing older is in flight.
        let wasIdle = earlier.time &- records.start >= SyncState.minIdleTime
        if wasIdle, length > 0, directions[clientSide ^ 1].isSeen { pointee.client.markInSync() }
        if length > 0 { receive(clientSide, bytes: text, count: length, at: earlier, into: &records) }
    }

    /// The connection ended with no reply: the higher port is the client.
    private func assumeClientByPort(_ records: inout TrafficRecords) {
        let clientSide = Int(pointee.requestDirection)
        guard pointee.kind == .unknown, clientSide < 2, isHigherPort(clientSide) else { return }
        // If the server was captured but sent no data, all requests are unanswered.
        if isTwoSided, directions[clientSide ^ 1].bytes == 0 { pointee.client.markInSync() }
        assumeClient(
            unread: 0,
            at: moment(pointee.lastTime, frame: pointee.lastFrame, direction: clientSide, acknowledged: 0),
            records: &records
        )
    }

    private func isHigherPort(_ direction: Int) -> Bool {
        pointee.address(direction).port > pointee.address(direction ^ 1).port
    }

    /// Whether the bytes come from a server: replies in a one-sided capture, or messages to a subscriber.
    private func isFromServer(_ direction: Int, bytes: UnsafeRawPointer, count: Int) -> Bool {
        guard !isHigherPort(direction), StreamStart.isReply(bytes, count: count) else { return false }
        return !directions[direction ^ 1].isSeen && bytes.byte(count - 1) == 0x0A
            || ClientReply.isMessage(bytes, count: count)
    }

    /// Handles the server's first bytes on an unidentified connection; they may reply to an inline command.
    private func recognizeServerBytes(
        _ direction: Int,
        bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) {
        // A master that is saving replies to SYNC with empty lines first.
        var blank = 0
        while blank < count, bytes.byte(blank) == 0x0A { blank += 1 }
        guard blank < count else { return }
        let start = bytes + blank
        let rest = count - blank
        guard StreamStart.isReply(start, count: rest) else { return become(.other) }
        if !pointee.client.text.isEmpty {
            var earlier = pointee.client.textMoment(moment)
            earlier.end = directions[direction ^ 1].next
            earlier.acknowledged = directions[direction].first &+ 1
            becomeClient(direction ^ 1, records: &records)
            // The text is already buffered.
            receive(direction ^ 1, bytes: bytes, count: 0, at: earlier, into: &records)
        } else if pointee.client.sync.isInSync && StreamStart.isRefusal(start, count: rest)
            || isFromServer(direction, bytes: start, count: rest)
        {
            becomeClient(direction ^ 1, records: &records)
        } else {
            return become(.other)
        }
        receive(direction, bytes: start, count: rest, at: moment, into: &records)
    }

    /// Whether the first three lines each begin with a command, as in a file given to `redis-cli --pipe`.
    private func isInlinePipeline(_ bytes: UnsafeRawPointer, count: Int, clients: inout ClientRecords) -> Bool {
        let lines = UnsafeRawBufferPointer(start: bytes, count: count).split(separator: 0x0A, maxSplits: 3)
        return lines.count > 3
            && lines.prefix(3).allSatisfy { line in
                clients.isCommand(bytes + line.startIndex, count: line.prefix { $0 > 0x20 }.count)
            }
    }

    /// Whether the first string of an array is the name of a command, so that this is not a reply.
    private func isCommand(_ bytes: UnsafeRawPointer, count: Int, clients: inout ClientRecords) -> Bool {
        _ = clients.reader.request(bytes, count: count)
        return clients.command(bytes, size: count) != CommandTable.unknown
    }

    /// Marks it as a protocol that is not decoded.
    private func become(_ kind: Flow.Kind) {
        pointee.kind = kind
        pointee.client.dropValues()
    }

    private func becomeClient(_ direction: Int, records: inout TrafficRecords) {
        pointee.kind = .resp
        setClient(direction, records: &records)
    }

    /// Records which endpoint is the client, and therefore which is the server.
    private func setClient(_ direction: Int, records: inout TrafficRecords) {
        pointee.clientDirection = UInt8(direction)
        pointee.client.begin(pointee.address(direction), server: pointee.address(direction ^ 1), into: &records)
    }

    /// Requests and replies end here: what follows is a replication stream, or a slot migration.
    private func becomeReplication(
        _ turn: ReplicationStart,
        direction: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) {
        let isClient = direction == Int(pointee.clientDirection)
        if case .midStream(let isReplica) = turn.kind, isReplica != isClient || !pointee.client.hasBegun {
            setClient(isReplica ? direction : direction ^ 1, records: &records)
        }
        pointee.kind = .replication
        pointee.replication = pointee.client.switchToReplication(turn.kind, at: moment, records: &records)
        receive(direction, bytes: turn.bytes, count: turn.count, at: moment, into: &records)
    }
}
