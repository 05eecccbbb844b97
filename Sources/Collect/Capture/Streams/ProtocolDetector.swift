import RESP

/// Identifies the protocol of a connection from the next bytes of one direction; ports prove nothing.
///
/// Once the protocol is known, the bytes are passed to its session.
struct ProtocolDetector {
    /// A connection that is still unidentified after this many bytes and nanoseconds counts as another protocol.
    private static let maxUnidentifiedBytes = 1 << 20
    private static let maxUnidentifiedTime: UInt64 = 3_000_000_000
    /// The number of lines with a command that identify a pipeline of inline commands.
    private static let minInlineCommands = 3

    let flow: UnsafeMutablePointer<Flow>
    let direction: Int
    let bytes: UnsafeRawPointer
    let count: Int
    let moment: Moment

    private var oppositeDirection: Int { direction ^ 1 }

    @inline(never)
    func detect(_ records: inout TrafficRecords) {
        let followsBufferedText = flow.isClient(direction) && !flow.pointee.client.requests.bufferedText.isEmpty
        if followsBufferedText { return continueBufferedText(&records) }
        let isOwn = OwnConnectionMark.isPresent(in: UnsafeRawBufferPointer(start: bytes, count: count))
        if isOwn { flow.pointee.client.markAsOwn() }

        if let header = proxyHeader {
            detect(after: header, records: &records)
        } else if StreamStart.isBus(bytes, count: count) {
            flow.pointee.becomeBus()
            deliver(&records)
        } else if StreamStart.isTLS(bytes, count: count) {
            let isHello = TLSSession.isClientHello(bytes, count: count)
            flow.pointee.becomeTLS(helloDirection: isHello ? direction : nil, timing: &records.timing)
            deliver(&records)
        } else if flow.pointee.clientDirection == nil {
            detectWithUnknownRoles(&records)
        } else if StreamStart.isResync(bytes, count: count) {
            beginFullSync(&records)
        } else if flow.isClient(direction) {
            detectFromClient(&records)
        } else {
            detectFromServer(&records)
        }
    }

    /// Passes the bytes to the session of the protocol that was just identified.
    private func deliver(_ records: inout TrafficRecords) {
        flow.receive(direction, bytes: bytes, count: count, at: moment, into: &records)
    }

    // MARK: PROXY protocol

    /// The PROXY header, if these are the first bytes of their direction and begin with one.
    private var proxyHeader: ProxyHeader? {
        let areFirstBytes = flow.directions[direction].bytes == count
        guard areFirstBytes, flow.pointee.proxy == nil else { return nil }
        return ProxyHeader(bytes, count: count)
    }

    /// Applies the header, and runs the detection again on the bytes that follow it.
    private func detect(after header: ProxyHeader, records: inout TrafficRecords) {
        flow.pointee.apply(header, direction: direction)
        guard count > header.length else { return }
        flow.receive(direction, bytes: bytes + header.length, count: count - header.length, at: moment, into: &records)
    }

    // MARK: Connections that are older than the capture

    /// Looks for RESP while it is unknown which end is the client; bytes that prove nothing are dropped.
    private func detectWithUnknownRoles(_ records: inout TrafficRecords) {
        let hasSeenRequests = flow.pointee.requestDirection != nil
        if hasSeenRequests || startsWithCommand(&records.clients) {
            RoleDetector(flow: flow).receive(direction, bytes: bytes, count: count, at: moment, records: &records)
        } else if StreamStart.isResync(bytes, count: count) {
            beginFullSync(&records)
        } else if isFromServer(bytes, count: count) {
            flow.pointee.becomeRESP(clientDirection: oppositeDirection, records: &records)
            deliver(&records)
        } else if hasStayedUnidentified {
            flow.pointee.becomeOtherProtocol()
        }
    }

    private var hasStayedUnidentified: Bool {
        let totalBytes = flow.directions[0].bytes + flow.directions[1].bytes
        let age = moment.time &- flow.pointee.firstTime
        return totalBytes > Self.maxUnidentifiedBytes && age > Self.maxUnidentifiedTime
    }

    /// Whether the bytes start with an array whose first string is the name of a command, so that this is not a reply.
    private func startsWithCommand(_ clients: inout ClientRecords) -> Bool {
        guard StreamStart.isRequest(bytes, count: count) else { return false }
        // Only the positions of the arguments are needed, so the request may be incomplete.
        _ = clients.reader.request(bytes, count: count)
        let request = clients.reader.lastRequest(at: bytes, size: count)
        return clients.command(of: request) != CommandTable.unknown
    }

    /// Handles a master's `+FULLRESYNC` whose request is not in the capture.
    private func beginFullSync(_ records: inout TrafficRecords) {
        flow.pointee.setClient(oppositeDirection, records: &records)
        let start = ReplicationStart(kind: .answered, bytes: bytes, count: count)
        flow.becomeReplication(start, direction: direction, at: moment, records: &records)
    }

