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

    /// One end, by the packet of it that was captured nearest to it: before any NAT has changed its address.
    struct Sender {
        var end: NodeKey
        /// 0 until it has sent a packet.
        var hopLimit: UInt8 = 0
        var network: UInt32 = 0
    }

    let key: FlowKey
    /// That of its key.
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
    private(set) var wasReset = false
    /// Which direction sent the reset, or the first FIN; 2 for none.
    private(set) var closer: UInt8 = 2
    /// When that came.
    private(set) var closeTime: UInt64 = 0
    /// Which direction sent the reset, until it is known to be forged; 2 for none.
    fileprivate var resetter: UInt8 = 2
    var isClosed = false
    var held = HeldSegments()

    fileprivate(set) var kind = Kind.unknown
    /// Which of the directions is the client's: 0 or 1, or 2 while unknown.
    fileprivate(set) var clientDirection: UInt8 = 2
    /// Which of them sends requests on a connection that is older than the capture, while nobody has answered; 2 for none.
    fileprivate var asker: UInt8 = 2
    var client = ClientSession()
    fileprivate(set) var replication: ReplicationSession?
    fileprivate(set) var bus: BusSession?
    fileprivate(set) var tls = TLSSession()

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

    func sender(_ direction: Int) -> Sender { direction == 0 ? senders.0 : senders.1 }

    func address(_ direction: Int) -> NodeKey { sender(direction).end }

    mutating func setSender(_ direction: Int, _ sender: Sender) {
        if direction == 0 { senders.0 = sender } else { senders.1 = sender }
    }

    /// From now on, the client is the one that the header names.
    fileprivate mutating func take(_ header: ProxyHeader, _ direction: Int) {
        let balancer = sender(direction)
        proxy = (header.version, header.length, balancer.end.address)
        clientDirection = UInt8(direction)
        client.opens()
        setSender(direction, Sender(end: header.client ?? balancer.end, hopLimit: .max, network: balancer.network))
    }

    /// Its first packet.
    var start: Moment { Moment(time: firstTime, frame: firstFrame, stream: stream, file: Int32(file)) }

    /// SYN, or SYN and ACK, seen for the first time.
    mutating func shakeHands(_ direction: Int, _ time: UInt64, isAnswer: Bool) {
        if isAnswer {
            if clientDirection == 2 { clientDirection = UInt8(direction ^ 1) }
            if handshake == .requested, time >= requestedTime { handshakeTime = time - requestedTime }
            handshake = .answered
        } else {
            clientDirection = UInt8(direction)
            handshake = .requested
            requestedTime = time
        }
        client.opens()
    }

    /// FIN or RST; the first one counts.
    mutating func end(_ direction: Int, _ time: UInt64, isReset: Bool) {
        if isReset {
            (wasReset, resetter) = (true, UInt8(direction))
            if handshake == .requested, clientDirection != UInt8(direction) { handshake = .refused }
        }
        guard closer == 2 else { return }
        closer = UInt8(direction)
        closeTime = time
    }

    /// A connection still unidentified after this many bytes and nanoseconds counts as another protocol.
    fileprivate static let unknownLimit = 1 << 20
    fileprivate static let unknownTime: UInt64 = 3_000_000_000
}

