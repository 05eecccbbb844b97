import Replication

/// The state that commands give a client connection: its user, transaction, subscriptions and reply mode.
///
/// It determines how many replies a request gets, and which replies belong to no request.
struct ClientState {
    /// How a reply relates to the oldest pending request.
    enum ReplyRole {
        case lastReply
        /// A confirmation of SUBSCRIBE or UNSUBSCRIBE that further ones follow.
        case oneOfSeveral
        case unsolicited
    }

    private(set) var modes: ClientModes = []
    private(set) var marks: ClientMarks = []
    /// Whether HELLO has switched the connection to RESP3.
    private(set) var usesRESP3 = false
    /// The authenticated ACL user; nil if unknown.
    private(set) var user: String?
    /// The user of a pending AUTH or HELLO; nil if unknown.
    private var requestedUser: String?
    private(set) var subscriptions = Subscriptions()
    private(set) var accessPatterns = AccessPatternDetector()
    /// The number of pending requests that block, such as BLPOP.
    private(set) var blockingCount = 0
    /// Set during the handshake of a replica, whose requests and replies it also receives.
    private(set) var replica: ReplicationSession?

    var isBlocked: Bool { blockingCount > 0 }

    /// Sets the user and the database of a new connection.
    mutating func assumeDefaults() {
        accessPatterns.database = 0
        user = "default"
    }

    mutating func add(_ newMarks: ClientMarks) { marks.formUnion(newMarks) }

    /// Clears what depends on the pending requests, after sync was lost.
    mutating func forgetPendingRequests() {
        blockingCount = 0
        modes.subtract([.skipsNext, .transaction])
        endHandshake()
    }

    mutating func endHandshake() {
        replica = nil
        modes.remove(.handshake)
    }

    // MARK: Requests

