import Facts

/// Connection totals: counts by kind, and failed attempts.
struct FlowRecords {
    private static let limit = 20_000

    /// Groups one host's connection attempts, or non-Redis connections, to one server.
    struct Key<Kind: Hashable>: Hashable {
        let client: IPAddress
        let server: NodeKey
        let kind: Kind
    }

    enum Failure: String {
        case refused, unanswered
    }

    enum UnknownProtocol: String {
        /// A RESP request with no reply.
        case resp
        case tls
        /// An HTTP request.
        case http
        /// Lines of text without a reply.
        case text
        case other
    }

    private(set) var flows: [(fact: FlowFact, file: Int)] = []
    private(set) var leftOut = 0
    /// Sums over all connections, those without a row of their own included.
    private(set) var totals = FlowTotals()
    private(set) var failures: [Key<Failure>: (seen: Occurrences, packets: Int)] = [:]
    private(set) var unknownProtocols: [Key<UnknownProtocol>: Occurrences] = [:]
    /// The hosts from which rcdoctor connected, with the servers that it reached.
    private(set) var ownPaths: Set<Key<Flow.Kind>> = []
    /// A limit was reached, so some numbers are too small.
    private(set) var isIncomplete = false

    /// Called when a connection or the capture ends.
    ///
    /// - Parameters:
    ///   - times: from the start of the capture to that end.
    ///   - lastRefused: the command that got its last reply, if that was an error.
    ///   - runCommand: the command of its longest run of single requests; nil without one.
    mutating func add(
        _ flow: UnsafeMutablePointer<Flow>,
        during times: ClosedRange<UInt64>,
        lastRefused: String?,
        runCommand: String?
    ) {
        guard !flow.pointee.client.connection.isOwn else { return noteOwn(flow) }
        totals.count(flow)
        noteUnknownProtocol(flow)
        noteFailure(flow)
        if flow.pointee.kind == .unknown {
            // Unidentified connections are kept only if they were established, or stalled on a zero window.
            let isStuck = flow.directions[0].zeroWindows + flow.directions[1].zeroWindows > 0
            guard flow.pointee.handshake == .answered || isStuck else { return }
        } else {
            guard flow.pointee.kind != .other else { return }
            totals.add(flow)
        }
        guard flows.count < Self.limit else { return leftOut += 1 }
        flows.append((flow.fact(during: times, lastRefused: lastRefused, runCommand: runCommand), flow.pointee.file))
    }

    private mutating func noteOwn(_ flow: UnsafeMutablePointer<Flow>) {
        totals.countOwn(flow)
        if ownPaths.count < Self.limit, let path = key(flow, kind: Flow.Kind.resp) { ownPaths.insert(path) }
    }

    /// An attempt to connect that was refused, or got no reply.
    private mutating func noteFailure(_ flow: UnsafeMutablePointer<Flow>) {
        let handshake = flow.pointee.handshake
        guard flow.pointee.kind == .unknown, handshake == .refused || handshake == .requested else { return }
        guard let key = key(flow, kind: handshake == .refused ? Failure.refused : .unanswered) else { return }
        guard failures.count < Self.limit || failures[key] != nil else { return isIncomplete = true }
        failures[key, default: (Occurrences(), 0)].seen.add(flow.pointee.start)
        failures[key]?.packets += flow.pointee.packets
    }

    /// A client that sent neither RESP nor cluster bus messages.
    private mutating func noteUnknownProtocol(_ flow: UnsafeMutablePointer<Flow>) {
        let kind: UnknownProtocol
        switch flow.pointee.kind {
        case .bus, .replication: return
        case .resp:
            guard !flow.pointee.client.matcher.sync.isInSync || flow.pointee.client.counts.replies == 0
            else { return }
            kind = .resp
        case .tls: kind = .tls
        case .unknown:
            let text = flow.pointee.client.requests.bufferedText
            kind = text.baseAddress.map { StreamStart.isHTTP($0, count: text.count) } == true ? .http : .text
        case .other: kind = .other
        }
        let proxyHeaderBytes = flow.pointee.proxy?.length ?? 0
        guard let key = key(flow, kind: kind), let client = flow.pointee.clientDirection,
            flow.directions[client].bytes > proxyHeaderBytes
        else { return }
        guard unknownProtocols.count < Self.limit || unknownProtocols[key] != nil else { return isIncomplete = true }
        unknownProtocols[key, default: Occurrences()].add(flow.pointee.start)
    }

