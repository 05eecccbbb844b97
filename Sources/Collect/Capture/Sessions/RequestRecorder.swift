import Replication

/// The two ends of a client connection, and their indexes in ``ConversationTable``.
struct ClientConnection {
    var client = IPAddress(high: 0, low: 0)
    var server = NodeKey(address: IPAddress(high: 0, low: 0), port: 0)
    /// Both indexes are -1 until the client and the server are identified.
    var node: Int32 = -1
    var conversation: Int32 = -1
    /// Whether rcdoctor itself opened the connection.
    var isOwn = false

    var hasBegun: Bool { conversation >= 0 }

    /// A session in which the client is the replica.
    func replicationSession(_ decoder: ReplicationDecoder) -> ReplicationSession {
        ReplicationSession(decoder, replica: client, master: server)
    }
}

/// Adds the requests of one connection, and their outcomes, to the statistics, the timing records and the listing.
struct RequestRecorder {
    /// A listed request that the server has queued; its outcome depends on how the transaction ends.
    private struct QueuedRequest {
        let request: PendingRequest
        let replyBytes: Int
        let replyTime: UInt64
    }

    private(set) var connection = ClientConnection()
    /// Nil for rcdoctor's own connections, which are neither timed nor listed.
    private(set) var timedServer: TimingRecords.Server?
    private var listedConnection: ListedRequest.Connection?
    private var listedTransaction: [QueuedRequest] = []
    /// The last lookup in the table of statistics, because most clients repeat a command.
    private var cachedCommand: UInt16 = .max
    private var cachedStatistic: Int32 = -1

    mutating func markAsOwn() { connection.isOwn = true }

    /// Registers the connection, once client and server are identified.
    mutating func begin(_ client: NodeKey, server: NodeKey, into records: inout TrafficRecords) {
        connection = records.clients.conversations.addConnection(
            from: client.address,
            to: server,
            isOwn: connection.isOwn
        )
        guard !connection.isOwn else { return }
        timedServer = records.timing.server(at: server)
        if records.listing != nil {
            listedConnection = ListedRequest.Connection(client: client.text, server: server.text)
        }
    }

    // MARK: Requests

    /// Records a request, and stores its slot, key and listing number in `pending`.
    @inline(__always)
    mutating func begin(
        _ request: ClientRequest,
        as pending: inout PendingRequest,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        let traits = records.clients.commands.compactTraits(pending.command)
        let hasKey = traits.firstKeyIndex != 0
        if hasKey, !connection.isOwn {
            records.clients.noteKey(of: request, as: &pending, command: traits, node: connection.node)
        }
        statistic(for: pending.command, in: &records.clients).pointee.note(call: request.size, at: moment)
        if let listedConnection {
            Self.list(request, as: &pending, on: listedConnection, stream: moment.stream, into: &records)
        }
    }

    /// Corrects the size of a long request, of which `begin` has counted only the start.
    mutating func noteFullSize(_ size: Int, of pending: PendingRequest, into records: inout ClientRecords) {
        statistic(for: pending.command, in: &records).pointee.note(longCall: size, counted: Int(pending.size))
    }

    // MARK: Outcomes

    /// Records a request that was answered.
    @inline(__always)
    mutating func finish(
        _ pending: PendingRequest,
        with reply: ClientReply,
        marks: ClientMarks,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        records.clients.notePair(pending, reply: reply)
        let statistic = statistic(for: pending.command, in: &records.clients)
        statistic.pointee.note(reply: reply.size, at: moment)
        let isError = reply.errors > 0
        if isError {
            statistic.pointee.errors += reply.errors
        } else if reply.isMiss {
            statistic.pointee.misses &+= 1
        } else {
            statistic.pointee.lastSuccessTime = moment.time
        }
        let affectsTrackedKey = pending.slot != PendingRequest.noSlot && pending.effect != .none
        if affectsTrackedKey, !isError {
            records.clients.updateKeyLocation(
                of: pending,
                reply: reply,
                conversation: connection.conversation,
                at: moment
            )
        }

        let latency = pending.latency(until: moment.time)
        if let latency {
            statistic.pointee.note(latency: latency, at: moment)
            if latency > records.clients.slow.threshold, !pending.isBlocked {
                let conversation = connection.conversation
                records.clients.noteSlow(pending, conversation: conversation, replyBytes: reply.size, until: moment)
            }
            if latency >= TimingRecords.minStall {
                noteWait(of: pending, replyBytes: reply.size, marks: marks, until: moment, into: &records)
            }
        }
        addToTotals(pending, replyBytes: reply.size, isError: isError, latency: latency, into: &records)
        // A request that is not listed itself may end a transaction whose requests are.
        let affectsListing = pending.listingNumber != nil || !listedTransaction.isEmpty
        if affectsListing {
            listOutcome(of: pending, reply: reply, at: moment, into: &records)
        }
    }

