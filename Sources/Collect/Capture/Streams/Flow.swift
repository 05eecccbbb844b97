/// One TCP connection: its state, and the session that decodes its payload.
///
/// A direction is 0 or 1, and `direction ^ 1` is the opposite one. A flow is stored in raw memory with its two
/// directions, to avoid reference counting for millions of packets.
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
        /// The TTL of its packets, which is higher closer to the sender; 0 until it has sent a packet.
        var hopLimit: UInt8 = 0
        /// The VNI of its tunnel; 0 for none.
        var network: UInt32 = 0
    }

    /// The PROXY header with which a connection began.
    struct Proxy {
        let version: UInt8
        let length: Int
        /// The load balancer.
        let sender: IPAddress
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
    private var synTime: UInt64 = 0
    /// SYN to SYN-ACK in nanoseconds; 0 for not seen.
    private(set) var handshakeTime: UInt64 = 0
    /// SYN to the ACK that completes the handshake, in nanoseconds; 0 for not seen.
    private(set) var roundTripTime: UInt64 = 0
    /// The direction that sent the first FIN or RST.
    private(set) var closingDirection: Int?
    /// Whether a RST came before any FIN.
    private(set) var beganClosingWithReset = false
    /// The time of the first FIN or RST.
    private(set) var closeTime: UInt64 = 0
    /// The direction that sent a RST, until that is known to be forged.
    fileprivate var resetDirection: Int?
    /// The TTL of the reset; nil without one.
    private(set) var resetHopLimit: UInt8?
    var isClosed = false
    var held = HeldSegments()

    fileprivate(set) var kind = Kind.unknown
    /// The direction in which the client sends; nil while unknown.
    private(set) var clientDirection: Int?
    /// The direction that sent requests while the client was unknown; see ``RoleDetector``.
    var requestDirection: Int?
    var client = ClientSession()
    fileprivate(set) var replication: ReplicationSession?
    fileprivate(set) var bus: BusSession?
    fileprivate(set) var tls = TLSSession()
    fileprivate(set) var tlsExchanges = TLSExchanges()

    private var senders: (Sender, Sender)
    private(set) var proxy: Proxy?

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

    /// The moment of its first packet.
    var start: Moment { Moment(time: firstTime, frame: firstFrame, stream: stream, file: Int32(file)) }

    var wasReset: Bool { resetHopLimit != nil }

    // MARK: Endpoints

    /// The client's direction; without other evidence, the end with the higher port is the client.
    var probableClientDirection: Int {
        if let clientDirection { return clientDirection }
        return hasHigherPort(1) ? 1 : 0
    }

    func sender(_ direction: Int) -> Sender { direction == 0 ? senders.0 : senders.1 }

    func address(_ direction: Int) -> NodeKey { sender(direction).end }

    func hasHigherPort(_ direction: Int) -> Bool { address(direction).port > address(direction ^ 1).port }

    /// Whether both ports are in Linux's range for clients, so that either end may be the server.
    var hasAmbiguousPorts: Bool { min(address(0).port, address(1).port) >= 32768 }

    mutating func setSender(_ direction: Int, to sender: Sender) {
        if direction == 0 { senders.0 = sender } else { senders.1 = sender }
    }

    /// Treats the sender of a PROXY header as the client of a new connection, with the address that the header gives.
    mutating func apply(_ header: ProxyHeader, direction: Int) {
        let balancer = sender(direction)
        proxy = Proxy(version: header.version, length: header.length, sender: balancer.end.address)
        clientDirection = direction
        client.noteHandshake()
        // The highest hop limit keeps later packets from correcting the address.
        setSender(direction, to: Sender(end: header.client ?? balancer.end, hopLimit: .max, network: balancer.network))
    }

    /// Records which endpoint is the client, and therefore which is the server.
    mutating func setClient(_ direction: Int, records: inout TrafficRecords) {
        clientDirection = direction
        client.begin(address(direction), server: address(direction ^ 1), into: &records)
    }

    // MARK: TCP state

    /// Notes the first SYN, or the first SYN-ACK if `isAnswer` is true.
    mutating func noteHandshake(_ direction: Int, at time: UInt64, isAnswer: Bool) {
        if isAnswer {
            if clientDirection == nil { clientDirection = direction ^ 1 }
            if handshake == .requested, time >= synTime { handshakeTime = time - synTime }
            handshake = .answered
        } else {
            clientDirection = direction
            handshake = .requested
            synTime = time
        }
        client.noteHandshake()
    }

    /// Notes an ACK from an end that has sent no data yet.
    mutating func noteAcknowledgement(_ direction: Int, at time: UInt64) {
        let endsHandshake = roundTripTime == 0 && handshakeTime > 0 && direction == clientDirection
        if endsHandshake, time > synTime { roundTripTime = time - synTime }
    }

    /// Notes a FIN or RST; the first one determines who closed the connection, and when.
    fileprivate mutating func noteEnd(by segment: Segment, direction: Int, at time: UInt64) {
        if segment.isReset {
            resetHopLimit = segment.hopLimit
            resetDirection = direction
            // A RST in response to the SYN refuses the connection.
            if handshake == .requested, direction != clientDirection { handshake = .refused }
        }
        guard closingDirection == nil else { return }
        closingDirection = direction
        beganClosingWithReset = wasReset
        closeTime = time
    }

    // MARK: Protocol

    mutating func becomeRESP(clientDirection: Int, records: inout TrafficRecords) {
        kind = .resp
        setClient(clientDirection, records: &records)
    }

    mutating func becomeBus() {
        kind = .bus
        bus = BusSession(address(0), address(1))
    }

    /// - Parameter helloDirection: the direction that sent a ClientHello; nil if none was captured.
    mutating func becomeTLS(helloDirection: Int?, timing: inout TimingRecords) {
        kind = .tls
        client.dropPartialValues()
        if clientDirection == nil { clientDirection = helloDirection }
        tlsExchanges.begin(server: address(probableClientDirection ^ 1), in: &timing)
    }

    mutating func becomeOtherProtocol() {
        kind = .other
        client.dropPartialValues()
    }
}

