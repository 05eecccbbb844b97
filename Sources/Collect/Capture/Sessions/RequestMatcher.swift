import Replication

/// Matches the replies on a client connection to its requests, and gives each request exactly one outcome.
///
/// A server replies in order, so a reply usually belongs to the oldest pending request. ``ClientState`` knows the
/// exceptions, and ``RequestRecorder`` records the results.
struct RequestMatcher {
    struct Counts {
        var commands = 0
        /// Replies that were matched to a request.
        var replies = 0
        var errors = 0
        /// Requests for keys that were answered without an error.
        var served = 0
        /// Requests that could not be matched to a reply.
        var unpaired = 0
        /// Replies that belong to no request, such as pub/sub messages.
        var unsolicited = 0
        var desyncs = 0
        var deepestPipeline = 0
    }

    private struct Refusal {
        let command: UInt16
        /// The value of `Counts.replies` after the error.
        let replyNumber: Int
    }

    var sync = SyncState()
    var state = ClientState()
    var recorder = RequestRecorder()
    /// Requests that wait for their replies.
    private(set) var queue = RequestQueue()
    private(set) var counts = Counts()
    private(set) var runs = RequestRuns()
    /// Set once the client has given up, or the connection or the capture has ended.
    private(set) var unanswered: UnansweredRequests?
    private var lastRefusal: Refusal?
    private var lastReplyTime: UInt64 = 0
    /// Nanoseconds without data before the oldest pending request; nil if no data was captured before it.
    private var idleBeforeRequest: UInt64?

    /// The oldest pending request; nil if none expects a prompt reply.
    var oldestRequest: PendingRequest? {
        guard sync.isInSync, !state.isBlocked, !state.modes.contains(.monitor) else { return nil }
        guard let oldest = queue.first?.pointee, !oldest.isBlocked, oldest.special != .quit else { return nil }
        return oldest
    }

    /// The number of pending requests; 0 if none expects a prompt reply.
    var waitingCount: Int { oldestRequest == nil ? 0 : queue.count }

    /// The command that got the last reply, if that was an error.
    var lastRefusedCommand: UInt16? {
        guard let lastRefusal, lastRefusal.replyNumber == counts.replies else { return nil }
        return lastRefusal.command
    }

    // MARK: Activity

    /// Records traffic from the client and, if it starts the only pending request, the idle time before that request.
    @inline(__always)
    mutating func noteClientData(count: Int, startsRequest: Bool, at moment: Moment, into timing: inout TimingRecords) {
        if startsRequest, queue.isEmpty {
            let isPauseKnown = sync.lastTime > 0 && moment.time >= sync.lastTime
            idleBeforeRequest = isPauseKnown ? moment.time &- sync.lastTime : nil
        }
        sync.recordActivity(.client, at: moment.time)
        if !recorder.connection.isOwn { timing.series.update(at: moment.time) { $0.bytes &+= count } }
    }

    /// Records traffic from the server, which also shows that the server is responsive.
    @inline(__always)
    mutating func noteServerData(count: Int, at moment: Moment, into timing: inout TimingRecords) {
        sync.recordActivity(.server, at: moment.time)
        if !recorder.connection.isOwn { timing.series.update(at: moment.time) { $0.bytes &+= count } }
        if let server = recorder.timedServer { timing.noteReplyData(from: server, at: moment.time) }
    }

    /// Checks whether a request that was sent in two parts had to wait for a delayed ACK.
    ///
    /// - Parameters:
    ///   - firstBytes: the size of the first part.
    ///   - pause: the nanoseconds between the two parts.
    func noteSplitRequest(firstBytes: Int, pause: UInt64, at moment: Moment, into records: inout ClientRecords) {
        guard queue.isEmpty else { return }
        let pattern = AccessPatternDetector.continuing(firstBytes, after: pause)
        records.note(pattern, conversation: recorder.connection.conversation, at: moment)
    }

    // MARK: Requests

