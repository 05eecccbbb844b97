import ClusterModel
import RESP

/// One host's activity on one server.
struct Conversation {
    let client: IPAddress
    let node: Int32
    /// Whether these are rcdoctor's connections; only their admin commands are kept, because those explain events.
    let isOwn: Bool
    var connections = 0
    var resets = 0
    /// Connections with at most two commands.
    var shortLived = 0
    var commands = 0
    var redirects = 0
    var mapReads = 0
}

/// A slow request.
struct SlowRequest {
    let conversation: Int32
    let command: UInt16
    let slot: UInt16
    /// Only if key names are kept.
    let key: String?
    let latency: UInt64
    let requestFrame: Int
    /// When the reply arrived, or when the connection or the capture ended without one.
    let moment: Moment
    let replyBytes: Int
    /// False if the connection or the capture ended before a reply came.
    let isAnswered: Bool
    /// Orders the requests of one pipeline by how likely each is to have delayed the others.
    let cost: Int
}

/// What clients did, on all connections: commands, errors, redirections, plain-text passwords.
///
/// Inner-loop counters use plain memory. Tables have limits and report when they are full.
struct ClientRecords: ~Copyable {
    private static let limit = 20_000
    private static let nodeLimit = 1024
    private static let conversationLimit = 16_384
    private static let maxSlowRequests = 20
    /// Nanoseconds within which the replies to one pipeline arrive.
    private static let pipelineReplyTime: UInt64 = 10_000_000

    private struct ConversationKey: Hashable {
        let client: IPAddress
        let node: Int32
        let isOwn: Bool
    }

    struct CommandKey: Hashable {
        let conversation: Int32
        let command: UInt16
    }

    struct AccessPatternKey: Hashable {
        let conversation: Int32
        let accessPattern: AccessPattern
    }

    struct ErrorKey: Hashable {
        let conversation: Int32
        let command: UInt16
        let code: String
        /// A known server message; never text that contains a key or value.
        let reason: String?
        /// For NOPERM: what was refused, and to whom.
        var denied: String?
        var user: String?
    }

    struct RedirectKey: Hashable {
        let conversation: Int32
        let isAsk: Bool
        let slot: Int?
        let target: String
    }

    /// Groups one host's connections to one server by authentication outcome.
    struct AuthenticationKey: Hashable {
        let conversation: Int32
        /// Client port that the replica announced.
        let replicaPort: Int?
        let isReplica: Bool
        let outcome: LoginOutcome
    }

    enum LoginOutcome: String {
        /// Commands were refused, and no password came.
        case noPassword = "no_password"
        /// A password came after the first refusal.
        case late
        case wrongPassword = "wrong_password"
        case noPermission = "no_permission"
        /// Protected mode.
        case protected
        case tooManyClients = "too_many_clients"
        /// A replica was told to retry later.
        case refused
    }

    var reader = RESPStream()
    private(set) var commands: CommandTable
    var statistics = StatisticTable()
    private(set) var nodes = Slab<TrafficNode>()
    private(set) var conversations = Slab<Conversation>()
    private var nodeNumbers: [NodeKey: Int32] = [:]
    private var conversationNumbers: [ConversationKey: Int32] = [:]
    /// Nil if key names are not kept.
    private(set) var keys: KeyTable?
    private(set) var errors: [ErrorKey: Occurrences] = [:]
    /// The text of the first error of each kind.
    private(set) var errorMessages: [ErrorKey: String] = [:]
    private(set) var redirects: [RedirectKey: Occurrences] = [:]
    private(set) var secrets: [CommandKey: Occurrences] = [:]
    private(set) var logins: [AuthenticationKey: Occurrences] = [:]
    private(set) var accessPatterns: [AccessPatternKey: Occurrences] = [:]
    var slotMaps = SlotMapRecords()
    private var locations = KeyLocations()
    private(set) var actions = ActionRecords()
    private(set) var sentinels = SentinelRecords()
    private(set) var slow: [SlowRequest] = []
    /// Latency in nanoseconds that a request must exceed to be among the slowest.
    private(set) var slowThreshold: UInt64 = 1_000_000
    /// A limit was reached, so some numbers are too small.
    private(set) var isIncomplete = false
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