    /// Records a request that has no reply; `end` is the time at which its connection or the capture ended.
    @inline(never)
    func finish(
        _ pending: PendingRequest,
        noReply reason: NoReplyReason,
        at end: UInt64?,
        into records: inout TrafficRecords
    ) {
        addToTotals(pending, replyBytes: 0, isError: false, latency: nil, into: &records)
        // An unmatched request may have had a reply, so its wait is unknown.
        let endOfWait = reason == .unmatched ? nil : end
        records.listing?.finish(pending, outcome: .noReply(reason), replyBytes: nil, at: endOfWait)
    }

    /// Counts a wait toward a stall of the server; `replyBytes` is nil if no reply came.
    @inline(never)
    func noteWait(
        of pending: PendingRequest,
        replyBytes: Int?,
        marks: ClientMarks,
        until end: Moment,
        into records: inout TrafficRecords
    ) {
        // An unknown command may block by design, and a replica's request waits for a background save.
        let mayBlock = pending.isBlocked || pending.command == CommandTable.unknown || marks.contains(.replica)
        guard let timedServer, !mayBlock, end.time > pending.time else { return }
        // A command that is too cheap to explain the wait was delayed by something else.
        let isCheap = CommandCost.isBelow(
            end.time - pending.time,
            command: records.clients.commands.compactTraits(pending.command),
            bytes: Int(pending.size) + (replyBytes ?? 0)
        )
        let wait = TimingRecords.Wait(
            began: pending.time,
            requestFrame: Int(pending.frame),
            end: end,
            isAnswered: replyBytes != nil,
            command: records.clients.name(pending.command),
            isCheap: isCheap
        )
        records.timing.note(wait, on: timedServer)
    }

    /// Adds a finished request to the totals of its slot, its key and its interval of time.
    @inline(__always)
    private func addToTotals(
        _ pending: PendingRequest,
        replyBytes: Int,
        isError: Bool,
        latency: UInt64?,
        into records: inout TrafficRecords
    ) {
        guard !connection.isOwn else { return }
        let bytes = Int(pending.size) &+ replyBytes
        records.clients.noteKeyTraffic(pending, node: connection.node, bytes: bytes, latency: latency)
        records.timing.series.update(at: pending.time) { interval in
            interval.requests &+= 1
            if isError { interval.errors &+= 1 }
            if let latency { interval.note(latency: latency) }
        }
    }

    /// The counters of this command in the connection's conversation.
    @inline(__always)
    private mutating func statistic(
        for command: UInt16,
        in records: inout ClientRecords
    ) -> UnsafeMutablePointer<CommandStatistic> {
        if cachedCommand != command {
            cachedStatistic = records.statistics.place(connection.conversation, command: command)
            cachedCommand = command
        }
        return records.statistics[cachedStatistic]
    }

    // MARK: Listing

    /// Gives the listed requests that the server has queued their outcome.
    mutating func endListedTransaction(as outcome: ListedRequest.Outcome, in listing: RequestListing?) {
        for queued in listedTransaction {
            listing?.finish(queued.request, outcome: outcome, replyBytes: queued.replyBytes, at: queued.replyTime)
        }
        listedTransaction = []
    }

    /// Offers a request to the listing, which numbers the request if it selects it.
    @inline(never)
    private static func list(
        _ request: ClientRequest,
        as pending: inout PendingRequest,
        on connection: ListedRequest.Connection,
        stream: UInt32,
        into records: inout TrafficRecords
    ) {
        let traits = records.clients.commands.compactTraits(pending.command)
        let listed = ListedRequest(
            connection: connection,
            stream: Int(stream),
            command: records.clients.name(pending.command),
            database: pending.database.map(Int.init),
            time: pending.time,
            frame: Int(pending.frame)
        )
        pending.listingNumber = records.listing?.begin(listed) { request.keys(for: traits) }
    }

    /// Gives a listed request the outcome of its reply, or defers that until the end of its transaction.
    @inline(never)
    private mutating func listOutcome(
        of pending: PendingRequest,
        reply: ClientReply,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        let command = records.clients.name(pending.command)
        let outcome = reply.outcome(of: command)
        let endsTransaction = pending.special == .exec || pending.special == .reset
        if endsTransaction {
            // EXEC returns null if a watched key has changed, and an error if a command could not be queued.
            let wasExecuted = command == "EXEC" && reply.type == RESPMarker.array && outcome != .null
            // The requests of an executed transaction keep their own reply, QUEUED, as their outcome.
            endListedTransaction(as: wasExecuted ? .queued : .discarded, in: records.listing)
        }
        if outcome == .queued, pending.listingNumber != nil {
            listedTransaction.append(QueuedRequest(request: pending, replyBytes: reply.size, replyTime: moment.time))
        } else {
            records.listing?.finish(pending, outcome: outcome, replyBytes: reply.size, at: moment.time)
        }
    }
}
