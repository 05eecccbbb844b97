import ClusterModel
import RESP

/// What clients did, on all connections: commands, keys, errors, redirections, plain-text passwords.
///
/// Inner-loop counters use plain memory. Tables have limits and report when they are full.
struct ClientRecords: ~Copyable {
    struct AccessPatternKey: Hashable {
        let conversation: Int32
        let accessPattern: AccessPattern
    }

    /// The most bytes of an argument that is treated as a key, a host name or the text of an action.
    private static let maxNameLength = 255
    private static let runIDLength = 40

    var reader = RESPStream()
    private(set) var commands: CommandTable
    var conversations = ConversationTable()
    var statistics = StatisticTable()
    /// Nil if key names are not kept.
    private(set) var keys: KeyTable?
    private var locations = KeyLocations()
    private(set) var errors = ErrorRecords()
    private(set) var authentication = AuthenticationRecords()
    private(set) var accessPatterns: [AccessPatternKey: Occurrences] = [:]
    var slotMaps = SlotMapRecords()
    var replicas = ReplicaRecords()
    private(set) var actions = ActionRecords()
    private(set) var sentinels = SentinelRecords()
    private(set) var slow = SlowRequests()
    /// Keeps every pair; unbounded, so for tests only.
    var pairs: [RequestReplyPair]?

    /// The pseudo-command for a PROXY protocol header, which servers mistake for a command.
    let proxyCommand: UInt16

    init(keepsUserData: Bool) {
        var commands = CommandTable()
        let name: StaticString = "PROXY"
        proxyCommand = commands.number(name.utf8Start, count: name.utf8CodeUnitCount)
        self.commands = commands
        keys = keepsUserData ? KeyTable() : nil
    }

    /// Whether a limit was reached, so that some numbers are too small.
    var isIncomplete: Bool {
        conversations.isIncomplete || errors.isIncomplete || authentication.isIncomplete || statistics.isFull
            || slotMaps.isFull || replicas.isFull || sentinels.isFull || actions.isFull
    }

    /// Whether the conversation consists of rcdoctor's own connections.
    func isOwn(_ conversation: Int32) -> Bool { conversations[conversation].pointee.isOwn }

    // MARK: Commands

    /// The number of a request's command, or of its subcommand if the command has subcommands.
    @inline(__always)
    mutating func command(of request: ClientRequest) -> UInt16 {
        guard let name = request.argument(0), let nameStart = name.baseAddress else { return CommandTable.unknown }
        let command = commands.number(nameStart, count: name.count)
        guard commands.compactTraits(command).isContainer else { return command }
        guard let subcommand = request.argument(1), let subcommandStart = subcommand.baseAddress else { return command }
        return commands.number(command, word: subcommandStart, count: subcommand.count)
    }

    /// The name of a command in capitals, with its subcommand.
    func name(_ command: UInt16) -> String { commands.traits[Int(command)].name }

    mutating func isCommand(_ name: UnsafeRawPointer, count: Int) -> Bool {
        commands.number(name, count: count) != CommandTable.unknown
    }

    // MARK: Keys

    /// Counts the access to a request's first key, and stores the slot and the hash of that key in `pending`.
    @inline(__always)
    mutating func noteKey(
        of request: ClientRequest,
        as pending: inout PendingRequest,
        command: CommandTable.CompactTraits,
        node: Int32
    ) {
        guard let index = request.firstKeyIndex(for: command), let key = request.argument(index),
            let keyStart = key.baseAddress
        else { return }
        let slotAndFlag = HashSlot.slotWithTagFlag(of: keyStart, count: key.count)
        let tagFlag = slotAndFlag & HashSlot.tagged
        pending.slot = UInt16(truncatingIfNeeded: slotAndFlag &- tagFlag)

        // MIGRATE and RESTORE-ASKING only move the key. Their `firstKeyIndex` is `migratingKey` or below.
        let isClientAccess = command.firstKeyIndex > CommandTable.migratingKey
        if isClientAccess {
            conversations.nodes[Int(node)].pointee.count(pending.slot, write: command.writes, isTagged: tagFlag != 0)
        }
        // Counts the access by key name, if names are kept.
        if let hash = keys?.note(key, slot: pending.slot, isWrite: command.writes, frame: Int(pending.frame)) {
            pending.key = hash
        }
        // Locations may be tracked for only a sample of the slots.
        if locations.tracks(pending.slot) { track(key, of: request, as: &pending) }
    }

    /// Adds the size and latency of a finished request to the totals of its slot and key.
    @inline(__always)
    mutating func noteKeyTraffic(_ request: PendingRequest, node: Int32, bytes: Int, latency: UInt64?) {
        guard request.slot != PendingRequest.noSlot else { return }
        conversations.nodes[Int(node)].pointee.count(bytes: bytes, in: request.slot)
        keys?.finish(request.key, bytes: bytes, latency: latency)
    }