    /// Nil if the client side is unknown.
    private func key<Kind>(_ flow: UnsafeMutablePointer<Flow>, kind: Kind) -> Key<Kind>? {
        guard let client = flow.pointee.clientDirection else { return nil }
        return Key(client: flow.pointee.address(client).address, server: flow.pointee.address(client ^ 1), kind: kind)
    }
}

struct FlowTotals {
    /// Connections by kind.
    private var kinds = [Int](repeating: 0, count: 6)
    /// The kinds of the connections that have packets truncated by the snap length.
    private(set) var truncatedKinds: Set<Flow.Kind> = []
    private(set) var holes = 0
    private(set) var holeBytes = 0
    private(set) var payloadBytes = 0
    private(set) var midStream = 0
    private(set) var oneSided = 0
    private(set) var retransmissions = 0
    private(set) var outOfOrder = 0
    private(set) var commands = 0
    private(set) var replies = 0
    private(set) var unpaired = 0
    /// The connections and commands of rcdoctor, which no other total includes.
    private(set) var ownConnections = 0
    private(set) var ownCommands = 0

    var connections: Int { kinds.reduce(0, +) }

    func connections(_ kind: Flow.Kind) -> Int { kinds[Int(kind.rawValue)] }

    fileprivate mutating func count(_ flow: UnsafeMutablePointer<Flow>) {
        kinds[Int(flow.pointee.kind.rawValue)] += 1
        if flow.directions[0].cutPackets + flow.directions[1].cutPackets > 0 {
            truncatedKinds.insert(flow.pointee.kind)
        }
    }

    fileprivate mutating func countOwn(_ flow: UnsafeMutablePointer<Flow>) {
        ownConnections += 1
        ownCommands += flow.pointee.client.counts.commands
    }

    fileprivate mutating func add(_ flow: UnsafeMutablePointer<Flow>) {
        for direction in [flow.directions[0], flow.directions[1]] {
            holes += direction.holes
            holeBytes += direction.holeBytes
            payloadBytes += direction.bytes
            retransmissions += direction.retransmissions
            outOfOrder += direction.outOfOrder
        }
        if flow.pointee.handshake == .missed { midStream += 1 }
        if !flow.isTwoSided { oneSided += 1 }
        commands += flow.pointee.client.counts.commands
        replies += flow.pointee.client.counts.replies
        unpaired += flow.pointee.client.counts.unpaired
    }
}