    deinit {
        for index in 0..<nodes.count { nodes[index].pointee.free() }
    }

    // MARK: Clients and servers

    /// Registers a client connection; returns the indexes of its server and conversation.
    mutating func begin(_ client: IPAddress, server: NodeKey, isOwn: Bool = false) -> (
        node: Int32, conversation: Int32
    ) {
        let node = number(of: server)
        let conversation = number(of: ConversationKey(client: client, node: node, isOwn: isOwn))
        conversations[Int(conversation)].pointee.connections += 1
        return (node, conversation)
    }

    /// Servers beyond the limit share the last index.
    private mutating func number(of server: NodeKey) -> Int32 {
        if let number = nodeNumbers[server] { return number }
        if nodes.count < Self.nodeLimit {
            nodes.append(TrafficNode(key: server))
            nodeNumbers[server] = Int32(nodes.count - 1)
        } else {
            isIncomplete = true
        }
        return Int32(nodes.count - 1)
    }

    private mutating func number(of key: ConversationKey) -> Int32 {
        if let number = conversationNumbers[key] { return number }
        if conversations.count < Self.conversationLimit {
            conversations.append(Conversation(client: key.client, node: key.node, isOwn: key.isOwn))
            conversationNumbers[key] = Int32(conversations.count - 1)
        } else {
            isIncomplete = true
        }
        return Int32(conversations.count - 1)
    }

    func isOwn(_ conversation: Int32) -> Bool { conversation >= 0 && conversations[Int(conversation)].pointee.isOwn }

    // MARK: Requests

    /// The command of the request that was just read.
    @inline(__always)
    mutating func command(_ bytes: UnsafeRawPointer, size: Int) -> UInt16 {
        guard let name = reader.argument(0, bytes: bytes, size: size), let start = name.baseAddress else {
            return CommandTable.unknown
        }
        let command = commands.number(start, count: name.count)
        guard commands.compactTraits(command).isContainer, let word = reader.argument(1, bytes: bytes, size: size),
            let start = word.baseAddress
        else { return command }
        return commands.number(command, word: start, count: word.count)
    }

    func name(_ command: UInt16) -> String { commands.traits[Int(command)].name }

    mutating func isCommand(_ name: UnsafeRawPointer, count: Int) -> Bool {
        commands.number(name, count: count) != CommandTable.unknown
    }

    /// Finds the slot of its first key, and counts it if a client is accessing the key.
    @inline(__always)
    mutating func noteKey(
        _ pending: inout PendingRequest,
        command: CommandTable.CompactTraits,
        bytes: UnsafeRawPointer,
        size: Int,
        node: Int32
    ) {
        let place = firstKeyIndex(command, bytes: bytes, size: size)
        guard place > 0, let key = reader.argument(place, bytes: bytes, size: size), let start = key.baseAddress else {
            return
        }
        let found = HashSlot.slotWithTagFlag(of: start, count: key.count)
        pending.slot = UInt16(truncatingIfNeeded: found & 0x3FFF)
        if node >= 0, command.firstKeyIndex > CommandTable.migratingKey {
            let isTagged = found & HashSlot.tagged != 0
            nodes[Int(node)].pointee.count(pending.slot, write: command.writes, isTagged: isTagged)
        }
        if keys != nil {
            let number = keys?.note(key, slot: pending.slot, isWrite: command.writes, frame: Int(pending.frame))
            pending.key = number ?? 0
        }
        if locations.tracks(pending.slot) { track(key, pending: &pending, bytes: bytes, size: size) }
    }

    /// Adds the size and latency of a finished request to the totals of its slot and key.
    @inline(__always)
    mutating func noteKeyTraffic(_ request: PendingRequest, node: Int32, bytes: Int, latency: UInt64?) {
        guard request.slot != PendingRequest.noSlot else { return }
        if node >= 0 { nodes[Int(node)].pointee.count(bytes: bytes, in: request.slot) }
        keys?.finish(request.key, bytes: bytes, latency: latency)
    }