    /// Stores the hash of the key and the effect on it in `pending`, so that the reply updates the key's location.
    ///
    /// If the command may remove several keys, the locations of the other keys become unknown at once.
    @inline(never)
    private mutating func track(
        _ key: UnsafeRawBufferPointer,
        of request: ClientRequest,
        as pending: inout PendingRequest
    ) {
        pending.key = KeyTable.hash(key)
        (pending.effect, pending.lifetime) = commands.compactTraits(pending.command).effect.withOptions(of: request)
        guard pending.effect == .remove else { return }

        // Any of the other arguments may be a key, too.
        for index in 2..<RESPSkim.argumentLimit {
            guard let argument = request.argument(index) else { break }
            let isFirstKey = argument.baseAddress == key.baseAddress
            if !isFirstKey, argument.count <= Self.maxNameLength { locations.forget(KeyTable.hash(argument)) }
        }
    }

    /// Updates the location of a tracked key from a successful reply, and counts any access pattern that this reveals.
    @inline(never)
    mutating func updateKeyLocation(
        of request: PendingRequest,
        reply: ClientReply,
        conversation: Int32,
        at moment: Moment
    ) {
        // The result of a command in a transaction is not known.
        if reply.isQueued { return locations.forget(request.key) }
        let accessPattern = locations.note(
            request,
            isEmpty: reply.isMissOrZero,
            conversation: conversation,
            node: conversations[conversation].pointee.node,
            time: moment.time
        )
        note(accessPattern, conversation: conversation, at: moment)
    }

    /// The reads of keys that clients have sent to a node so far.
    func reads(at node: Int32) -> ReadCount {
        var count = ReadCount()
        for index in 0..<Int32(statistics.count) {
            let statistic = statistics[index].pointee
            let conversation = conversations[statistic.conversation].pointee
            guard conversation.node == node, !conversation.isOwn else { continue }
            let command = commands.compactTraits(statistic.command)
            let hasKey = command.firstKeyIndex != 0
            if hasKey, !command.writes {
                count.reads += statistic.replies
                count.misses += statistic.misses
            }
        }
        return count
    }

    // MARK: Special requests

    /// Counts CLUSTER SLOTS, SHARDS or NODES.
    func noteMapRead(_ conversation: Int32) { conversations[conversation].pointee.mapReads += 1 }

    /// Counts an access pattern; does nothing for nil, or for rcdoctor's own connections.
    mutating func note(_ accessPattern: AccessPattern?, conversation: Int32, at moment: Moment) {
        guard let accessPattern, !isOwn(conversation) else { return }
        let key = AccessPatternKey(conversation: conversation, accessPattern: accessPattern)
        accessPatterns[key, default: Occurrences()].add(moment)
    }

    /// Records that a request contains a password in plain text, and whether it authenticates as a named user.
    mutating func notePassword(
        in request: ClientRequest,
        as pending: PendingRequest,
        conversation: Int32,
        at moment: Moment
    ) {
        guard !isOwn(conversation) else { return }
        if pending.special.authenticates, request.namesUser { note(.namesUser, conversation: conversation, at: moment) }
        authentication.notePassword(command: pending.command, conversation: conversation, at: moment)
    }

    /// Records an administrative command.
    @inline(never)
    mutating func noteAction(
        _ request: ClientRequest,
        command: UInt16,
        conversation: Int32,
        isSentinel: Bool,
        at moment: Moment
    ) {
        let commandName = name(command)
        // For a command that may lose keys, the reads before it are later compared with those after it.
        let comparesReads = actions.reserveComparison(commandName)
        let readsBefore = comparesReads ? reads(at: conversations[conversation].pointee.node) : nil
        let argumentsPerAction = ActionArguments.read(commandName) { index in
            Self.printableText(of: request, at: index)
        }
        // CONFIG SET is one action for each setting.
        for arguments in argumentsPerAction {
            let action = ActionRecords.Action(
                conversation: conversation,
                command: command,
                moment: moment,
                isSentinel: isSentinel,
                arguments: arguments,
                reads: readsBefore
            )
            actions.add(action)
        }
    }

    /// An argument as text; nil unless it is short and consists of printable ASCII characters.
    private static func printableText(of request: ClientRequest, at index: Int) -> String? {
        guard let argument = request.argument(index), !argument.isEmpty, argument.count <= maxNameLength else {
            return nil
        }
        let printable = UInt8(ascii: " ")...UInt8(ascii: "~")
        return argument.allSatisfy(printable.contains) ? request.text(at: index) : nil
    }

    /// Records `SENTINEL IS-MASTER-DOWN-BY-ADDR host port epoch runid`, and ignores other requests.
    mutating func noteSentinelQuery(_ request: ClientRequest) {
        guard request.hasWord("IS-MASTER-DOWN-BY-ADDR", at: 1) else { return }
        guard let host = request.argument(2), host.count <= Self.maxNameLength else { return }
        guard let portText = request.text(at: 3), let port = Int(portText) else { return }
        // A Sentinel that requests a vote sends its run ID instead of `*`.
        let isVote = request.argument(5)?.count == Self.runIDLength
        sentinels.noteQuery(String(decoding: host, as: UTF8.self), port: port, isVote: isVote)
    }