/// Protocol detection, by payload alone: ports prove nothing.
extension UnsafeMutablePointer<Flow> {
    @inline(__always)
    func moment(_ time: UInt64, _ frame: Int, direction: Int, _ acknowledged: UInt32) -> Moment {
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
    func isReopened(by segment: Segment, _ direction: Int) -> Bool {
        segment.isOpening && directions[direction].isKnown && directions[direction].first != segment.sequence
    }

    /// Hands bytes, in order, to the session.
    @inline(__always)
    func receive(
        _ direction: Int,
        _ bytes: UnsafeRawPointer,
        _ count: Int,
        _ moment: Moment,
        _ records: inout TrafficRecords
    ) {
        switch pointee.kind {
        case .resp:
            let turn: ReplicationTurn?
            if direction == Int(pointee.clientDirection) {
                if !pointee.client.sync.isKnown {
                    pointee.client.resync(bytes, count, moment, isAtRest: isAtRest(direction, count, moment))
                }
                turn = pointee.client.requests(bytes, count, moment, &records)
            } else {
                turn = pointee.client.replies(bytes, count, moment, &records)
            }
            if let turn { becomeReplication(turn, direction, moment, &records) }
        case .bus: pointee.bus?.receive(direction, bytes, count, moment, &records.bus)
        case .replication:
            let isReplica = direction == Int(pointee.clientDirection)
            pointee.replication?.receive(fromReplica: isReplica, bytes, count, moment, &records.replication)
        case .unknown: recognize(direction, bytes, count, moment, &records)
        case .tls: pointee.tls.receive(direction, bytes, count)
        case .other: break
        }
    }

    /// Bytes of a direction that the capture lacks.
    func miss(_ direction: Int, _ count: Int, _ records: inout TrafficRecords) {
        let half = directions[direction]
        let moment = moment(half.lastTime, pointee.lastFrame, direction: direction, half.acknowledged)
        let isClient = direction == Int(pointee.clientDirection)
        switch pointee.kind {
        case .bus: pointee.bus?.miss(direction, count, moment, &records.bus)
        case .replication: pointee.replication?.miss(fromReplica: isClient, count)
        case .resp: pointee.client.miss(fromClient: isClient, count, moment, &records)
        case .unknown, .tls, .other: pointee.client.desync()
        }
    }

    /// Called when the connection or the capture ends; its sessions free their memory.
    ///
    /// - Parameter end: when that was.
    func close(endedOpen: Bool, at end: UInt64, _ records: inout TrafficRecords) {
        settleAsker(&records)
        pointee.isClosed = true
        if pointee.kind == .resp {
            let wasReset = pointee.wasReset
            records.clients.close(pointee.client, wasReset: wasReset, endedOpen: endedOpen, pointee.start)
            if directions[0].isSeen, directions[1].isSeen {
                records.clients.noteUnanswered(pointee.client, at: moment(end, pointee.lastFrame, direction: 0, 0))
                if !endedOpen, pointee.closer == pointee.clientDirection {
                    note(AccessPatternDetector.closing(pointee.client, at: pointee.closeTime), &records)
                }
            }
        }
        noteEnd(&records.outages)
        let lastRefused = pointee.client.lastRefused.map { records.clients.name($0) }
        records.flows.add(self, at: end, lastRefused: lastRefused)
        pointee.bus?.close(&records.bus)
        pointee.replication?.close(
            at: pointee.lastTime,
            end: end,
            byMaster: endedOpen ? nil : pointee.closer == pointee.clientDirection ^ 1,
            &records.replication
        )
        pointee.bus = nil
        pointee.replication = nil
        pointee.client.free()
    }

    /// Takes a packet that follows the end; a kernel that has reset a connection sends nothing more on it.
    @inline(never)
    func receiveAfterEnd(_ direction: Int, _ records: inout TrafficRecords) {
        guard pointee.resetter == UInt8(direction) else { return }
        pointee.resetter = 2
        note(.forgedReset, &records)
    }

    private func note(_ accessPattern: AccessPattern?, _ records: inout TrafficRecords) {
        let last = moment(pointee.lastTime, pointee.lastFrame, direction: 0, 0)
        records.clients.note(accessPattern, pointee.client.conversation, last)
    }

    /// Records whether the server refused or closed the connection.
    private func noteEnd(_ outages: inout OutageRecords) {
        // For a connection older than the capture, go by the ports.
        let client = pointee.clientDirection < 2 ? pointee.clientDirection : isHigherPort(0) ? 0 : 1
        let server = pointee.address(Int(client ^ 1))
        // The kernel goes on sending what a dead process left in a full buffer.
        if pointee.client.replies > 0, directions[Int(client)].zeroWindows == 0 {
            outages.dismiss(server, from: pointee.firstTime, to: directions[Int(client ^ 1)].lastTime)
        }
        guard pointee.closer == client ^ 1 else { return }
        if pointee.handshake == .refused {
            outages.refuse(server, pointee.start, at: pointee.closeTime)
        } else if !pointee.client.marks.contains(.quit) {
            outages.hangUp(server, pointee.closeTime, requests: pointee.client.unanswered)
        }
    }

    /// Whether each side has received all that the other one sent, before these bytes.
    private func isAtRest(_ direction: Int, _ count: Int, _ moment: Moment) -> Bool {
        let other = directions + (direction ^ 1)
        return other.pointee.isSeen && other.pointee.acknowledged == moment.end &- UInt32(truncatingIfNeeded: count)
            && moment.acknowledged == other.pointee.next
    }

    /// The first bytes of a connection, or of what the capture holds of it.
    @inline(never)
    private func recognize(
        _ direction: Int,
        _ bytes: UnsafeRawPointer,
        _ count: Int,
        _ moment: Moment,
        _ records: inout TrafficRecords
    ) {
        let isClient = pointee.clientDirection == UInt8(direction)
        let typed = pointee.client.text.count
        if isClient, typed > 0 {
            guard typed + count <= PartialValue.longestKept else { return become(.other) }
            let (all, length) = pointee.client.takeText(with: bytes, count, &records.clients.reader)
            guard StreamStart.isRequest(all, length) else { return pointee.client.keep(text: all, length, moment) }
            becomeClient(direction, &records.clients)
            return receive(direction, all, length, moment, &records)
        }
        if StreamStart.isScan(bytes, count) { pointee.client.isScan = true }
        if directions[direction].bytes == count, pointee.proxy == nil, let header = ProxyHeader(bytes, count) {
            pointee.take(header, direction)
            guard count > header.length else { return }
            return recognize(direction, bytes + header.length, count - header.length, moment, &records)
        } else if StreamStart.isBus(bytes, count) {
            pointee.kind = .bus
            pointee.bus = BusSession(pointee.address(0), pointee.address(1))
        } else if StreamStart.isTLS(bytes, count) {
            become(.tls)
        } else if StreamStart.isRequest(bytes, count), isClient {
            becomeClient(direction, &records.clients)
        } else if pointee.clientDirection == 2,
            pointee.asker < 2 || StreamStart.isRequest(bytes, count) && isCommand(bytes, count, &records.clients)
        {
            return weigh(direction, bytes, count, moment, &records)
        } else if StreamStart.isResync(bytes, count) {
            // The capture starts in the middle of a replica's handshake.
            setClient(direction ^ 1, &records.clients)
            let turn = ReplicationTurn(kind: .answered, bytes: bytes, count: count)
            return becomeReplication(turn, direction, moment, &records)
        } else if pointee.clientDirection == 2, isServersWord(direction, bytes, count) {
            becomeClient(direction ^ 1, &records.clients)
        } else if isClient {
            if isInlinePipeline(bytes, count, &records.clients) {
                becomeClient(direction, &records.clients)
                return receive(direction, bytes, count, moment, &records)
            }
            // It is accepted only once the server answers in RESP.
            guard count <= PartialValue.longestKept, StreamStart.isText(bytes, count) else { return become(.other) }
            return pointee.client.keep(text: bytes, count, moment)
        } else if pointee.clientDirection < 2 {
            return serverSpeaks(direction, bytes, count, moment, &records)
        } else {
            let isLong = directions[0].bytes + directions[1].bytes > Flow.unknownLimit
            if isLong, moment.time &- pointee.firstTime > Flow.unknownTime { become(.other) }
            return
        }
        receive(direction, bytes, count, moment, &records)
    }

    /// Bytes of a connection that is older than the capture.
    ///
    /// A master sends its replicas the same commands that clients send to it. The response shows who sent them: only a
    /// replica acknowledges. So they are buffered, and counted once a reply proves that they are a client's.
    private func weigh(
        _ direction: Int,
        _ bytes: UnsafeRawPointer,
        _ count: Int,
        _ moment: Moment,
        _ records: inout TrafficRecords
    ) {
        if StreamStart.isRequest(bytes, count), records.clients.reader.request(bytes, count) > 0,
            let isReplica = records.clients.reader.replicationSide(bytes, count)
        {
            let turn = ReplicationTurn(kind: .midStream(isReplica: isReplica), bytes: bytes, count: count)
            return becomeReplication(turn, direction, moment, &records)
        }
        if pointee.asker == 2 { pointee.asker = UInt8(direction) }
        guard direction == Int(pointee.asker) else {
            guard StreamStart.isReply(bytes, count) else { return }
            believeAsker(unread: 0, moment, &records)
            return receive(direction, bytes, count, moment, &records)
        }
        let kept = pointee.client.text.count
        guard kept > 0 || StreamStart.isRequest(bytes, count) else { return }
        guard kept + count > PartialValue.longestKept else {
            let (all, length) = pointee.client.takeText(with: bytes, count, &records.clients.reader)
            return pointee.client.keep(text: all, length, moment)
        }
        // Too much to buffer: go by the ports.
        guard isHigherPort(direction) else { return pointee.client.dropValues() }
        believeAsker(unread: count, moment, &records)
        receive(direction, bytes, count, moment, &records)
    }

    /// Treats the sender of the requests as a client and parses its earlier data, except the newest bytes.
    private func believeAsker(unread: Int, _ moment: Moment, _ records: inout TrafficRecords) {
        let asker = Int(pointee.asker)
        var earlier = pointee.client.textMoment(moment)
        earlier.end = directions[asker].next &- UInt32(truncatingIfNeeded: unread)
        earlier.acknowledged = directions[asker].acknowledged
        let (text, length) = pointee.client.takeText(with: UnsafeRawPointer(self), 0, &records.clients.reader)
        becomeClient(asker, &records.clients)
        // After an idle period, nothing older is in flight.
        let hasRested = earlier.time &- records.start >= SyncState.rest
        if hasRested, directions[asker ^ 1].isSeen { pointee.client.startsInSync() }
        if length > 0 { receive(asker, text, length, earlier, &records) }
    }

    /// The connection ended with no reply: the higher port is the client.
    private func settleAsker(_ records: inout TrafficRecords) {
        let asker = Int(pointee.asker)
        guard pointee.kind == .unknown, asker < 2, isHigherPort(asker) else { return }
        // If the server was captured but sent no data, all requests are unanswered.
        if directions[asker ^ 1].isSeen, directions[asker ^ 1].bytes == 0 { pointee.client.startsInSync() }
        believeAsker(unread: 0, moment(pointee.lastTime, pointee.lastFrame, direction: asker, 0), &records)
    }

    private func isHigherPort(_ direction: Int) -> Bool {
        pointee.address(direction).port > pointee.address(direction ^ 1).port
    }

    /// Replies of a server whose clients' side was not captured, or what it sends to subscribers, who say nothing.
    private func isServersWord(_ direction: Int, _ bytes: UnsafeRawPointer, _ count: Int) -> Bool {
        guard !isHigherPort(direction), StreamStart.isReply(bytes, count) else { return false }
        return !directions[direction ^ 1].isSeen && bytes.byte(count - 1) == 0x0A || ClientReply.isMessage(bytes, count)
    }

    /// The server's first bytes while nothing is decided; they may answer an inline command.
    private func serverSpeaks(
        _ direction: Int,
        _ bytes: UnsafeRawPointer,
        _ count: Int,
        _ moment: Moment,
        _ records: inout TrafficRecords
    ) {
        // A master that is saving answers SYNC with empty lines first.
        var blank = 0
        while blank < count, bytes.byte(blank) == 0x0A { blank += 1 }
        guard blank < count else { return }
        let (start, rest) = (bytes + blank, count - blank)
        guard StreamStart.isReply(start, rest) else { return become(.other) }
        if !pointee.client.text.isEmpty {
            var earlier = pointee.client.textMoment(moment)
            earlier.end = directions[direction ^ 1].next
            earlier.acknowledged = directions[direction].first &+ 1
            becomeClient(direction ^ 1, &records.clients)
            // The text is already buffered.
            receive(direction ^ 1, bytes, 0, earlier, &records)
        } else if pointee.client.sync.isKnown && StreamStart.isRefusal(start, rest)
            || isServersWord(direction, start, rest)
        {
            becomeClient(direction ^ 1, &records.clients)
        } else {
            return become(.other)
        }
        receive(direction, start, rest, moment, &records)
    }

    /// Whether the first three lines each begin with a command, as in a file given to `redis-cli --pipe`.
    private func isInlinePipeline(_ bytes: UnsafeRawPointer, _ count: Int, _ clients: inout ClientRecords) -> Bool {
        let lines = UnsafeRawBufferPointer(start: bytes, count: count).split(separator: 0x0A, maxSplits: 3)
        return lines.count > 3
            && lines.prefix(3).allSatisfy { line in
                clients.isCommand(bytes + line.startIndex, line.prefix { $0 > 0x20 }.count)
            }
    }

    /// Whether the first string of an array is the name of a command, so that this is not a reply.
    private func isCommand(_ bytes: UnsafeRawPointer, _ count: Int, _ clients: inout ClientRecords) -> Bool {
        _ = clients.reader.request(bytes, count)
        return clients.command(bytes, count) != CommandTable.unknown
    }

    /// Marks it as a protocol that is not decoded.
    private func become(_ kind: Flow.Kind) {
        pointee.kind = kind
        pointee.client.dropValues()
    }

    private func becomeClient(_ direction: Int, _ clients: inout ClientRecords) {
        pointee.kind = .resp
        setClient(direction, &clients)
    }

    /// Settles who is the client, and so which server this is.
    private func setClient(_ direction: Int, _ clients: inout ClientRecords) {
        pointee.clientDirection = UInt8(direction)
        pointee.client.begin(pointee.address(direction).address, pointee.address(direction ^ 1), &clients)
    }

    /// Requests and replies end here: what follows is a replication stream, or a slot migration.
    private func becomeReplication(
        _ turn: ReplicationTurn,
        _ direction: Int,
        _ moment: Moment,
        _ records: inout TrafficRecords
    ) {
        let isClient = direction == Int(pointee.clientDirection)
        if case .midStream(let isReplica) = turn.kind, isReplica != isClient || !pointee.client.hasBegun {
            setClient(isReplica ? direction : direction ^ 1, &records.clients)
        }
        pointee.kind = .replication
        pointee.replication = pointee.client.turn(turn.kind, moment, &records)
        receive(direction, turn.bytes, turn.count, moment, &records)
    }
}