extension UnsafeMutablePointer<Flow> {
    /// The fact for this connection; `file` is filled in after all files are read.
    fileprivate func fact(during times: ClosedRange<UInt64>, lastRefused: String?, runCommand: String?) -> FlowFact {
        let flow = pointee
        let client = flow.probableClientDirection
        let fromClient = directions[client]
        let fromServer = directions[client ^ 1]
        let counts = flow.client.counts
        let state = flow.client.state
        let lastDataTime = flow.client.matcher.sync.lastTime
        let isIdle = flow.closeTime > lastDataTime && lastDataTime > 0
        let stillZero =
            fromServer.zeroWindowSince == 0
            ? 0 : CaptureTime.seconds(from: fromServer.zeroWindowSince, to: times.upperBound)
        let unanswered = flow.client.matcher.unanswered ?? flow.tlsExchanges.unanswered
        let idleBefore = unanswered.map { requests in
            let knownSince = flow.handshake == .missed ? times.lowerBound : flow.firstTime
            let untilRequest =
                requests.idleBefore.map { Double($0) / 1e9 } ?? CaptureTime.seconds(from: knownSince, to: requests.time)
            let wasAlreadyClosed = flow.closeTime > 0 && flow.closeTime < requests.time
            return untilRequest - (wasAlreadyClosed ? CaptureTime.seconds(from: flow.closeTime, to: requests.time) : 0)
        }
        let exchanges = flow.kind == .tls && !flow.tlsExchanges.isStream ? flow.tlsExchanges : nil
        let unheardDirection = fromClient.longestRetransmission > fromServer.longestRetransmission ? client : client ^ 1
        let unheard = directions[unheardDirection]
        let isUnheard = unheard.longestRetransmission > 0
        let run = runCommand == nil ? nil : flow.client.matcher.runs.longest
        return FlowFact(
            stream: Int(flow.stream),
            file: "",
            kind: "\(flow.kind)",
            client: flow.address(client).text,
            clientHost: flow.address(client).address.text,
            server: flow.address(client ^ 1).text,
            firstAt: CaptureTime.text(flow.firstTime),
            lastAt: CaptureTime.text(flow.lastTime),
            seconds: CaptureTime.seconds(from: flow.firstTime, to: flow.lastTime),
            firstFrame: flow.firstFrame,
            lastFrame: flow.lastFrame,
            packets: flow.packets,
            clientBytes: fromClient.bytes,
            serverBytes: fromServer.bytes,
            commands: counts.commands,
            replies: counts.replies,
            errors: counts.errors,
            unpaired: counts.unpaired,
            unasked: counts.unsolicited,
            deepestPipeline: counts.deepestPipeline,
            protocolVersion: flow.kind == .resp ? state.usesRESP3 ? 3 : 2 : nil,
            handshake: "\(flow.handshake)",
            handshakeMilliseconds: flow.handshakeTime > 0 ? Double(flow.handshakeTime) / 1e6 : nil,
            closedBy: flow.closingDirection.map { $0 == client ? "client" : "server" },
            wasReset: flow.wasReset,
            isOneSided: !isTwoSided,
            holes: fromClient.holes + fromServer.holes,
            holeBytes: fromClient.holeBytes + fromServer.holeBytes,
            desyncs: counts.desyncs,
            retransmissions: fromClient.retransmissions + fromServer.retransmissions,
            outOfOrder: fromClient.outOfOrder + fromServer.outOfOrder,
            duplicates: fromClient.duplicates + fromServer.duplicates,
            cutPackets: fromClient.cutPackets + fromServer.cutPackets,
            clientZeroWindows: fromClient.zeroWindows,
            serverZeroWindows: fromServer.zeroWindows,
            sentPassword: state.modes.contains(.authenticated),
            busMessages: flow.bus?.messages ?? 0,
            idleSeconds: isIdle ? Double(flow.closeTime - lastDataTime) / 1e9 : nil,
            unansweredProbes: max(fromClient.probes, fromServer.probes),
            answeredTLS: state.marks.contains(.answeredTLS),
            saidQuit: state.marks.contains(.quit),
            unanswered: unanswered?.count ?? 0,
            clientUnheard: Double(fromClient.longestRetransmission) / 1e9,
            serverUnheard: Double(fromServer.longestRetransmission) / 1e9,
            tlsAlert: flow.tls.refusal?.alert,
            tlsRefusedBy: flow.tls.refusal.map { $0.direction == client ? "client" : "server" },
            served: counts.served,
            lastRefused: lastRefused,
            serverZeroWindow: max(Double(fromServer.longestZeroWindow) / 1e9, stillZero),
            unheardFrame: isUnheard ? unheard.longestRetransmissionFrame : nil,
            unheardBytes: isUnheard ? unheard.longestRetransmissionBytes : nil,
            proxyVersion: flow.proxy.map { Int($0.version) },
            proxyHost: flow.proxy?.sender.text,
            unansweredCommand: unanswered?.command,
            unansweredMayBlock: unanswered?.mayBlock,
            unansweredFrame: unanswered?.frame,
            waited: unanswered?.waitedSeconds,
            idleBefore: idleBefore,
            serverTTL: fromServer.isSeen ? Int(flow.sender(client ^ 1).hopLimit) : nil,
            resetTTL: flow.resetHopLimit.map(Int.init),
            undeliveredBytes: fromClient.undeliveredBytes + fromServer.undeliveredBytes,
            tlsExchanges: exchanges?.count,
            tlsTotalMicroseconds: exchanges.map { Double($0.latencySum) / 1000 },
            tlsMaximum: exchanges.map { Double($0.latencyMaximum) / 1000 },
            unheardArrived: isUnheard ? hasResentSegmentArrived(from: unheardDirection) : nil,
            largestClientSegment: fromClient.largestSegment,
            largestServerSegment: fromServer.largestSegment,
            roundTrip: flow.roundTripTime > 0 ? Double(flow.roundTripTime) / 1e6 : nil,
            runRequests: run?.count,
            runCommand: runCommand,
            runSeconds: run.map { CaptureTime.seconds(from: $0.firstTime, to: $0.lastTime) },
            runFrame: run.map { Int($0.firstFrame) }
        )
    }
}