    /// All keys of the request that was just read.
    func keys(of command: UInt16, bytes: UnsafeRawPointer, size: Int) -> RequestKeys {
        let traits = commands.compactTraits(command)
        let first = firstKeyIndex(traits, bytes: bytes, size: size)
        guard first > 0 else { return RequestKeys() }
        let arguments = reader.allArguments(bytes: bytes, size: size)
        return traits.keyLayout.keys(in: arguments, argumentCount: reader.skim.count, first: first)
    }

    /// The argument index of the first key; 0 if there is no key.
    @inline(__always)
    private func firstKeyIndex(_ command: CommandTable.CompactTraits, bytes: UnsafeRawPointer, size: Int) -> Int {
        command.firstKeyIndex >= 0
            ? Int(command.firstKeyIndex) : movableKeyIndex(command.firstKeyIndex, bytes: bytes, size: size)
    }

    /// Marks a request, so that its reply updates the location of its key.
    @inline(never)
    private mutating func track(
        _ name: UnsafeRawBufferPointer,
        pending: inout PendingRequest,
        bytes: UnsafeRawPointer,
        size: Int
    ) {
        pending.key = KeyTable.hash(name)
        (pending.effect, pending.lifetime) = commands.compactTraits(pending.command).effect.withOptions(
            reader,
            bytes: bytes,
            size: size
        )
        guard pending.effect == .remove else { return }
        // Any of the other words may be a key, too.
        for place in 2..<RESPSkim.argumentLimit {
            guard let word = reader.argument(place, bytes: bytes, size: size) else { break }
            if word.baseAddress != name.baseAddress, word.count < 256 { locations.forget(KeyTable.hash(word)) }
        }
    }

    /// The index of the first key when it depends on other arguments; 0 if there is no key.
    @inline(never)
    private func movableKeyIndex(_ mark: Int8, bytes: UnsafeRawPointer, size: Int) -> Int {
        func hasKeys(_ index: Int) -> Bool {
            guard let count = reader.argument(index, bytes: bytes, size: size), let digit = count.first else {
                return false
            }
            return (UInt8(ascii: "1")...UInt8(ascii: "9")).contains(digit)
        }
        return switch mark {
        case CommandTable.keyAfterCount1: hasKeys(1) ? 2 : 0
        case CommandTable.keyAfterCount2: hasKeys(2) ? 3 : 0
        case CommandTable.importingKey: 1
        // Multiple keys follow KEYS, and the single-key argument is empty.
        case CommandTable.migratingKey where reader.argument(3, bytes: bytes, size: size)?.isEmpty == false: 3
        case CommandTable.migratingKey: reader.optionIndex(of: "KEYS", bytes: bytes, size: size).map { $0 + 1 } ?? 0
        default: reader.optionIndex(of: "STREAMS", bytes: bytes, size: size).map { $0 + 1 } ?? 0
        }
    }

    /// CLUSTER SLOTS and similar commands.
    func noteMapRead(_ conversation: Int32) { conversations[Int(conversation)].pointee.mapReads += 1 }

    mutating func note(_ accessPattern: AccessPattern?, conversation: Int32, at moment: Moment) {
        guard let accessPattern, conversation >= 0, !isOwn(conversation) else { return }
        accessPatterns[
            AccessPatternKey(conversation: conversation, accessPattern: accessPattern),
            default: Occurrences()
        ].add(moment)
    }