    /// Records a PUBLISH if it is a Sentinel hello, and returns whether it is.
    mutating func noteSentinelHello(_ request: ClientRequest, node: Int32, at moment: Moment) -> Bool {
        guard request.hasWord("__SENTINEL__:HELLO", at: 1), let hello = request.argument(2) else { return false }
        return sentinels.note(hello, moment: moment, at: node)
    }

    // MARK: Replies

    /// Keeps a request with its reply, if a test has enabled `pairs`.
    @inline(__always)
    mutating func notePair(_ request: PendingRequest, reply: ClientReply) {
        guard pairs != nil else { return }
        let replyBytes = reply.bytes.map { Array(UnsafeRawBufferPointer(start: $0, count: reply.size)) } ?? []
        pairs?.append(RequestReplyPair(requestEnd: request.end, replyBytes: replyBytes))
    }

    /// Offers a request to the list of the slowest ones; `replyBytes` is nil if no reply came.
    @inline(never)
    mutating func noteSlow(_ request: PendingRequest, conversation: Int32, replyBytes: Int?, until end: Moment) {
        guard !isOwn(conversation) else { return }
        let replySize = replyBytes ?? 0
        // Size stands for cost, except for a command such as KEYS, which can be slow at any size.
        let isUnbounded = commands.compactTraits(request.command).isUnbounded
        let cost = isUnbounded ? .max : Int(request.size) + replySize
        guard slow.makeRoom(forCost: cost, sentAt: request.time, until: end) else { return }
        let hasKeyHash = request.key != 0
        let slowRequest = SlowRequest(
            conversation: conversation,
            command: request.command,
            slot: request.slot,
            key: hasKeyHash ? keys?.name(request.key, slot: request.slot) : nil,
            latency: end.time - request.time,
            requestFrame: Int(request.frame),
            moment: end,
            replyBytes: replySize,
            isAnswered: replyBytes != nil,
            cost: cost
        )
        slow.add(slowRequest)
    }

    /// Counts an error reply, and returns the marks to set on its connection.
    @inline(never)
    mutating func note(
        _ error: ErrorLine,
        command: UInt16,
        conversation: Int32,
        user: String?,
        at moment: Moment
    ) -> ClientMarks {
        // Administrative commands are recorded even for rcdoctor's own connections.
        if commands.compactTraits(command).isAction {
            actions.noteRefusal(command, conversation: conversation, code: error.code)
        }
        guard !isOwn(conversation) else { return [] }
        if error.isRedirection {
            noteRedirection(error, conversation: conversation, at: moment)
            return []
        }
        let commandName = name(command)
        return errors.note(
            error,
            command: command,
            commandName: commandName,
            conversation: conversation,
            user: user,
            at: moment
        )
    }

    private mutating func noteRedirection(_ error: ErrorLine, conversation: Int32, at moment: Moment) {
        // A part of an address would read as a different one.
        guard !error.isTruncated, let (slot, target) = ErrorReason.redirection(error.text) else { return }
        conversations[conversation].pointee.redirects += 1
        let key = ErrorRecords.RedirectKey(
            conversation: conversation,
            isAsk: error.code == "ASK",
            slot: slot,
            target: target
        )
        errors.count(redirect: key, at: moment)
    }

    /// Counts an EXEC that returned null: a watched key had changed, and nothing ran.
    mutating func noteAbortedTransaction(_ command: UInt16, conversation: Int32, at moment: Moment) {
        // The caller does not distinguish EXEC from DISCARD.
        guard name(command) == "EXEC", !isOwn(conversation) else { return }
        let key = ErrorRecords.Key(conversation: conversation, command: command, code: "(null)", reason: nil)
        errors.count(key, at: moment)
    }

    // MARK: Closing

    /// Records the totals of a client connection when it or the capture ends.
    mutating func close(_ session: ClientSession, wasReset: Bool, endedOpen: Bool, start: Moment) {
        let connection = session.connection
        guard !connection.isOwn else { return }
        conversations[connection.conversation].pointee.add(session, wasReset: wasReset, endedOpen: endedOpen)
        authentication.noteOutcome(of: session.state, conversation: connection.conversation, start: start)
    }

    /// Offers the oldest request that had no reply at the end to the list of the slowest ones.
    mutating func noteUnanswered(_ session: ClientSession, at end: Moment) {
        guard let request = session.matcher.oldestRequest, end.time > request.time else { return }
        if end.time - request.time > slow.threshold {
            noteSlow(request, conversation: session.connection.conversation, replyBytes: nil, until: end)
        }
    }
}

/// A request and the reply matched to it.
struct RequestReplyPair: Hashable {
    /// Sequence number after the request.
    let requestEnd: UInt32
    /// The reply; empty if it was too long to keep.
    let replyBytes: [UInt8]
}