    /// Counts a complete request, or the start of a long one, and applies it to the state of the connection.
    ///
    /// - Returns: the kind of replication stream that the request begins. If nil, the caller must `enqueue` the request.
    @inline(__always)
    mutating func read(
        _ request: ClientRequest,
        as pending: inout PendingRequest,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart.Kind? {
        count(request, as: &pending, at: moment, into: &records)
        pending.special = records.clients.commands.compactTraits(pending.command).special
        pending.isBlocked = state.blockingCount > 0

        if case .none = pending.special {
            let mustWait = pending.isBlocked || state.modes.contains(.transaction)
            if mustWait {
                let pattern = state.accessPatterns.waiting(state.modes, behind: queue.first?.pointee, at: moment)
                records.clients.note(pattern, conversation: recorder.connection.conversation, at: moment)
            }
            let leavesStateUnchanged = state.modes.isDisjoint(with: .affectingRequests)
            if leavesStateUnchanged { return nil }
        }
        let replicationKind = state.apply(
            request,
            as: &pending,
            on: recorder.connection,
            pendingCount: queue.count,
            at: moment,
            records: &records
        )
        if replicationKind != nil { recorder.finish(pending, noReply: .unmatched, at: nil, into: &records) }
        return replicationKind
    }

    /// Lets a complete request wait for its reply, unless the client has turned replies off.
    @inline(__always)
    mutating func enqueue(_ pending: PendingRequest, into records: inout TrafficRecords) {
        if pending.replies > 0 {
            queue.push(pending)
        } else {
            recorder.finish(pending, noReply: .repliesOff, at: nil, into: &records)
        }
    }

    /// Counts an invalid request, and lets it wait for its error without timing it.
    mutating func enqueueMalformed(_ request: ClientRequest, at moment: Moment, into records: inout TrafficRecords) {
        var pending = PendingRequest(moment, command: CommandTable.unknown, size: request.size)
        count(request, as: &pending, at: moment, into: &records)
        // The server may reply as soon as it has received the first byte.
        pending.end = moment.sequenceNumber(beforeLast: request.size - 1)
        pending.isBlocked = true
        queue.push(pending)
        // An invalid inline command is not reported as an access pattern.
        if request.bytes.byte(0) == RESPMarker.array {
            records.clients.note(.malformedRequest, conversation: recorder.connection.conversation, at: moment)
        }
    }

    mutating func noteDeepestPipeline() { counts.deepestPipeline = queue.count }

    /// Counts a request, which must later be finished exactly once.
    @inline(__always)
    private mutating func count(
        _ request: ClientRequest,
        as pending: inout PendingRequest,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        counts.commands &+= 1
        pending.database = state.accessPatterns.database
        recorder.begin(request, as: &pending, at: moment, into: &records)
    }

    // MARK: Replies

    /// Matches a reply to the oldest pending request, or counts it as unsolicited.
    ///
    /// - Returns: false if the reply shows that the connection was not in sync.
    mutating func match(_ reply: ClientReply, at moment: Moment, into records: inout TrafficRecords) -> Bool {
        // A PROXY header precedes all requests, so its error can only be the first reply.
        if counts.replies == 0, isRefusalOfUnseenProxyHeader(reply, proxyCommand: records.clients.proxyCommand) {
            counts.unsolicited += 1
            noteError(reply, command: records.clients.proxyCommand, at: moment, into: &records.clients)
            return true
        }
        guard let oldest = queue.first else { return consumeUnsolicited(reply, at: moment, into: &records.clients) }

        // The server can't have replied to a request that it had not acknowledged. Sequence numbers wrap around.
        let wasReceived = !moment.acknowledged.isBefore(oldest.pointee.end)
        guard wasReceived else {
            guard reply.isPushed else { return false }
            counts.unsolicited += 1
            return true
        }

        let pending = oldest.pointee
        let isOrdinary =
            pending.special == .none && reply.type != RESPMarker.push
            && state.modes.isDisjoint(with: .affectingReplies) && state.subscriptions.isEmpty
        if !isOrdinary {
            switch state.apply(reply, to: pending, on: recorder.connection, at: moment, records: &records) {
            case .lastReply:
                break
            case .oneOfSeveral:
                oldest.pointee.replies -= 1
                return true
            case .unsolicited:
                counts.unsolicited += 1
                return true
            }
        }
        queue.removeFirst()
        finish(pending, with: reply, at: moment, into: &records)
        return true
    }

    @inline(__always)
    private mutating func finish(
        _ pending: PendingRequest,
        with reply: ClientReply,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        counts.replies &+= 1
        if reply.errors > 0 {
            counts.errors += reply.errors
            if reply.isError {
                lastRefusal = Refusal(command: pending.command, replyNumber: counts.replies)
                noteError(reply, command: pending.command, at: moment, into: &records.clients)
            }
        } else {
            let hasKey = pending.slot != PendingRequest.noSlot
            if hasKey { counts.served &+= 1 }
            // A request that was sent before the previous reply is the last of a pipeline.
            let wasAlone = queue.isEmpty && pending.time >= lastReplyTime
            if hasKey, wasAlone, !pending.isBlocked { runs.note(pending) }
        }
        lastReplyTime = moment.time
        recorder.finish(pending, with: reply, marks: state.marks, at: moment, into: &records)
    }

    /// Whether the server rejects a PROXY header that a load balancer added after the capture point.
    private func isRefusalOfUnseenProxyHeader(_ reply: ClientReply, proxyCommand: UInt16) -> Bool {
        guard let bytes = reply.bytes, ProxyHeader.isRefusal(bytes, count: reply.size) else { return false }
        // A header that was captured is pending like a request, and is matched in the usual way.
        let wasHeaderCaptured = queue.first?.pointee.command == proxyCommand
        return !wasHeaderCaptured
    }

    /// Handles a reply that arrives while no request is pending.
    ///
    /// - Returns: false if a server sends such a reply only to a request, so that the connection was not in sync.
    @inline(never)
    private mutating func consumeUnsolicited(
        _ reply: ClientReply,
        at moment: Moment,
        into records: inout ClientRecords
    ) -> Bool {
        counts.unsolicited += 1
        if state.modes.contains(.monitor) || reply.isPushed { return true }
        if state.confirmSubscription(reply) { return true }
        // A server sends an error on accept or before it closes: too many clients, protected mode, protocol errors.
        guard reply.type == RESPMarker.error else { return false }
        noteError(reply, command: CommandTable.unknown, at: moment, into: &records)
        return true
    }

    private mutating func noteError(
        _ reply: ClientReply,
        command: UInt16,
        at moment: Moment,
        into records: inout ClientRecords
    ) {
        guard let error = ErrorLine(reply) else { return }
        let conversation = recorder.connection.conversation
        let marks = records.note(error, command: command, conversation: conversation, user: state.user, at: moment)
        state.add(marks)
    }

    // MARK: Out of sync

    /// Finishes the pending requests as unmatched.
    mutating func loseSync(_ records: inout TrafficRecords) {
        if recorder.connection.hasBegun, sync.isInSync { counts.desyncs += 1 }
        counts.unpaired += queue.count
        finishAllPending(.unmatched, at: nil, into: &records)
        state.forgetPendingRequests()
        sync.lose()
    }

    mutating func attemptResync(at time: UInt64, isAtRest: Bool) {
        let hasPipelined = counts.deepestPipeline > 1
        sync.attemptResync(at: time, isAtRest: isAtRest, pipelines: hasPipelined, pairs: counts.replies)
    }

    /// Counts a request whose reply can't be identified.
    mutating func countUnpaired(
        _ request: ClientRequest,
        command: UInt16,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        var pending = PendingRequest(moment, command: command, size: request.size)
        count(request, as: &pending, at: moment, into: &records)
        counts.unpaired += 1
        recorder.finish(pending, noReply: .unmatched, at: nil, into: &records)
        state.applyUnpaired(request, command: command, on: recorder.connection, at: moment, records: &records.clients)
    }

    /// Counts an error whose request can't be identified.
    mutating func countUnpaired(error: ClientReply, at moment: Moment, into records: inout ClientRecords) {
        counts.errors += 1
        noteError(error, command: CommandTable.unknown, at: moment, into: &records)
    }

    // MARK: End

    /// Handles the client's FIN.
    ///
    /// A client that has been waiting has given up. One that closes right after its request, as netcat does, still reads
    /// the replies.
    mutating func noteClientClose(at close: Moment, into records: inout TrafficRecords) {
        guard let oldest = queue.first?.pointee else { return }
        let hasTimedOut = close.time > oldest.time &+ AccessPatternDetector.minTimeout
        if hasTimedOut { abandonPending(.closedByClient, at: close, into: &records) }
    }

    /// Gives each pending request its outcome when the connection or the capture has ended.
    mutating func end(_ reason: NoReplyReason, at end: Moment, into records: inout TrafficRecords) {
        let hasAlreadyGivenUp = unanswered != nil
        if !hasAlreadyGivenUp { abandonPending(reason, at: end, into: &records) }
        finishAllPending(reason, at: end.time, into: &records)
    }

    /// Finishes the pending requests; returns the session that reads the rest of the connection.
    mutating func switchToReplication(
        _ kind: ReplicationStart.Kind,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationSession? {
        let connection = recorder.connection
        let session: ReplicationSession?
        switch kind {
        case .handshake:
            session = state.replica
        case .answered:
            session = connection.replicationSession(ReplicationDecoder())
        case .slots:
            counts.unpaired += queue.count
            session = connection.replicationSession(ReplicationDecoder(unanswered: queue.count))
            session?.begin(.slots, at: moment, into: &records.replication)
        case .midStream:
            session = connection.replicationSession(.midStream)
            session?.begin(.unknown, at: moment, into: &records.replication)
        }
        finishAllPending(.unmatched, at: nil, into: &records)
        sync.lose()
        return session
    }

    mutating func free() {
        queue.free()
        state.endHandshake()
    }

    /// Records that the pending requests will not be answered in time; they stay queued, to match any late replies.
    private mutating func abandonPending(_ cause: NoReplyReason, at end: Moment, into records: inout TrafficRecords) {
        // Unmatched requests may have had replies that the capture lacks.
        guard let oldest = queue.first?.pointee, cause != .unmatched else { return }
        let command = records.clients.name(oldest.command)
        let hasLeftBlockingCommand = oldest.blocksByDesign && cause.isCausedByClient
        let reason = hasLeftBlockingCommand ? .leftBlockingCommand : cause
        // A server closes the connection instead of replying to SHUTDOWN.
        let expectsReply = command != "SHUTDOWN" && oldest.special != .quit && !state.modes.contains(.monitor)
        let isFailure = reason.isFailure && expectsReply && !recorder.connection.isOwn

        queue.forEach { pending in
            if isFailure { records.timing.series.update(at: pending.time) { $0.unanswered += 1 } }
            records.listing?.finish(pending, outcome: .noReply(reason), replyBytes: nil, at: end.time)
            // A late reply must not list the request again.
            pending.listingNumber = nil
        }

        let expectsPromptReply = expectsReply && oldestRequest != nil
        guard isFailure || expectsPromptReply else { return }
        recorder.noteWait(of: oldest, replyBytes: nil, marks: state.marks, until: end, into: &records)
        unanswered = UnansweredRequests(
            count: queue.count,
            command: command,
            mayBlock: oldest.blocksByDesign,
            time: oldest.time,
            frame: Int(oldest.frame),
            waitedSeconds: CaptureTime.seconds(from: oldest.time, to: end.time),
            idleBefore: idleBeforeRequest
        )
    }

    /// Empties the queue, and gives its requests and those of a listed transaction their outcome.
    private mutating func finishAllPending(_ reason: NoReplyReason, at end: UInt64?, into records: inout TrafficRecords)
    {
        // A server discards the open transaction of a connection that is closed. While requests are pending, one of
        // them may be the EXEC for the queued commands.
        let isDiscarded = reason.isFailure && state.modes.contains(.transaction) && queue.isEmpty
        recorder.endListedTransaction(as: isDiscarded ? .discarded : .queued, in: records.listing)
        while let pending = queue.first?.pointee {
            recorder.finish(pending, noReply: reason, at: end, into: &records)
            queue.removeFirst()
        }
    }
}
