import RESP
import Replication

/// A client connection: matches replies to requests.
///
/// Anything that can't be matched while out of sync is counted as unpaired.
struct ClientSession {
    private(set) var sync = SyncState()
    /// The client sent an invalid request: the server returns an error and closes, nothing after it is read.
    private var isBroken = false
    private(set) var modes: ClientModes = []
    private(set) var marks: ClientMarks = []
    private(set) var protocolVersion: UInt8 = 0
    /// Whether rcdoctor itself opened the connection; must be set before `begin`.
    var isOwn = false

    /// Requests that wait for their replies.
    private var queue = RequestQueue()
    private(set) var deepestPipeline = 0
    private var blockedInQueue: Int32 = 0
    private var accessPatterns = AccessPatternDetector()
    private var request = PartialValue()
    /// The long request being skipped; it is queued once complete.
    private var open: PendingRequest?
    /// The end of the last request was truncated, and further requests may have followed in the same packet.
    private(set) var mayHaveHiddenRequests = false
    private var reply = PartialValue()
    private var replyHead = ReplyHead()
    /// Where the current reply or inline command began; frame 0 for none.
    private var partialTime: UInt64 = 0
    private var partialFrame = 0

    private(set) var address = IPAddress(high: 0, low: 0)
    private(set) var server = NodeKey(address: IPAddress(high: 0, low: 0), port: 0)
    private var node: Int32 = -1
    /// Nil for rcdoctor's own connections, which are neither timed nor listed.
    private var timedServer: TimingRecords.Server?
    private var listedConnection: ListedRequest.Connection?
    /// Listed requests that the server has queued; their outcome depends on how the transaction ends.
    private var listedInTransaction: [(request: PendingRequest, replyBytes: Int, replyTime: UInt64)] = []
    /// Index of this host's conversation with this server; -1 until it is known to be a client.
    private(set) var conversation: Int32 = -1
    private var lastCommand: UInt16 = .max
    private var lastStatistic: Int32 = -1

    private(set) var commands = 0
    private(set) var replies = 0
    private(set) var errors = 0
    /// Requests for keys that were answered without an error.
    private(set) var served = 0
    /// The last command that got an error, and the number of that reply.
    private var refusal: (command: UInt16, reply: Int) = (CommandTable.unknown, -1)
    /// The authenticated ACL user, and the user of a pending AUTH or HELLO; nil if unknown.
    private var user: String?
    private var nextUser: String?
    private(set) var unpaired = 0
    private(set) var unsolicited = 0
    private(set) var desyncs = 0
    private var subscriptions = Subscriptions()
    /// Nanoseconds without data before the oldest pending request; nil if no data was captured before it.
    private var idleBeforeRequest: UInt64?
    /// Set once the client has given up, or the connection or the capture has ended.
    private(set) var unanswered: UnansweredRequests?

    /// A replica in handshake: its requests are paired with their replies like a client's, and also forwarded.
    private(set) var replica: ReplicationSession?

    /// Pending requests, except those that may block.
    var waitingCount: Int { oldestRequest == nil ? 0 : queue.count }

    /// The command that got the last reply, if that was an error.
    var lastRefused: UInt16? { refusal.reply == replies ? refusal.command : nil }

    var isBlocked: Bool { blockedInQueue > 0 }

    /// The oldest pending request; nil if none expects a prompt reply.
    var oldestRequest: PendingRequest? {
        guard sync.isInSync, blockedInQueue == 0, !modes.contains(.monitor), let first = queue.first?.pointee,
            !first.isBlocked, first.special != .quit
        else { return nil }
        return first
    }

    // MARK: Begin and end

    /// Nothing is in flight: the first reply belongs to the first request.
    mutating func markInSync() { sync.begin() }

    /// The TCP handshake was seen.
    mutating func noteHandshake() {
        sync.begin()
        accessPatterns.database = 0
        user = "default"
    }

    /// Called once client and server are identified.
    mutating func begin(_ client: NodeKey, server: NodeKey, into records: inout TrafficRecords) {
        address = client.address
        self.server = server
        (node, conversation) = records.clients.begin(address, server: server, isOwn: isOwn)
        partialFrame = 0
        guard !isOwn else { return }
        timedServer = records.timing.server(at: server)
        if records.listing != nil { listedConnection = .init(client: client.text, server: server.text) }
    }

    var hasBegun: Bool { conversation >= 0 }