    // MARK: Bytes from the client

    private func detectFromClient(_ records: inout TrafficRecords) {
        if StreamStart.isRequest(bytes, count: count) || isInlinePipeline(&records.clients) {
            flow.pointee.becomeRESP(clientDirection: direction, records: &records)
            deliver(&records)
        } else if count <= PartialValue.maxBufferedBytes, StreamStart.isText(bytes, count: count) {
            // The text counts as an inline command only once the server responds in RESP.
            flow.pointee.client.requests.buffer(text: bytes, count: count, at: moment)
        } else {
            flow.pointee.becomeOtherProtocol()
        }
    }

    /// Appends the bytes to the client's earlier ones, with which they may form the start of a request.
    private func continueBufferedText(_ records: inout TrafficRecords) {
        guard flow.pointee.client.requests.bufferedText.count + count <= PartialValue.maxBufferedBytes else {
            return flow.pointee.becomeOtherProtocol()
        }
        let (text, length) = flow.pointee.client.requests.takeBufferedText(
            appending: bytes,
            count: count,
            reader: &records.clients.reader
        )
        if StreamStart.isRequest(text, count: length) {
            flow.pointee.becomeRESP(clientDirection: direction, records: &records)
            flow.receive(direction, bytes: text, count: length, at: moment, into: &records)
        } else {
            flow.pointee.client.requests.buffer(text: text, count: length, at: moment)
        }
    }

    /// Whether the first lines each begin with a command, as in a file given to `redis-cli --pipe`.
    private func isInlinePipeline(_ clients: inout ClientRecords) -> Bool {
        let text = UnsafeRawBufferPointer(start: bytes, count: count)
        let lines = text.split(separator: RESPMarker.lineFeed, maxSplits: Self.minInlineCommands)
        // The last part is the rest of the text, which need not be a complete line.
        guard lines.count > Self.minInlineCommands else { return false }
        return lines.prefix(Self.minInlineCommands).allSatisfy { line in
            let firstWord = line.prefix { $0 > UInt8(ascii: " ") }
            return clients.isCommand(bytes + line.startIndex, count: firstWord.count)
        }
    }

    // MARK: Bytes from the server

    /// Accepts the connection as RESP if the bytes reply to buffered text, or are something that needs no request.
    private func detectFromServer(_ records: inout TrafficRecords) {
        // A master that is saving replies to SYNC with empty lines first.
        var emptyLines = 0
        while emptyLines < count, bytes.byte(emptyLines) == RESPMarker.lineFeed { emptyLines += 1 }
        guard emptyLines < count else { return }
        let reply = bytes + emptyLines
        let length = count - emptyLines
        guard StreamStart.isReply(reply, count: length) else { return flow.pointee.becomeOtherProtocol() }

        if !flow.pointee.client.requests.bufferedText.isEmpty {
            acceptInlineCommands(&records)
        } else if refusesNewConnection(reply, count: length) || isFromServer(reply, count: length) {
            flow.pointee.becomeRESP(clientDirection: oppositeDirection, records: &records)
        } else {
            return flow.pointee.becomeOtherProtocol()
        }
        flow.receive(direction, bytes: reply, count: length, at: moment, into: &records)
    }

    /// Parses the client's buffered text as requests, which were sent before the server had sent anything.
    private func acceptInlineCommands(_ records: inout TrafficRecords) {
        var sent = flow.pointee.client.requests.momentOfBufferedText(moment)
        sent.end = flow.directions[oppositeDirection].next
        // The client had received only the server's SYN, which takes one sequence number.
        sent.acknowledged = flow.directions[direction].first &+ 1
        flow.pointee.becomeRESP(clientDirection: oppositeDirection, records: &records)
        // The session already holds the text, so it needs no new bytes.
        flow.receive(oppositeDirection, bytes: bytes, count: 0, at: sent, into: &records)
    }

    /// Whether the server begins the connection with an error that rejects it, such as that of protected mode.
    private func refusesNewConnection(_ reply: UnsafeRawPointer, count: Int) -> Bool {
        // An unidentified connection is in sync only if the capture has its start, and has missed no bytes since.
        let isNewConnection = flow.pointee.client.matcher.sync.isInSync
        return isNewConnection && StreamStart.isRefusal(reply, count: count)
    }

    /// Whether the data comes from a server: replies in a one-sided capture, or messages to a subscriber.
    private func isFromServer(_ data: UnsafeRawPointer, count: Int) -> Bool {
        let hasClientPort = flow.pointee.hasHigherPort(direction) && !flow.pointee.hasAmbiguousPorts
        guard !hasClientPort, StreamStart.isReply(data, count: count) else { return false }
        let isOneSided = !flow.directions[oppositeDirection].isSeen
        if isOneSided, data.byte(count - 1) == RESPMarker.lineFeed { return true }
        return ClientReply.startsWithMessage(data, count: count)
    }
}