    /// Records an administrative command.
    @inline(never)
    mutating func noteAction(
        _ command: UInt16,
        conversation: Int32,
        bytes: UnsafeRawPointer,
        size: Int,
        at moment: Moment,
        isSentinel: Bool
    ) {
        guard conversation >= 0 else { return }
        let name = commands.traits[Int(command)].name
        let reads = actions.reserveComparison(name) ? reads(at: conversations[Int(conversation)].pointee.node) : nil
        let all = ActionArguments.read(name) { place in
            guard let word = reader.argument(place, bytes: bytes, size: size), !word.isEmpty, word.count <= 255,
                word.allSatisfy({ $0 >= 0x20 && $0 < 0x7F })
            else { return nil }
            return String(decoding: word, as: UTF8.self)
        }
        for arguments in all {
            actions.add(
                ActionRecords.Action(
                    conversation: conversation,
                    command: command,
                    moment: moment,
                    isSentinel: isSentinel,
                    arguments: arguments,
                    reads: reads
                )
            )
        }
    }

    /// Records a SENTINEL IS-MASTER-DOWN-BY-ADDR query.
    mutating func noteSentinelQuery(_ bytes: UnsafeRawPointer, size: Int) {
        guard reader.isArgument(1, bytes: bytes, size: size, wanted: "IS-MASTER-DOWN-BY-ADDR"),
            let host = reader.argument(2, bytes: bytes, size: size),
            host.count <= 255,
            let port = reader.argument(3, bytes: bytes, size: size).flatMap({ Int(String(decoding: $0, as: UTF8.self)) }
            )
        else { return }
        let isVote = reader.argument(5, bytes: bytes, size: size).map { $0.count == 40 } == true
        sentinels.noteQuery(String(decoding: host, as: UTF8.self), port: port, isVote: isVote)
    }

    /// Records a PUBLISH if it is a Sentinel hello, and returns whether it is.
    mutating func noteHello(_ bytes: UnsafeRawPointer, size: Int, moment: Moment, at node: Int32) -> Bool {
        guard reader.isArgument(1, bytes: bytes, size: size, wanted: "__SENTINEL__:HELLO"),
            let hello = reader.argument(2, bytes: bytes, size: size)
        else {
            return false
        }
        return sentinels.note(hello, moment: moment, at: node)
    }

    /// Key reads on a node so far.
    func reads(at node: Int32) -> ReadCount {
        var count = ReadCount()
        for index in 0..<Int32(statistics.count) {
            let statistic = statistics[index].pointee
            guard conversations[Int(statistic.conversation)].pointee.node == node else { continue }
            let command = commands.compactTraits(statistic.command)
            guard command.firstKeyIndex != 0, !command.writes, !isOwn(statistic.conversation) else { continue }
            count.reads += statistic.replies
            count.misses += statistic.misses
        }
        return count
    }

    /// Records that a password was sent in plain text, never its value.
    mutating func noteSecret(
        _ request: PendingRequest,
        conversation: Int32,
        bytes: UnsafeRawPointer,
        size: Int,
        at moment: Moment
    ) -> Bool {
        func has(_ keywords: StaticString...) -> Bool {
            keywords.contains { reader.optionIndex(of: $0, bytes: bytes, size: size) != nil }
        }
        let isSecret =
            switch request.special {
            case .auth: true
            case .hello, .migrate: has("AUTH", "AUTH2")
            case .config:
                reader.isArgument(1, bytes: bytes, size: size, wanted: "SET")
                    && has("REQUIREPASS", "MASTERAUTH", "PRIMARYAUTH")
            // `>secret` adds a password; permissions are not secret.
            default:
                reader.isArgument(1, bytes: bytes, size: size, wanted: "SETUSER")
                    && (3..<100).contains { reader.argument($0, bytes: bytes, size: size)?.first == 0x3E }
            }
        guard isSecret, !isOwn(conversation) else { return isSecret }
        if request.special == .hello || request.special == .auth, reader.skim.count > 2, !has("DEFAULT"),
            reader.user(bytes, size: size) != nil || !reader.isIncomplete
        {
            note(.namesUser, conversation: conversation, at: moment)
        }
        let key = CommandKey(conversation: conversation, command: request.command)
        secrets[key, default: Occurrences()].add(moment)
        return true
    }

    // MARK: Replies