    /// Applies a special command, or any command in a mode that affects requests.
    ///
    /// - Parameter pendingCount: the number of earlier requests that have no reply yet.
    /// - Returns: the kind of replication stream that the request begins; nil for the request of a client.
    @inline(never)
    mutating func apply(
        _ request: ClientRequest,
        as pending: inout PendingRequest,
        on connection: ClientConnection,
        pendingCount: Int,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplicationStart.Kind? {
        noteServerCommand(request, command: pending.command, on: connection, at: moment, into: &records.clients)
        let traits = records.clients.commands.compactTraits(pending.command)
        let pattern = accessPatterns.consume(request, command: traits, modes: modes, at: moment)
        records.clients.note(pattern, conversation: connection.conversation, at: moment)

        switch pending.special {
        case .client where request.hasWord("REPLY", at: 1):
            setReplyMode(request, as: &pending)
            return nil
        case .cluster where request.hasWord("SYNCSLOTS", at: 1):
            // The connection carries a slot migration from here on.
            return .slots
        case .replconf, .psync, .sync:
            // REPLCONF ACK and GETACK occur only in a stream that is already running.
            if let isReplica = records.clients.reader.isFromReplica(request.bytes, size: request.size) {
                return .midStream(isReplica: isReplica)
            }
            beginHandshake(on: connection, pendingCount: pendingCount)
        default:
            applyClientCommand(request, as: &pending, on: connection, at: moment, records: &records.clients)
        }

        // During a handshake, the replication session reads each request too.
        replica?.receive(
            fromReplica: true,
            bytes: request.bytes,
            count: request.size,
            at: moment,
            into: &records.replication
        )
        let isReplyOff = modes.contains(.skipsNext) || modes.contains(.muted)
        if isReplyOff { pending.replies = 0 }
        modes.remove(.skipsNext)
        return nil
    }

    /// Applies the effects of a request that do not depend on the order of replies.
    mutating func applyUnpaired(
        _ request: ClientRequest,
        command: UInt16,
        on connection: ClientConnection,
        at moment: Moment,
        records: inout ClientRecords
    ) {
        noteServerCommand(request, command: command, on: connection, at: moment, into: &records)
        if records.commands.compactTraits(command).special == .quit { marks.insert(.quit) }
    }

    /// Applies a command that subscribes, blocks, authenticates or otherwise changes how the connection is read.
    private mutating func applyClientCommand(
        _ request: ClientRequest,
        as pending: inout PendingRequest,
        on connection: ClientConnection,
        at moment: Moment,
        records: inout ClientRecords
    ) {
        switch pending.special {
        case .subscribe, .unsubscribe:
            pending.replies = UInt16(clamping: confirmationCount(for: request, as: pending, records: records))
        case .blocking, .wait:
            block(&pending)
        case .mayBlock:
            // The part of the request that is missing may contain BLOCK.
            if request.hasOption("BLOCK") || request.isIncomplete { block(&pending) }
        case .multi:
            modes.insert(.transaction)
        case .exec:
            modes.remove(.transaction)
        case .auth, .hello, .config, .acl, .migrate:
            guard request.containsPassword(as: pending.special) else { break }
            records.notePassword(in: request, as: pending, conversation: connection.conversation, at: moment)
            if pending.special.authenticates {
                modes.insert(.authenticated)
                requestedUser = request.user
            }
        case .cluster where request.hasWord("SLOTS", at: 1) || request.hasWord("SHARDS", at: 1):
            records.noteMapRead(connection.conversation)
            pending.special = .slotMap
        case .cluster where request.hasWord("NODES", at: 1):
            records.noteMapRead(connection.conversation)
        case .client where request.hasWord("SETNAME", at: 1):
            // A Sentinel names its connections `sentinel-<ID>-cmd` and `sentinel-<ID>-pubsub`.
            if let name = request.argument(2), name.starts(with: "sentinel-".utf8) { modes.insert(.sentinel) }
        case .quit:
            marks.insert(.quit)
        default:
            break
        }
    }

    /// The number of replies to SUBSCRIBE or UNSUBSCRIBE: one for each channel, and one if there is no channel.
    private func confirmationCount(
        for request: ClientRequest,
        as pending: PendingRequest,
        records: borrowing ClientRecords
    ) -> Int {
        let namedChannels = request.argumentCount - 1
        if namedChannels > 0 { return namedChannels }
        guard pending.special == .unsubscribe else { return 1 }
        // Without arguments, UNSUBSCRIBE ends all subscriptions of its kind.
        return max(1, subscriptions.count(endedBy: records.name(pending.command)))
    }

    /// Applies CLIENT REPLY ON, OFF or SKIP; of these, only ON gets a reply.
    private mutating func setReplyMode(_ request: ClientRequest, as pending: inout PendingRequest) {
        if request.hasWord("ON", at: 2) {
            modes.subtract([.muted, .skipsNext])
        } else if request.hasWord("OFF", at: 2) {
            modes.insert(.muted)
        } else if request.hasWord("SKIP", at: 2) {
            if !modes.contains(.muted) { modes.insert(.skipsNext) }
            pending.replies = 0
        }
        if modes.contains(.muted) { pending.replies = 0 }
    }

    /// Marks a blocking command, so that neither its wait nor that of the requests behind it counts as latency.
    private mutating func block(_ pending: inout PendingRequest) {
        pending.isBlocked = true
        if modes.contains(.transaction) {
            // The server only queues the command, and replies at once.
            pending.special = .none
        } else {
            blockingCount += 1
        }
    }

    /// Marks the client as a replica, and starts to decode its handshake unless that has already begun.
    private mutating func beginHandshake(on connection: ClientConnection, pendingCount: Int) {
        marks.insert(.replica)
        guard replica == nil else { return }
        replica = connection.replicationSession(ReplicationDecoder(unanswered: pendingCount))
        modes.insert(.handshake)
    }

    /// Records an administrative command, or a Sentinel's hello or query; a hello marks the client as a Sentinel.
    private mutating func noteServerCommand(
        _ request: ClientRequest,
        command: UInt16,
        on connection: ClientConnection,
        at moment: Moment,
        into records: inout ClientRecords
    ) {
        let traits = records.commands.compactTraits(command)
        if traits.isAction {
            // The snap length may have cut off the hello that identifies a Sentinel. A transaction is then the only
            // sign, because a Sentinel sends its commands in one.
            let isProbablySentinel = moment.isTruncated && modes.contains(.transaction)
            let isSentinel = modes.contains(.sentinel) || isProbablySentinel
            let conversation = connection.conversation
            records.noteAction(
                request,
                command: command,
                conversation: conversation,
                isSentinel: isSentinel,
                at: moment
            )
        } else if traits.special == .publish {
            let isHello = records.noteSentinelHello(request, node: connection.node, at: moment)
            if isHello { modes.insert(.sentinel) }
        } else if traits.special == .sentinel {
            records.noteSentinelQuery(request)
        }
    }

    // MARK: Replies

    /// Determines whether a reply belongs to the oldest pending request, and if so applies the result of that request.
    @inline(never)
    mutating func apply(
        _ reply: ClientReply,
        to oldest: PendingRequest,
        on connection: ClientConnection,
        at moment: Moment,
        records: inout TrafficRecords
    ) -> ReplyRole {
        let changesSubscriptions = oldest.special == .subscribe || oldest.special == .unsubscribe
        let isRefused = reply.errors > 0 && reply.type == RESPMarker.error
        if changesSubscriptions, !isRefused { return applyConfirmation(reply, to: oldest) }

        let isMonitorOutput = modes.contains(.monitor) && reply.isMonitorLine
        if isMonitorOutput || reply.isPushed { return .unsolicited }

        applyResult(reply, of: oldest, on: connection, at: moment, records: &records.clients)
        if modes.contains(.handshake) { forwardToReplica(reply, at: moment, into: &records.replication) }
        return .lastReply
    }

    /// Updates the subscriptions from a confirmation; returns false for any other reply.
    mutating func confirmSubscription(_ reply: ClientReply) -> Bool { subscriptions.confirm(reply) }

    /// Classifies a reply that arrives while SUBSCRIBE or UNSUBSCRIBE is pending, and updates the subscriptions.
    private mutating func applyConfirmation(_ reply: ClientReply, to request: PendingRequest) -> ReplyRole {
        if subscriptions.confirm(reply) { return request.replies > 1 ? .oneOfSeveral : .lastReply }
        let isQueuedInTransaction = reply.type == RESPMarker.simpleString
        return isQueuedInTransaction ? .lastReply : .unsolicited
    }

    /// Applies the effects of a request that take place only with its reply.
    private mutating func applyResult(
        _ reply: ClientReply,
        of request: PendingRequest,
        on connection: ClientConnection,
        at moment: Moment,
        records: inout ClientRecords
    ) {
        // HELLO may come without a password.
        let hasSentPassword = request.special.authenticates && modes.contains(.authenticated)
        if hasSentPassword, reply.errors == 0 { user = requestedUser }
        switch request.special {
        case .hello where reply.type == RESPMarker.map:
            usesRESP3 = true
        case .monitor where reply.type == RESPMarker.simpleString:
            modes.insert(.monitor)
        case .reset where reply.type == RESPMarker.simpleString:
            // RESET ends all modes. `authenticated` stays, because it only records that a password was sent.
            modes.formIntersection(.authenticated)
            subscriptions = Subscriptions()
            usesRESP3 = false
        case .blocking, .mayBlock, .wait:
            if request.isBlocked, blockingCount > 0 { blockingCount -= 1 }
        case .exec where reply.errors == 0 && reply.isNullArray:
            records.noteAbortedTransaction(request.command, conversation: connection.conversation, at: moment)
        case .publish where reply.type == RESPMarker.integer && reply.isMissOrZero && !modes.contains(.sentinel):
            records.note(.unheardPublish, conversation: connection.conversation, at: moment)
        case .info where modes.contains(.sentinel):
            guard let bytes = reply.bytes else { break }
            records.replicas.note(
                UnsafeRawBufferPointer(start: bytes, count: reply.size),
                from: connection.server,
                at: moment
            )
        case .slotMap where reply.type == RESPMarker.array:
            guard let bytes = reply.bytes, !connection.isOwn else { break }
            let slotMap = UnsafeRawBufferPointer(start: bytes, count: reply.size)
            records.slotMaps.note(slotMap, conversation: connection.conversation, at: moment)
        default:
            break
        }
    }

    private mutating func forwardToReplica(
        _ reply: ClientReply,
        at moment: Moment,
        into records: inout ReplicationRecords
    ) {
        // A master never sends a long reply during a handshake.
        guard let bytes = reply.bytes else { return endHandshake() }
        replica?.receive(fromReplica: false, bytes: bytes, count: reply.size, at: moment, into: &records)
    }
}