/// The operations that also need the two directions, which are stored behind the flow.
extension UnsafeMutablePointer<Flow> {
    /// The moment at which this direction has reached its current read position.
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

    /// The moment of an event that carries no data, which is attributed to the last frame.
    func momentOfLastFrame(at time: UInt64, direction: Int = 0) -> Moment {
        moment(time, frame: pointee.lastFrame, direction: direction, acknowledged: 0)
    }

    /// Whether the client is known to send in this direction.
    @inline(__always)
    func isClient(_ direction: Int) -> Bool {
        guard let clientDirection = pointee.clientDirection else { return false }
        return direction == clientDirection
    }

    /// Whether packets of both ends were captured.
    var isTwoSided: Bool {
        // A RST does not set `isSeen`, but may be the only packet of its sender.
        let isFirstSeen = directions[0].isSeen || pointee.closingDirection == 0
        let isSecondSeen = directions[1].isSeen || pointee.closingDirection == 1
        return isFirstSeen && isSecondSeen
    }

    /// Whether the segment that a direction resent for the longest time arrived in the end, at its full size.
    func hasResentSegmentArrived(from direction: Int) -> Bool {
        guard let resent = directions[direction].lastFullRetransmission else { return false }
        let receiver = directions[direction ^ 1]
        if receiver.hasAcknowledged, !receiver.acknowledgedArrived.isBefore(resent.end) { return true }
        // A receiver that has closed its socket in the meantime replies with a RST, within a round trip.
        let maxRoundTrip: UInt64 = 200_000_000
        return pointee.resetDirection == direction ^ 1 && pointee.lastTime &- resent.time < maxRoundTrip
    }

    /// Whether the segment is the SYN of another connection between the same ends.
    @inline(__always)
    func isReopened(by segment: Segment, direction: Int) -> Bool {
        guard segment.isOpening else { return false }
        let hasInitialSequence = directions[direction].isKnown
        let initialSequence = directions[direction].first
        // A retransmitted SYN repeats the initial sequence number, and a new connection chooses another one.
        return hasInitialSequence && segment.sequence != initialSequence
    }

    // MARK: Payload