    @inline(__always)
    mutating func notePair(_ request: PendingRequest, bytes: UnsafeRawPointer?, size: Int) {
        guard pairs != nil else { return }
        let reply = bytes.map { Array(UnsafeRawBufferPointer(start: $0, count: size)) } ?? []
        pairs?.append(RequestReplyPair(requestEnd: request.end, replyBytes: reply))
    }

    /// Updates the location of a tracked key from a successful reply.
    @inline(never)
    mutating func noteOutcome(
        _ request: PendingRequest,
        conversation: Int32,
        bytes: UnsafeRawPointer?,
        size: Int,
        at moment: Moment
    ) {
        guard !ClientReply.isQueued(bytes, size: size) else { return locations.forget(request.key) }
        let accessPattern = locations.note(
            request,
            isEmpty: ClientReply.isNullEmptyOrZero(bytes, size: size),
            conversation: conversation,
            node: conversations[Int(conversation)].pointee.node,
            time: moment.time
        )
        note(accessPattern, conversation: conversation, at: moment)
    }

    @inline(never)
    mutating func noteSlow(
        _ request: PendingRequest,
        conversation: Int32,
        latency: UInt64,
        size: Int,
        at moment: Moment,
        isAnswered: Bool = true
    ) {
        guard !isOwn(conversation) else { return }
        let cost = commands.compactTraits(request.command).isUnbounded ? .max : Int(request.size) + size
        // The requests of a pipeline wait together, so only the most expensive one is kept.
        let samePipeline = slow.lastIndex { earlier in
            earlier.moment.stream == moment.stream && request.time < earlier.moment.time
                && moment.time &- earlier.moment.time < Self.pipelineReplyTime
        }
        if let samePipeline {
            guard cost > slow[samePipeline].cost.times(2) else { return }
            slow.remove(at: samePipeline)
        }
        slow.append(
            SlowRequest(
                conversation: conversation,
                command: request.command,
                slot: request.slot,
                key: request.key == 0 ? nil : keys?.name(request.key, slot: request.slot),
                latency: latency,
                requestFrame: Int(request.frame),
                moment: moment,
                replyBytes: size,
                isAnswered: isAnswered,
                cost: cost
            )
        )
        guard slow.count > Self.maxSlowRequests else { return }
        if let fastest = slow.indices.min(by: { slow[$0].latency < slow[$1].latency }) { slow.remove(at: fastest) }
        slowThreshold = slow.map(\.latency).min() ?? slowThreshold
    }

    /// Requests that had no reply when their connection or the capture ended.
    mutating func noteUnanswered(_ client: ClientSession, at end: Moment) {
        guard client.hasBegun, let request = client.oldestRequest, end.time > request.time else { return }
        let waited = end.time - request.time
        if waited > slowThreshold {
            noteSlow(request, conversation: client.conversation, latency: waited, size: 0, at: end, isAnswered: false)
        }
    }

    /// Counts an error reply and returns the marks to set on its connection.
    ///
    /// The text after the code may contain keys, values or passwords: only known safe messages are kept.
    @inline(never)
    mutating func noteError(
        _ command: UInt16,
        conversation: Int32,
        bytes: UnsafeRawPointer,
        size: Int,
        at moment: Moment,
        user: String?
    ) -> ClientMarks {
        let (line, isTruncated) = ErrorReason.line(of: UnsafeRawBufferPointer(start: bytes, count: size))
        // A part of a code or an address would read as a different one.
        if isTruncated, !line.contains(0x20) { return [] }
        let code = ErrorReason.code(line)
        if commands.compactTraits(command).isAction {
            actions.noteRefusal(command, conversation: conversation, code: code)
        }
        guard !isOwn(conversation) else { return [] }
        if code == "MOVED" || code == "ASK" {
            if !isTruncated { noteRedirect(line, conversation: conversation, isAsk: code == "ASK", at: moment) }
            return []
        }
        let reason = ErrorReason.known(line, after: code, isTruncated: isTruncated)
        var key = ErrorKey(conversation: conversation, command: command, code: code, reason: reason)
        if code == "NOPERM" {
            let denial = ErrorReason.denial(line)
            key.denied = denial.object
            key.user = denial.user ?? user
        }
        noteError(key, at: moment)
        if errors[key]?.count == 1 {
            errorMessages[key] = ErrorReason.message(line, after: code, command: name(command))
        }
        return switch code {
        // Health checks send no password and treat the error as a sign of life.
        case "NOAUTH": name(command) == "PING" ? [] : .noPassword
        case "WRONGPASS": .wrongPassword
        case "NOPERM": KnownCommands.optional.contains(name(command)) ? [] : .noPermission
        case "DENIED": .protected
        case "NOMASTERLINK", "LOADING", "BUSY": .refused
        case "ERR" where reason == "invalid password": .wrongPassword
        case "ERR" where reason?.hasPrefix("max number of c") == true: .tooManyClients
        default: []
        }
    }