    /// Switches the connection to replication; returns the session that tracks it.
    mutating func switchToReplication(
        _ kind: ReplicationStart.Kind,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationSession? {
        let session: ReplicationSession?
        switch kind {
        case .handshake: session = replica
        case .answered: session = ReplicationSession(ReplicationDecoder(), replica: address, master: server)
        case .slots:
            unpaired += queue.count
            session = ReplicationSession(ReplicationDecoder(unanswered: queue.count), replica: address, master: server)
            session?.begin(.slots, at: moment, into: &records.replication)
        case .midStream:
            session = ReplicationSession(.midStream, replica: address, master: server)
            session?.begin(.unknown, at: moment, into: &records.replication)
        }
        finishPending(.unmatched, at: nil, into: &records)
        free()
        sync.lose()
        return session
    }

    mutating func free() {
        queue.free()
        dropValues()
        replica = nil
        modes.remove(.handshake)
    }

    mutating func dropValues() {
        request.drop()
        reply.drop()
        open = nil
    }

    // MARK: Buffering before the protocol is identified

    /// The inline text received so far.
    var text: UnsafeRawBufferPointer { request.bytes }

    mutating func keep(text: UnsafeRawPointer, count: Int, at moment: Moment) {
        request.keep(text, count: count)
        partialTime = moment.time
        if partialFrame == 0 { partialFrame = moment.frame }
    }

    /// Joins the buffered text with new bytes.
    mutating func drainText(
        with bytes: UnsafeRawPointer,
        count: Int,
        reader: inout RESPStream
    ) -> (UnsafeRawPointer, Int) {
        reader.join(&request, bytes: bytes, count: count)
    }

    /// The given moment, with the time and frame of the buffered text.
    func textMoment(_ moment: Moment) -> Moment {
        var first = moment
        first.time = partialTime
        first.frame = partialFrame
        return first
    }

    @inline(__always)
    private mutating func noteData(
        from side: SyncState.Side,
        count: Int,
        at moment: Moment,
        into timing: inout TimingRecords
    ) {
        sync.recordActivity(side, at: moment.time)
        if !isOwn { timing.series.update(at: moment.time) { $0.bytes &+= count } }
    }

    // MARK: Requests

    /// Parses the client's next bytes; returns the rest if the connection became a replication stream.
    mutating func consumeRequests(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        let pause = moment.time &- sync.lastTime
        if queue.isEmpty, !request.isSkipping, request.kept == 0 {
            idleBeforeRequest = sync.lastTime > 0 && moment.time >= sync.lastTime ? pause : nil
        }
        noteData(from: .client, count: count, at: moment, into: &records.timing)
        if isBroken { return nil }
        guard sync.isInSync else { return consumeUnsyncedRequests(bytes, count: count, at: moment, records: &records) }
        var base = bytes
        var length = count
        if request.isSkipping {
            switch request.resume(bytes, count: count, reader: &records.clients.reader) {
            case .incomplete: return nil
            case .malformed:
                desync(&records)
                return nil
            case .ended(let used):
                base += used
                length -= used
                endRequest(moment, left: length, into: &records)
            }
        } else if request.kept > 0 {
            if queue.isEmpty {
                records.clients.note(
                    AccessPatternDetector.continuing(request.kept, after: pause),
                    conversation: conversation,
                    at: moment
                )
            }
            (base, length) = records.clients.reader.join(&request, bytes: bytes, count: count)
        }
        var position = 0
        while position < length {
            let start = base + position
            let rest = length &- position
            let isArray = start.byte(0) == 0x2A
            let size =
                isArray
                ? records.clients.reader.request(start, count: rest) : records.clients.reader.line(start, count: rest)
            guard size > 0 else {
                if size < 0 { noteMalformedRequest(start, rest: rest, at: moment, into: &records) }
                if size < 0, isArray { records.clients.note(.malformedRequest, conversation: conversation, at: moment) }
                if size == 0 {
                    return consumePartialRequest(start, count: rest, isArray: isArray, at: moment, records: &records)
                }
                return nil
            }
            // An empty line or array gets no reply.
            if records.clients.reader.skim.count > 0 {
                var pending = PendingRequest(moment, command: records.clients.command(start, size: size), size: size)
                pending.end = moment.end &- UInt32(truncatingIfNeeded: rest &- size)
                if let stream = read(&pending, bytes: start, at: moment, records: &records) {
                    return ReplicationStart(kind: stream, bytes: start, count: rest)
                }
                enqueue(pending, records: &records)
            }
            position &+= size
        }
        if queue.count > deepestPipeline { noteDepth(&records) }
        return nil
    }

    /// Counts a complete request, or the start of one too long to keep.
    ///
    /// - Returns: the kind of replication stream that the request begins; nil for the request of a client.
    @inline(__always)
    private mutating func read(
        _ pending: inout PendingRequest,
        bytes: UnsafeRawPointer,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart.Kind? {
        count(&pending, bytes: bytes, at: moment, into: &records)
        let special = records.clients.commands.compactTraits(pending.command).special
        pending.special = special
        pending.isBlocked = isBlocked
        if isBlocked || modes.contains(.transaction), special == .none {
            let pattern = accessPatterns.waiting(modes, behind: queue.first?.pointee, at: moment)
            records.clients.note(pattern, conversation: conversation, at: moment)
        }
        if special == .none, modes.isDisjoint(with: .affectingRequests) { return nil }
        guard let stream = readSpecial(&pending, bytes: bytes, at: moment, records: &records) else { return nil }
        finish(pending, noReply: .unmatched, at: nil, into: &records)
        return stream
    }

    /// Counts the request that was just read, which must later be finished exactly once.
    @inline(__always)
    private mutating func count(
        _ pending: inout PendingRequest,
        bytes: UnsafeRawPointer,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        let traits = records.clients.commands.compactTraits(pending.command)
        let size = Int(pending.size)
        commands &+= 1
        if traits.firstKeyIndex != 0, !isOwn {
            records.clients.noteKey(&pending, command: traits, bytes: bytes, size: size, node: node)
        }
        statistic(pending.command, records: &records.clients).pointee.note(call: size, at: moment)
        pending.database = accessPatterns.database
        if let listedConnection { records.list(&pending, bytes: bytes, on: listedConnection, stream: moment.stream) }
    }

    @inline(__always)
    private mutating func enqueue(_ pending: PendingRequest, records: inout TrafficRecords) {
        guard pending.replies > 0 else { return finish(pending, noReply: .repliesOff, at: nil, into: &records) }
        queue.push(pending)
    }

    @inline(__always)
    private mutating func statistic(
        _ command: UInt16,
        records: inout ClientRecords
    ) -> UnsafeMutablePointer<CommandStatistic> {
        if lastCommand != command {
            lastStatistic = records.statistics.place(conversation, command: command)
            lastCommand = command
        }
        return records.statistics[lastStatistic]
    }

    /// A request that continues in the next segment.
    @inline(never)
    private mutating func consumePartialRequest(
        _ start: UnsafeRawPointer,
        count: Int,
        isArray: Bool,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        if !isArray || !moment.isTruncated && isBuffered(start, count: count, records: &records) {
            request.keep(start, count: count)
            return nil
        }
        // The command name is truncated, or too long to be one.
        guard records.clients.reader.argument(0, bytes: start, size: count) != nil else {
            desync(&records)
            return nil
        }
        let skim = records.clients.reader.skim
        var pending = PendingRequest(moment, command: records.clients.command(start, size: count), size: count)
        if let stream = read(&pending, bytes: start, at: moment, records: &records) {
            return ReplicationStart(kind: stream, bytes: start, count: count)
        }
        open = pending
        request.beginSkipping(start, count: count, after: skim)
        return nil
    }

    /// Whether an incomplete request is kept until its end arrives, rather than skipped.
    private func isBuffered(_ start: UnsafeRawPointer, count: Int, records: inout TrafficRecords) -> Bool {
        if count <= PartialValue.maxBufferedBytes { return true }
        // Any of the many keys of a long DEL may be the selected one.
        let selectsKeys = records.listing?.selection.keyPatterns.isEmpty == false
        guard selectsKeys, count <= PartialValue.maxSearchedBytes else { return false }
        let command = records.clients.command(start, size: count)
        return records.clients.commands.compactTraits(command).keyLayout != .single
    }

    /// A long request is complete.
    private mutating func endRequest(_ moment: Moment, left: Int, into records: inout TrafficRecords) {
        guard var pending = open else { return }
        open = nil
        pending.time = moment.time
        pending.end = moment.end &- UInt32(truncatingIfNeeded: left)
        pending.frame = UInt32(truncatingIfNeeded: moment.frame)
        let statistic = statistic(pending.command, records: &records.clients)
        statistic.pointee.note(longCall: request.skippedBytes, counted: Int(pending.size))
        pending.size = UInt32(clamping: request.skippedBytes)
        enqueue(pending, records: &records)
        if queue.count > deepestPipeline { noteDepth(&records) }
    }

    /// An invalid request gets one error reply, and the connection is closed.
    private mutating func noteMalformedRequest(
        _ start: UnsafeRawPointer,
        rest: Int,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        isBroken = true
        var pending = PendingRequest(moment, command: CommandTable.unknown, size: rest)
        count(&pending, bytes: start, at: moment, into: &records)
        pending.end = moment.end &- UInt32(truncatingIfNeeded: rest) &+ 1
        pending.isBlocked = true
        queue.push(pending)
    }

    @inline(never)
    private mutating func noteDepth(_ records: inout TrafficRecords) {
        deepestPipeline = queue.count
        if queue.count > RequestQueue.limit { desync(&records) }
    }

    /// Requests after which request and reply do not simply alternate; returns what `read` returns.
    @inline(never)
    private mutating func readSpecial(
        _ pending: inout PendingRequest,
        bytes: UnsafeRawPointer,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart.Kind? {
        let size = Int(pending.size)
        noteArguments(pending.command, bytes: bytes, size: size, at: moment, into: &records.clients)
        func isWord(_ index: Int, word: StaticString) -> Bool {
            records.clients.reader.isArgument(index, bytes: bytes, size: size, wanted: word)
        }
        let command = records.clients.commands.compactTraits(pending.command)
        let accessPattern = accessPatterns.consume(
            command,
            modes: modes,
            reader: records.clients.reader,
            bytes: bytes,
            size: size,
            at: moment
        )
        records.clients.note(accessPattern, conversation: conversation, at: moment)
        let argumentCount = records.clients.reader.skim.count
        switch pending.special {
        case .subscribe: pending.replies = UInt16(clamping: max(1, argumentCount - 1))
        case .unsubscribe:
            // One confirmation for each channel, one if there is none.
            let all = subscriptions.count(endedBy: records.clients.commands.traits[Int(pending.command)].name)
            pending.replies = UInt16(clamping: argumentCount > 1 ? argumentCount - 1 : max(1, all))
        case .client where isWord(1, word: "REPLY"):
            if isWord(2, word: "ON") { modes.subtract([.muted, .skipsNext]) }
            if isWord(2, word: "OFF") { modes.insert(.muted) }
            let isSkip = isWord(2, word: "SKIP")
            if isSkip, !modes.contains(.muted) { modes.insert(.skipsNext) }
            if isSkip || modes.contains(.muted) { pending.replies = 0 }
            return nil
        case .blocking, .wait: block(&pending)
        case .mayBlock:
            let option = records.clients.reader.optionIndex(of: "BLOCK", bytes: bytes, size: size)
            if option != nil || records.clients.reader.isIncomplete { block(&pending) }
        case .multi: modes.insert(.transaction)
        case .exec: modes.remove(.transaction)
        case .auth, .hello, .config, .acl, .migrate:
            if records.clients.noteSecret(pending, conversation: conversation, bytes: bytes, size: size, at: moment),
                pending.special == .auth || pending.special == .hello
            {
                modes.insert(.authenticated)
                nextUser = records.clients.reader.user(bytes, size: size)
            }
        // The rest of the connection is a slot migration stream.
        case .cluster where isWord(1, word: "SYNCSLOTS"): return .slots
        case .cluster:
            if isWord(1, word: "SLOTS") || isWord(1, word: "SHARDS") || isWord(1, word: "NODES") {
                records.clients.noteMapRead(conversation)
                if !isWord(1, word: "NODES") { pending.special = .slotMap }
            }
        case .replconf, .psync, .sync:
            if let isReplica = records.clients.reader.isFromReplica(bytes, size: size) {
                return .midStream(isReplica: isReplica)
            }
            marks.insert(.replica)
            if replica == nil {
                replica = ReplicationSession(
                    ReplicationDecoder(unanswered: queue.count),
                    replica: address,
                    master: server
                )
                modes.insert(.handshake)
            }
        case .quit: marks.insert(.quit)
        case .client where isWord(1, word: "SETNAME"):
            if records.clients.reader.argument(2, bytes: bytes, size: size)?.starts(with: "sentinel-".utf8) == true {
                modes.insert(.sentinel)
            }
        default: break
        }
        replica?.receive(fromReplica: true, bytes: bytes, count: size, at: moment, into: &records.replication)
        if !modes.isDisjoint(with: [.skipsNext, .muted]) { pending.replies = 0 }
        modes.remove(.skipsNext)
        return nil
    }

    /// Records commands that act on the server rather than on keys.
    private mutating func noteArguments(
        _ command: UInt16,
        bytes: UnsafeRawPointer,
        size: Int,
        at moment: Moment,
        into records: inout ClientRecords
    ) {
        let fast = records.commands.compactTraits(command)
        if fast.isAction {
            // The snap length may have cut off the hello of a Sentinel, which sends its commands in a transaction.
            let isSentinel = modes.contains(.sentinel) || moment.isTruncated && modes.contains(.transaction)
            records.noteAction(
                command,
                conversation: conversation,
                bytes: bytes,
                size: size,
                at: moment,
                isSentinel: isSentinel
            )
        } else if fast.special == .publish {
            if records.noteHello(bytes, size: size, moment: moment, at: node) { modes.insert(.sentinel) }
        } else if fast.special == .sentinel {
            records.noteSentinelQuery(bytes, size: size)
        }
    }

    /// Time spent in a blocking command, or queued behind one, doesn't count as latency.
    private mutating func block(_ pending: inout PendingRequest) {
        pending.isBlocked = true
        if modes.contains(.transaction) { pending.special = .none } else { blockedInQueue += 1 }
    }

    // MARK: Replies

    /// Parses the server's next bytes; returns the rest if the connection became a replication stream.
    mutating func consumeReplies(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        noteData(from: .server, count: count, at: moment, into: &records.timing)
        if let timedServer { records.timing.noteReplyData(from: timedServer, at: moment.time) }
        guard sync.isInSync else { return consumeUnsyncedReplies(bytes, count: count, at: moment, records: &records) }
        var base = bytes
        var length = count
        if reply.isSkipping {
            switch reply.resume(bytes, count: count, reader: &records.clients.reader) {
            case .incomplete: return nil
            case .malformed:
                desync(&records)
                return nil
            case .ended(let used):
                base += used
                length -= used
                endReply(moment, into: &records)
                guard sync.isInSync else { return nil }
            }
        } else if reply.kept > 0 {
            (base, length) = records.clients.reader.join(&reply, bytes: bytes, count: count)
        }
        var position = 0
        while position < length {
            let start = base + position
            let rest = length &- position
            if start.byte(0) == 0x24, let first = queue.first, first.pointee.special == .sync {
                return ReplicationStart(kind: .handshake, bytes: start, count: rest)
            }
            let size = records.clients.reader.reply(start, count: rest)
            if size > 0 {
                let skim = records.clients.reader.skim
                let head = ReplyHead(type: start.byte(0), count: skim.count, errors: skim.errors)
                consume(
                    start,
                    size: size,
                    head: head,
                    at: partialFrame == 0 ? moment : consumeReplyStart(moment),
                    into: &records
                )
                position &+= size
                if modes.contains(.handshake), replica?.isStream == true {
                    return ReplicationStart(kind: .handshake, bytes: start + size, count: rest - size)
                }
                guard sync.isInSync else { return nil }
            } else if size == 0, moment.isTruncated, start.byte(0) == 0x2D {
                consume(start, size: rest, head: ReplyHead(type: 0x2D, errors: 1), at: moment, into: &records)
                desyncAfterTruncation(&records)
                return nil
            } else if size == 0 {
                consumePartialReply(start, count: rest, at: moment, skim: records.clients.reader.skim)
                return nil
            } else if start.byte(0) == 0x0A, let first = queue.first?.pointee.special, first == .psync || first == .sync
            {
                // A master sends empty lines as keepalives while it saves the RDB file.
                position &+= 1
            } else {
                if StreamStart.isTLS(start, count: rest) { marks.insert(.answeredTLS) }
                desync(&records)
                return nil
            }
        }
        return nil
    }

    /// A reply that continues in the next segment.
    @inline(never)
    private mutating func consumePartialReply(
        _ start: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        skim: RESPSkim
    ) {
        if partialFrame == 0 {
            partialTime = moment.time
            partialFrame = moment.frame
        }
        let isMap = queue.first?.pointee.special == .slotMap
        if count <= (isMap ? SlotMapRecords.maxReplyBytes : PartialValue.maxBufferedBytes), !moment.isTruncated {
            return reply.keep(start, count: count)
        }
        replyHead = ReplyHead(type: start.byte(0), count: skim.count, errors: 0)
        replyHead.isMessage = ClientReply.isMessage(start, size: count, head: replyHead)
        reply.beginSkipping(start, count: count, after: skim)
    }

    /// A long reply is complete.
    private mutating func endReply(_ moment: Moment, into records: inout TrafficRecords) {
        replyHead.errors = reply.errors
        consume(nil, size: reply.skippedBytes, head: replyHead, at: consumeReplyStart(moment), into: &records)
    }

    /// A reply is timed from its first byte.
    private mutating func consumeReplyStart(_ moment: Moment) -> Moment {
        var first = moment
        first.time = partialTime
        first.frame = partialFrame
        partialFrame = 0
        return first
    }

    /// One complete reply; `bytes` is nil if it was too long to keep.
    private mutating func consume(
        _ bytes: UnsafeRawPointer?,
        size: Int,
        head: ReplyHead,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        // The server rejects a PROXY header, which a load balancer added and the capture may not contain.
        if replies == 0, let bytes, ProxyHeader.isRefusal(bytes, count: size),
            queue.first?.pointee.command != records.clients.proxyCommand
        {
            unsolicited += 1
            return consumeError(
                records.clients.proxyCommand,
                bytes: bytes,
                size: size,
                at: moment,
                into: &records.clients
            )
        }
        guard let waiting = queue.first else {
            return consumeUnsolicited(bytes, size: size, head: head, at: moment, into: &records)
        }
        // The server can't have replied to what it had not received.
        guard Int32(bitPattern: moment.acknowledged &- waiting.pointee.end) >= 0 else {
            if ClientReply.isPushed(bytes, size: size, head: head) { unsolicited += 1 } else { markUncertain(&records) }
            return
        }
        let pending = waiting.pointee
        if head.type == 0x3E || pending.special != .none || !modes.isDisjoint(with: .affectingReplies)
            || !subscriptions.isEmpty
        {
            guard completes(waiting, bytes: bytes, size: size, head: head, at: moment, records: &records) else {
                return
            }
        }
        queue.removeFirst()
        replies &+= 1
        records.clients.notePair(pending, bytes: bytes, size: size)
        let statistic = statistic(pending.command, records: &records.clients)
        statistic.pointee.note(reply: size, at: moment)
        if size <= 5, head.errors == 0, let bytes, ClientReply.isNullOrEmpty(bytes) {
            statistic.pointee.misses &+= 1
        } else if head.errors == 0 {
            statistic.pointee.lastSuccessTime = moment.time
        }
        if head.errors > 0 {
            statistic.pointee.errors += head.errors
            errors += head.errors
            if head.type == 0x2D || head.type == 0x21 {
                refusal = (pending.command, replies)
                consumeError(pending.command, bytes: bytes, size: size, at: moment, into: &records.clients)
            }
        } else if pending.slot != PendingRequest.noSlot {
            served &+= 1
            if pending.effect != .none, hasBegun {
                records.clients.noteOutcome(pending, conversation: conversation, bytes: bytes, size: size, at: moment)
            }
        }
        let isTimed = (!pending.isBlocked || pending.special == .wait) && moment.time >= pending.time
        let latency = isTimed ? moment.time &- pending.time : nil
        if let latency {
            statistic.pointee.note(latency: latency, at: moment)
            if latency > records.clients.slowThreshold, !pending.isBlocked {
                records.clients.noteSlow(pending, conversation: conversation, latency: latency, size: size, at: moment)
            }
            if latency >= TimingRecords.minStall { noteWait(pending, replyBytes: size, until: moment, into: &records) }
        }
        addToTotals(pending, replyBytes: size, isError: head.errors > 0, latency: latency, records: &records)
        if pending.listingNumber != nil || !listedInTransaction.isEmpty {
            list(pending, reply: bytes, size: size, head: head, at: moment, into: &records)
        }
    }

    /// Passes the outcome of an answered request to the listing.
    @inline(never)
    private mutating func list(
        _ pending: PendingRequest,
        reply: UnsafeRawPointer?,
        size: Int,
        head: ReplyHead,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        let command = records.clients.name(pending.command)
        let outcome = ClientReply.outcome(reply, size: size, head: head, command: command)
        if pending.special == .exec || pending.special == .reset {
            // EXEC returns null if a watched key has changed, and an error if a command could not be queued.
            let wasExecuted = command == "EXEC" && head.type == 0x2A && outcome != .null
            endListedTransaction(as: wasExecuted ? .queued : .discarded, in: records.listing)
        }
        guard outcome == .queued, pending.listingNumber != nil else {
            records.listing?.finish(pending, outcome: outcome, replyBytes: size, at: moment.time)
            return
        }
        listedInTransaction.append((pending, replyBytes: size, replyTime: moment.time))
    }

    private mutating func endListedTransaction(as outcome: ListedRequest.Outcome, in listing: RequestListing?) {
        for (request, replyBytes, replyTime) in listedInTransaction {
            listing?.finish(request, outcome: outcome, replyBytes: replyBytes, at: replyTime)
        }
        listedInTransaction = []
    }

    private mutating func consumeError(
        _ command: UInt16,
        bytes: UnsafeRawPointer?,
        size: Int,
        at moment: Moment,
        into records: inout ClientRecords
    ) {
        guard let bytes, hasBegun else { return }
        marks.formUnion(
            records.noteError(command, conversation: conversation, bytes: bytes, size: size, at: moment, user: user)
        )
    }

    /// Whether this reply completes the first waiting request, when replies and requests are not one to one.
    @inline(never)
    private mutating func completes(
        _ waiting: UnsafeMutablePointer<PendingRequest>,
        bytes: UnsafeRawPointer?,
        size: Int,
        head: ReplyHead,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> Bool {
        let special = waiting.pointee.special
        if special == .subscribe || special == .unsubscribe, head.errors == 0 || head.type != 0x2D {
            if subscriptions.confirm(bytes, size: size, head: head) {
                guard waiting.pointee.replies > 1 else { return true }
                waiting.pointee.replies -= 1
                return false
            }
            if head.type == 0x2B { return true }  // QUEUED
            unsolicited += 1
            return false
        }
        let isMonitored =
            modes.contains(.monitor) && head.type == 0x2B && size > 2
            && bytes.map { $0.byte(1) &- 0x30 < 10 } == true
        if isMonitored || ClientReply.isPushed(bytes, size: size, head: head) {
            unsolicited += 1
            return false
        }
        if special == .auth || special == .hello, modes.contains(.authenticated), head.errors == 0 { user = nextUser }
        switch special {
        case .slotMap where head.type == 0x2A:
            if let bytes, hasBegun, !isOwn {
                records.clients.slotMaps.note(
                    UnsafeRawBufferPointer(start: bytes, count: size),
                    conversation: conversation,
                    at: moment
                )
            }
        case .monitor where head.type == 0x2B: modes.insert(.monitor)
        case .reset where head.type == 0x2B:
            modes = modes.intersection([.authenticated])
            subscriptions = Subscriptions()
            protocolVersion = 2
        case .hello where head.type == 0x25: protocolVersion = 3
        case .exec where head.errors == 0:
            if let bytes, hasBegun, ClientReply.isNull(bytes, size: size) {
                records.clients.noteAbortedTransaction(waiting.pointee.command, conversation: conversation, at: moment)
            }
        case .blocking, .mayBlock, .wait: if waiting.pointee.isBlocked, blockedInQueue > 0 { blockedInQueue -= 1 }
        default: break
        }
        if modes.contains(.handshake) {
            if let bytes {
                replica?.receive(fromReplica: false, bytes: bytes, count: size, at: moment, into: &records.replication)
            } else {
                // A master never sends this.
                replica = nil
                modes.remove(.handshake)
            }
        }
        return true
    }

    /// An unsolicited reply.
    @inline(never)
    private mutating func consumeUnsolicited(
        _ bytes: UnsafeRawPointer?,
        size: Int,
        head: ReplyHead,
        at moment: Moment,
        into records: inout TrafficRecords
    ) {
        unsolicited += 1
        if modes.contains(.monitor) || ClientReply.isPushed(bytes, size: size, head: head) { return }
        if subscriptions.confirm(bytes, size: size, head: head) { return }
        // Sent on accept, or before the server closes: too many clients, protected mode, protocol errors.
        guard head.type == 0x2D else { return markUncertain(&records) }
        consumeError(CommandTable.unknown, bytes: bytes, size: size, at: moment, into: &records.clients)
    }

    // MARK: Outcomes

    /// Handles the client's FIN: a client that has been waiting has given up, and will not read a late reply.
    ///
    /// A client that closes right after its request, as netcat does, still reads the replies.
    mutating func noteClientClose(at close: Moment, into records: inout TrafficRecords) {
        guard let oldest = queue.first?.pointee, close.time > oldest.time &+ AccessPatternDetector.minTimeout
        else { return }
        abandonPending(.closedByClient, at: close, into: &records)
    }

    /// Gives each pending request its outcome when the connection or the capture has ended.
    mutating func end(_ reason: NoReplyReason, at end: Moment, into records: inout TrafficRecords) {
        if let incomplete = open {
            open = nil
            enqueue(incomplete, records: &records)
        }
        if unanswered == nil { abandonPending(reason, at: end, into: &records) }
        finishPending(reason, at: end.time, into: &records)
    }

    /// Records that the pending requests will not be answered in time; they stay queued, to pair any late replies.
    private mutating func abandonPending(_ reason: NoReplyReason, at end: Moment, into records: inout TrafficRecords) {
        guard let oldest = queue.first?.pointee, reason != .unmatched else { return }
        let command = records.clients.name(oldest.command)
        let leftBlockingCommand = oldest.blocksByDesign && reason.isCausedByClient
        let reason = leftBlockingCommand ? .leftBlockingCommand : reason
        // A server closes the connection instead of replying to SHUTDOWN.
        let expectsReply = command != "SHUTDOWN" && oldest.special != .quit && !modes.contains(.monitor)
        let isFailure = reason.isFailure && expectsReply && !isOwn
        queue.forEach { pending in
            if isFailure { records.timing.series.update(at: pending.time) { $0.unanswered += 1 } }
            records.listing?.finish(pending, outcome: .noReply(reason), replyBytes: nil, at: end.time)
            pending.listingNumber = nil
        }
        guard isFailure || oldestRequest != nil && expectsReply else { return }
        noteWait(oldest, replyBytes: nil, until: end, into: &records)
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

    /// Finishes and removes all pending requests.
    private mutating func finishPending(_ reason: NoReplyReason, at end: UInt64?, into records: inout TrafficRecords) {
        // A server discards the open transaction of a connection that ends.
        let isDiscarded = reason.isFailure && modes.contains(.transaction) && queue.isEmpty
        endListedTransaction(as: isDiscarded ? .discarded : .queued, in: records.listing)
        while let pending = queue.first?.pointee {
            finish(pending, noReply: reason, at: end, into: &records)
            queue.removeFirst()
        }
        if let open { finish(open, noReply: reason, at: end, into: &records) }
        open = nil
    }

    @inline(never)
    private mutating func finish(
        _ pending: PendingRequest,
        noReply reason: NoReplyReason,
        at end: UInt64?,
        into records: inout TrafficRecords
    ) {
        addToTotals(pending, replyBytes: 0, isError: false, latency: nil, records: &records)
        records.listing?.finish(
            pending,
            outcome: .noReply(reason),
            replyBytes: nil,
            at: reason == .unmatched ? nil : end
        )
    }

    @inline(__always)
    private func addToTotals(
        _ pending: PendingRequest,
        replyBytes: Int,
        isError: Bool,
        latency: UInt64?,
        records: inout TrafficRecords
    ) {
        guard !isOwn else { return }
        let bytes = Int(pending.size) &+ replyBytes
        records.clients.noteKeyTraffic(pending, node: node, bytes: bytes, latency: latency)
        records.timing.series.update(at: pending.time) { interval in
            interval.requests &+= 1
            if isError { interval.errors &+= 1 }
            if let latency { interval.note(latency: latency) }
        }
    }

    /// Counts a wait toward a stall of the server; `replyBytes` is nil if no reply came.
    @inline(never)
    private mutating func noteWait(
        _ pending: PendingRequest,
        replyBytes: Int?,
        until end: Moment,
        into records: inout TrafficRecords
    ) {
        // An unknown command may block by design, and a replica's request waits for a background save.
        let mayBlock = pending.isBlocked || pending.command == CommandTable.unknown || marks.contains(.replica)
        guard let timedServer, !mayBlock, end.time > pending.time else { return }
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

    // MARK: Synchronization

    /// Handles bytes that are missing from the capture.
    mutating func skipHole(fromClient: Bool, count: Int, at moment: Moment, into records: inout TrafficRecords) {
        // A truncated packet still shows whether requests and replies alternate.
        if moment.isTruncated, !sync.isInSync { return }
        guard sync.isInSync, !modes.contains(.handshake) else { return desync(&records) }
        switch fromClient ? request.skipHole(count) : reply.skipHole(count) {
        case .incomplete: break
        case .ended where fromClient:
            // The time of a missing packet is not known.
            if !moment.isTruncated { open?.isBlocked = true }
            endRequest(moment, left: 0, into: &records)
        case .ended: endReply(moment, into: &records)
        // The end of the value is unknown, but its start is enough to pair it.
        case .malformed where moment.isTruncated && fromClient && open != nil:
            endRequest(moment, left: count - 1, into: &records)
            mayHaveHiddenRequests = true
        case .malformed where moment.isTruncated && !fromClient && reply.isSkipping:
            endReply(moment, into: &records)
            desyncAfterTruncation(&records)
        case .malformed: desync(&records)
        }
    }

    /// Loses sync, because the end of a request or reply was not captured.
    private mutating func desyncAfterTruncation(_ records: inout TrafficRecords) {
        let isAnswered = sync.isInSync && queue.isEmpty
        desync(&records)
        if isAnswered { sync.markAnswered() }
    }

    /// Pending requests can no longer be matched to replies.
    @inline(never)
    mutating func desync(_ records: inout TrafficRecords) {
        if hasBegun, sync.isInSync { desyncs += 1 }
        unpaired += queue.count
        finishPending(.unmatched, at: nil, into: &records)
        blockedInQueue = 0
        mayHaveHiddenRequests = false
        replica = nil
        sync.lose()
        modes.subtract([.skipsNext, .transaction, .handshake])
        dropValues()
        partialFrame = 0
    }

    private mutating func markUncertain(_ records: inout TrafficRecords) {
        sync.markUncertain()
        desync(&records)
    }

    /// Resynchronizes if the client's next bytes start a request that is certain to get the next reply.
    ///
    /// - Parameter isAtRest: each side has received all that the other one sent before.
    mutating func resync(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        isAtRest: Bool,
        records: inout TrafficRecords
    ) {
        guard !isBroken else { return }
        if mayHaveHiddenRequests { desyncAfterTruncation(&records) }
        let isAtRest = isAtRest && StreamStart.isRequest(bytes, count: count)
        sync.attemptResync(at: moment.time, isAtRest: isAtRest, pipelines: deepestPipeline > 1, pairs: replies)
        guard sync.isInSync else { return }
        dropValues()
        partialFrame = 0
    }

    /// Visible requests whose replies can't be matched: counted, never paired.
    @inline(never)
    private mutating func consumeUnsyncedRequests(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        var position = 0
        while StreamStart.isRequest(bytes + position, count: count - position) {
            let start = bytes + position
            var size = records.clients.reader.request(start, count: count - position)
            if size == 0, moment.isTruncated { size = count - position }
            guard size > 0, records.clients.reader.skim.recordedArguments > 0 else { return nil }
            let command = records.clients.command(start, size: size)
            // A value may hold something that looks like a request.
            guard command != CommandTable.unknown else { return nil }
            if records.clients.reader.isFromReplica(start, size: size) == true {
                return ReplicationStart(kind: .midStream(isReplica: true), bytes: start, count: count - position)
            }
            var request = PendingRequest(moment, command: command, size: size)
            self.count(&request, bytes: start, at: moment, into: &records)
            finish(request, noReply: .unmatched, at: nil, into: &records)
            noteArguments(command, bytes: start, size: size, at: moment, into: &records.clients)
            if records.clients.commands.compactTraits(command).special == .quit { marks.insert(.quit) }
            unpaired += 1
            position += size
        }
        return nil
    }

    /// A replica's ACK or a master's sync reply reveals a replication stream mistaken for a client; otherwise only
    /// errors can be recognized, but not attributed.
    @inline(never)
    private mutating func consumeUnsyncedReplies(
        _ bytes: UnsafeRawPointer,
        count: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart? {
        if StreamStart.isResync(bytes, count: count) {
            return ReplicationStart(kind: .answered, bytes: bytes, count: count)
        }
        if records.clients.reader.isFromReplica(bytes, size: count) == true {
            return ReplicationStart(kind: .midStream(isReplica: true), bytes: bytes, count: count)
        }
        guard count < 1024, bytes.byte(0) == 0x2D, StreamStart.isReply(bytes, count: count),
            bytes.byte(count - 1) == 0x0A || moment.isTruncated
        else { return nil }
        var position = 0
        while position < count {
            var size = records.clients.reader.reply(bytes + position, count: count - position)
            if size == 0, moment.isTruncated { size = count - position }
            guard size > 0 else { return nil }
            if bytes.byte(position) == 0x2D {
                errors += 1
                consumeError(
                    CommandTable.unknown,
                    bytes: bytes + position,
                    size: size,
                    at: moment,
                    into: &records.clients
                )
            }
            position += size
        }
        return nil
    }
}