    /// Passes the next bytes of one direction to the session of the connection's protocol.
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
            receiveRESP(direction, bytes: bytes, count: count, at: moment, into: &records)
        case .bus:
            pointee.bus?.receive(direction, bytes: bytes, count: count, at: moment, into: &records.bus)
        case .replication:
            let isReplica = isClient(direction)
            pointee.replication?.receive(
                fromReplica: isReplica,
                bytes: bytes,
                count: count,
                at: moment,
                into: &records.replication
            )
        case .tls:
            pointee.tls.receive(direction, bytes: bytes, count: count)
            let isClient = direction == pointee.probableClientDirection
            pointee.tlsExchanges.receive(bytes, count: count, fromClient: isClient, at: moment, into: &records.timing)
        case .unknown:
            let detector = ProtocolDetector(
                flow: self,
                direction: direction,
                bytes: bytes,
                count: count,
                moment: moment
            )
            detector.detect(&records)
        case .other:
            break
        }
    }

    /// Passes requests or replies to the client session, which may find that a replication stream begins.
    @inline(__always)
    private func receiveRESP(
        _ direction: Int,
        bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        let replicationStart: ReplicationStart?
        if isClient(direction) {
            let needsResync = !pointee.client.matcher.sync.isInSync || pointee.client.requests.mayHaveHiddenRequests
            if needsResync {
                let isAtRest = wasAtRest(before: count, direction: direction, at: moment)
                pointee.client.resync(bytes, count: count, at: moment, isAtRest: isAtRest, records: &records)
            }
            replicationStart = pointee.client.consumeRequests(bytes, count: count, at: moment, records: &records)
        } else {
            replicationStart = pointee.client.consumeReplies(bytes, count: count, at: moment, records: &records)
        }
        if let replicationStart {
            becomeReplication(replicationStart, direction: direction, at: moment, records: &records)
        }
    }

    /// Whether each side had received all that the other one sent, before the last `count` bytes of this direction.
    private func wasAtRest(before count: Int, direction: Int, at moment: Moment) -> Bool {
        let receiver = directions + (direction ^ 1)
        guard receiver.pointee.isSeen else { return false }
        let receiverHadAll = receiver.pointee.acknowledged == moment.sequenceNumber(beforeLast: count)
        let senderHadAll = moment.acknowledged == receiver.pointee.next
        return receiverHadAll && senderHadAll
    }

    /// Reads the rest of the connection, beginning at `start`, as a replication stream or a slot migration.
    func becomeReplication(_ start: ReplicationStart, direction: Int, at moment: Moment, records: inout TrafficRecords)
    {
        if case .midStream(let isFromReplica) = start.kind {
            let replicaDirection = isFromReplica ? direction : direction ^ 1
            // The replica is the client of a replication stream, whatever was assumed so far.
            let isRegisteredAsClient = isClient(replicaDirection) && pointee.client.connection.hasBegun
            if !isRegisteredAsClient { pointee.setClient(replicaDirection, records: &records) }
        }
        pointee.kind = .replication
        pointee.replication = pointee.client.switchToReplication(start.kind, at: moment, records: &records)
        receive(direction, bytes: start.bytes, count: start.count, at: moment, into: &records)
    }

    /// Tells the session that bytes of one direction are missing from the capture.
    func skipHole(_ direction: Int, count: Int, isTruncated: Bool, into records: inout TrafficRecords) {
        let sender = directions[direction]
        var moment = momentOfLastFrame(at: sender.lastTime, direction: direction)
        moment.acknowledged = sender.acknowledged
        moment.isTruncated = isTruncated
        let isFromClient = isClient(direction)
        switch pointee.kind {
        case .bus: pointee.bus?.skipHole(direction, count: count, at: moment, into: &records.bus)
        case .replication: pointee.replication?.skipHole(fromReplica: isFromClient, count: count)
        case .resp: pointee.client.skipHole(fromClient: isFromClient, count: count, at: moment, into: &records)
        case .unknown, .tls, .other: pointee.client.desync(&records)
        }
    }

    // MARK: End

    /// Processes a FIN or RST, before any data in the same segment.
    func end(by segment: Segment, direction: Int, at time: UInt64, into records: inout TrafficRecords) {
        let beginsClosing = pointee.closingDirection == nil
        pointee.noteEnd(by: segment, direction: direction, at: time)
        let isFirstFINOfClient = beginsClosing && noReplyReason == .closedByClient
        // A request counts as unanswered only if the client has received exactly the replies that were read here.
        let hasSeenAllReplies = segment.acknowledged == directions[direction ^ 1].next
        guard isFirstFINOfClient, hasSeenAllReplies else { return }
        // The server may still reply after the client's FIN, but a client that has timed out does not read that reply.
        let close = momentOfLastFrame(at: time, direction: direction)
        pointee.client.noteClientClose(at: close, into: &records)
        pointee.tlsExchanges.noteClientClose(at: close, into: &records.timing)
    }

    /// Records the connection when it or the capture ends, and frees the memory of its sessions.
    ///
    /// - Parameters:
    ///   - endedOpen: whether the capture ended while the connection was open.
    ///   - end: the time at which the connection or the capture ended.
    func close(endedOpen: Bool, at end: UInt64, into records: inout TrafficRecords) {
        // Requests that are still buffered, because no reply has identified the client, must be counted now.
        RoleDetector(flow: self).assumeClientByPort(&records)
        pointee.isClosed = true
        if pointee.kind == .resp { recordClient(endedOpen: endedOpen, at: end, into: &records) }
        recordServer(into: &records.outages)
        endPendingRequests(at: end, into: &records)

        let lastRefused = pointee.client.matcher.lastRefusedCommand.map { records.clients.name($0) }
        let run = pointee.client.matcher.runs.longest
        let runCommand = run.count > 1 ? records.clients.name(run.command) : nil
        // Timestamps may be out of order, but a range must not end before it starts.
        let capturedPeriod = records.start...Swift.max(records.start, end)
        records.flows.add(self, during: capturedPeriod, lastRefused: lastRefused, runCommand: runCommand)
        closeSessions(endedOpen: endedOpen, at: end, into: &records)
    }

    /// Detects a forged RST from a later packet: a kernel sends nothing more on a connection that it has reset.
    @inline(never)
    func receiveAfterEnd(_ direction: Int, into records: inout TrafficRecords) {
        guard pointee.resetDirection == direction else { return }
        pointee.resetDirection = nil
        note(.forgedReset, into: &records)
    }

    private var isClosedByClient: Bool { pointee.closingDirection == pointee.probableClientDirection }

    private var isClosedByServer: Bool { pointee.closingDirection == pointee.probableClientDirection ^ 1 }

    /// Why the requests that are waiting now will get no reply.
    private var noReplyReason: NoReplyReason {
        guard isTwoSided else { return .unmatched }
        if isClosedByClient { return pointee.beganClosingWithReset ? .resetByClient : .closedByClient }
        if isClosedByServer { return pointee.beganClosingWithReset ? .resetByServer : .closedByServer }
        return .captureEnded
    }

    /// Records the totals of a client, and the requests that it left waiting.
    private func recordClient(endedOpen: Bool, at end: UInt64, into records: inout TrafficRecords) {
        records.clients.close(pointee.client, wasReset: pointee.wasReset, endedOpen: endedOpen, start: pointee.start)
        // In a capture of only one direction, every request would look unanswered.
        guard directions[0].isSeen, directions[1].isSeen else { return }
        records.clients.noteUnanswered(pointee.client, at: momentOfLastFrame(at: end))
        if !endedOpen, isClosedByClient {
            note(AccessPatternDetector.closing(pointee.client.matcher, at: pointee.closeTime), into: &records)
        }
    }

    /// Records for how long the server worked, and whether it refused or closed the connection.
    private func recordServer(into outages: inout OutageRecords) {
        let clientDirection = pointee.probableClientDirection
        let serverDirection = clientDirection ^ 1
        let server = pointee.address(serverDirection)
        // After a client's zero window, the server's kernel may send buffered data although the process has exited.
        let repliesProveLiveness = pointee.client.counts.replies > 0 && directions[clientDirection].zeroWindows == 0
        if repliesProveLiveness {
            outages.noteWorkingConnection(server, from: pointee.firstTime, to: directions[serverDirection].lastTime)
        }
        guard isClosedByServer else { return }
        if pointee.handshake == .refused {
            outages.noteRefusal(server, attempt: pointee.start, at: pointee.closeTime)
            return
        }
        let hasClientQuit = pointee.client.state.marks.contains(.quit)
        if hasClientQuit || pointee.client.connection.isOwn { return }
        outages.noteServerClose(server, at: pointee.closeTime, requests: pointee.client.matcher.waitingCount)
    }

    /// Ends the wait of the pending requests at the first FIN or RST, or at `end` if there was none.
    private func endPendingRequests(at end: UInt64, into records: inout TrafficRecords) {
        let reason = noReplyReason
        let endOfWait = momentOfLastFrame(at: pointee.closingDirection == nil ? end : pointee.closeTime)
        pointee.client.end(reason, at: endOfWait, into: &records)
        pointee.tlsExchanges.end(reason, at: endOfWait, into: &records.timing)
    }

    private func closeSessions(endedOpen: Bool, at end: UInt64, into records: inout TrafficRecords) {
        pointee.bus?.close(&records.bus)
        pointee.replication?.close(
            at: pointee.lastTime,
            end: end,
            byMaster: endedOpen ? nil : isClosedByServer,
            into: &records.replication
        )
        pointee.bus = nil
        pointee.replication = nil
        pointee.client.free()
    }

    /// Counts an access pattern at the last packet, if the client and the server were identified.
    private func note(_ accessPattern: AccessPattern?, into records: inout TrafficRecords) {
        let connection = pointee.client.connection
        guard connection.hasBegun else { return }
        let moment = momentOfLastFrame(at: pointee.lastTime)
        records.clients.note(accessPattern, conversation: connection.conversation, at: moment)
    }
}