    /// EXEC that returns null: a watched key had changed, and nothing ran.
    mutating func noteAbortedTransaction(_ command: UInt16, conversation: Int32, at moment: Moment) {
        guard commands.traits[Int(command)].name == "EXEC", !isOwn(conversation) else { return }
        noteError(ErrorKey(conversation: conversation, command: command, code: "(null)", reason: nil), at: moment)
    }

    private mutating func noteError(_ key: ErrorKey, at moment: Moment) {
        guard errors.count < Self.limit || errors[key] != nil else { return isIncomplete = true }
        errors[key, default: Occurrences()].add(moment)
    }

    private mutating func noteRedirect(
        _ line: UnsafeRawBufferPointer,
        conversation: Int32,
        isAsk: Bool,
        at moment: Moment
    ) {
        guard let (slot, target) = ErrorReason.redirection(line) else { return }
        conversations[Int(conversation)].pointee.redirects += 1
        var key = RedirectKey(conversation: conversation, isAsk: isAsk, slot: slot, target: target)
        if redirects.count >= Self.limit, redirects[key] == nil {
            isIncomplete = true
            key = RedirectKey(conversation: conversation, isAsk: isAsk, slot: nil, target: target)
            guard redirects.count < Self.limit * 2 || redirects[key] != nil else { return }
        }
        redirects[key, default: Occurrences()].add(moment)
    }

    // MARK: Closing

    /// Called when a client connection or the capture ends.
    mutating func close(_ client: ClientSession, wasReset: Bool, endedOpen: Bool, start: Moment) {
        guard client.hasBegun, !client.isOwn else { return }
        let conversation = conversations[Int(client.conversation)]
        conversation.pointee.commands += client.commands
        if wasReset { conversation.pointee.resets += 1 }
        let isCounted = client.desyncs == 0 && !client.mayHaveHiddenRequests
        if !endedOpen, isCounted, client.commands <= 2 { conversation.pointee.shortLived += 1 }
        guard let outcome = Self.outcome(client) else { return }
        let isReplica = client.marks.contains(.replica)
        let key = AuthenticationKey(
            conversation: client.conversation,
            replicaPort: isReplica ? client.replica?.replicaPort : nil,
            isReplica: isReplica,
            outcome: outcome
        )
        guard logins.count < Self.limit || logins[key] != nil else { return isIncomplete = true }
        logins[key, default: Occurrences()].add(start)
    }

    /// The outcome of authentication; nil if it simply succeeded.
    private static func outcome(_ client: ClientSession) -> LoginOutcome? {
        let marks = client.marks
        if marks.contains(.wrongPassword) { return .wrongPassword }
        if marks.contains(.noPassword) { return client.modes.contains(.authenticated) ? .late : .noPassword }
        if marks.contains(.protected) { return .protected }
        if marks.contains(.tooManyClients) { return .tooManyClients }
        if marks.contains(.noPermission) { return .noPermission }
        return marks.contains(.refused) && marks.contains(.replica) ? .refused : nil
    }
}

/// A request and the reply matched to it.
struct RequestReplyPair: Hashable {
    /// Sequence number after the request.
    let requestEnd: UInt32
    /// The reply; empty if it was too long to keep.
    let replyBytes: [UInt8]
}
