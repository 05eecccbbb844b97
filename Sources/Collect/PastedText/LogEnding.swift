package import ClusterModel

/// What is wrong with a server when its log ends: the faults that no later line shows to be over.
///
/// This is all that can be concluded where the server itself can't be asked. The messages are those of `serverLog` in
/// Redis 2.8 to 8.8 and Valkey.
package struct LogEnding: Sendable {
    package private(set) var id: NodeID?
    /// The port that it announced at its start.
    package private(set) var port: Int?
    private var open: [LogEventKind: (line: Int, count: Int, message: String)] = [:]
    /// Servers that it has given up on, and TILT, by their name.
    private var down: [String: StatedFault] = [:]
    private var master: Endpoint?
    /// The line at which it began to connect to its master, unless that has succeeded, and the last message since.
    private var attempt: (line: Int, message: String?)?
    /// It has done what only a server does that has started.
    private var isRunning = false

    private static let startFaults: [LogEventKind] = [
        .refusedDirective, .configFileError, .aclError, .moduleError, .nodesConfInUse, .nodesConfUnwritable,
        .rdbVersionTooNew, .portInUse, .listenFailed,
    ]
    private static let loadFaults: [LogEventKind] = [.rdbCorrupt, .aofCorrupt, .nodesConfCorrupt]
    private static let syncFaults: [LogEventKind] = [
        .masterWantsPassword, .masterRefusesPassword, .masterHasNoPassword, .masterDeniesUser, .masterIsProtected,
        .rdbVersionTooNew, .syncTimeout, .syncFailed,
    ]
    private static let electionFaults: [LogEventKind] = [.tooStale, .votesMissing, .electionExpired, .voteDenied]
    private static let otherFaults: [LogEventKind] = [
        .saveFailed, .forkFailed, .diskFull, .aofWriteFailed, .aofRewriteFailed, .aofFsyncSlow, .replicaBufferOverflow,
        .clientBufferOverflow, .backlogTooShort, .clusterFail, .sentinelFailoverAborted, .configRewriteFailed,
        .acceptFailed, .fileLimit, .overcommitWarning, .hugePagesWarning, .backlogWarning,
    ]

    /// The faults that a kind of line ends.
    private static let endedByKind: [LogEventKind: [LogEventKind]] = [
        .ready: startFaults + loadFaults + syncFaults + [.lastWord, .aofWriteFailed],
        .aofWriteRecovered: [.aofWriteFailed, .diskFull], .configRewritten: [.configRewriteFailed],
        .clusterOk: electionFaults + [.clusterFail], .electionWon: electionFaults + syncFaults,
        .becameReplica: electionFaults + syncFaults, .toldToLead: syncFaults, .voteGranted: [.voteDenied],
        .sentinelFailover: [.sentinelFailoverAborted],
    ]

    /// The faults that a message ends, by a part of it.
    private static let endedByWords: [(words: String, faults: [LogEventKind])] = [
        ("sync: Finished with success", syncFaults + [.rdbCorrupt, .fullSync]),
        ("Successful partial resynchronization", syncFaults),
        ("MODE enabled", syncFaults), ("DB saved on disk", [.saveFailed, .forkFailed, .diskFull]),
        ("Background saving terminated with success", [.saveFailed, .forkFailed, .diskFull]),
        ("AOF rewrite finished successfully", [.aofRewriteFailed]), ("-odown master", [.sentinelFailoverAborted]),
    ]

    /// - Parameter summary: of the same text; it has the details of crashes and config file errors.
    package init(_ text: String, summary: LogSummary) {
        var kinds: [String: LogEventKind?] = [:]
        for (number, raw) in text.utf8.split(separator: UInt8(ascii: "\n")).enumerated() {
            let text = String(Substring(raw))
            let message = LogLine(text)?.message ?? text
            let kind = kinds[message] ?? LogEventKind(message: message)
            if kinds.count < 4096 { kinds[message] = .some(kind) }
            consume(message, kind: kind, number: number)
        }
        details = Dictionary(uniqueKeysWithValues: summary.events.map { ($0.kind, $0) })
    }

    private var details: [LogEventKind: LogEvent] = [:]

    private mutating func consume(_ message: String, kind: LogEventKind?, number: Int) {
        let words = message.split(separator: " ")
        guard let kind else { return consumeOther(message, words: words, number: number) }
        end(Self.endedByKind[kind] ?? [])
        if kind == .started || kind == .ready { isRunning = kind == .ready }
        if kind == .started { master = nil }
        // It has got through to its master. After a full sync that failed, the next one proves nothing yet.
        if kind == .fullSync, open[.fullSync] == nil { end(Self.syncFaults) }
        if kind == .sentinelFailover, words.count > 3 { down["\(words[2]):\(words[3])"] = nil }
        let ids = words.compactMap { NodeID($0.prefix(40)) }
        switch kind {
        case .newIdentity, .knownIdentity: id = ids.first
        case .nodeRecovered: for id in ids { down[id.short] = nil }
        case .nodeFailing:
            guard let id = ids.last, down.count < 1000 else { break }
            down[id.short] = StatedFault(.masterFailed, node: "node \(id.short)", text: kind.shown(message))
        default:
            // After a line with the reason comes one that only says that the job failed.
            let isSummary = message.hasPrefix("Background ") && message.hasSuffix(" error")
            let old = open[kind]
            open[kind] = (number, (old?.count ?? 0) + 1, isSummary ? old?.message ?? message : message)
        }
    }

    private mutating func end(_ faults: [LogEventKind]) {
        for fault in faults { open[fault] = nil }
        if faults.contains(.syncFailed) { attempt = nil }
    }

    private mutating func connect(to next: Endpoint?, number: Int) {
        if master != nil, next != master { end(Self.syncFaults) }
        // Another attempt proves that the last one failed, whatever was said about it.
        if let attempt, let message = attempt.message,
            !Self.syncFaults.contains(where: { open[$0]?.line ?? -1 > attempt.line })
        {
            open[.syncFailed] = (number, (open[.syncFailed]?.count ?? 0) + 1, message)
        }
        (master, isRunning, attempt) = (next, true, (number, nil))
    }

    private mutating func consumeOther(_ message: String, words: [Substring], number: Int) {
        for (part, faults) in Self.endedByWords where message.contains(part) { end(faults) }
        if message.contains(": -") || message.contains("rror") { attempt?.message = message }
        if words.starts(with: ["Connecting", "to"]) || words.starts(with: ["Reconnecting", "to"]), words.count > 3 {
            let next = Endpoint(words[3]).map {
                Endpoint(host: Speaker.unmasked($0.host) ?? "unnamed-master", port: $0.port)
            }
            connect(to: next, number: number)
        } else if message.hasPrefix("Running mode="), let last = words.last {
            port = Int(last.dropFirst("port=".count).prefix(while: \.isNumber)).flatMap { $0 > 65_535 ? nil : $0 }
        } else if words.first == "+tilt" || words.first == "-tilt" {
            down["tilt"] = words.first == "+tilt" ? StatedFault(.tilt, text: "+tilt #tilt mode entered") : nil
        } else if words.first == "+sdown" || words.first == "-sdown", words.count >= 5, down.count < 1000 {
            // `+sdown master NAME HOST PORT`, or `+sdown slave ID HOST PORT @ …`
            guard let host = Speaker.name(words[3]), let port = UInt16(words[4]) else { return }
            let role = words[1] == "master" || words[1] == "sentinel" ? words[1] : "slave"
            let kind: StatedFault.Kind =
                role == "master" ? .masterDown : role == "slave" ? .replicaFailed : .sentinelDown
            let node = Endpoint(host: host, port: Int(port)).description
            down["\(host):\(port)"] =
                words.first == "-sdown" ? nil : StatedFault(kind, node: node, text: "+sdown \(role) \(node)")
        } else if message.hasPrefix("Fatal") || message.hasSuffix("aborting.") || message.hasSuffix("Exiting.") {
            open[.lastWord] = (number, 1, message)
        }
    }

    /// The faults, in no particular order.
    package var faults: [StatedFault] {
        let exit = exit
        // A replica loads the RDB of its master while it runs; that is a fault of the sync.
        let isLoading = !isRunning && open[.rdbVersionTooNew] == nil && open[.syncFailed] == nil && exit == nil
        var kinds = Self.otherFaults + Self.electionFaults + (isLoading ? Self.loadFaults : [])
        // The cause is known, or these are the failures that follow from it.
        if open[.diskFull] != nil {
            kinds.removeAll { [.saveFailed, .aofWriteFailed, .aofRewriteFailed].contains($0) }
        }
        if !down.isEmpty || Self.electionFaults.contains(where: { open[$0] != nil }) {
            kinds.removeAll { $0 == .clusterFail }
        }
        return kinds.compactMap { fault($0) } + syncFaults + down.keys.sorted().compactMap { down[$0] }
            + [exit, crash].compactMap(\.self)
    }

    private func fault(_ kind: LogEventKind, peer: String? = nil) -> StatedFault? {
        open[kind].map { StatedFault(kind, peer: peer, count: $0.count, text: kind.shown($0.message)) }
    }

    /// Those of its last attempt to sync.
    private var syncFaults: [StatedFault] {
        let kinds = Self.syncFaults.filter { $0 != .rdbVersionTooNew || isRunning || open[.syncFailed] != nil }
        guard let last = kinds.compactMap({ open[$0]?.line }).max() else { return [] }
        let peer = master?.description ?? "unnamed-master"
        var faults = kinds.filter { open[$0]?.line ?? .min > last - 5 }.compactMap { fault($0, peer: peer) }
        if let chained = faults.first(where: { $0.text.contains("NOMASTERLINK") }) {
            faults.append(StatedFault(.followsReplica, peer: peer, text: chained.text))
        }
        if let master, Self.isOnInternet(master), ![6379, 6380].contains(master.port) {
            faults.append(StatedFault(.followsInternet, peer: peer, text: "Connecting to MASTER \(peer)"))
        }
        return faults
    }

    /// Whether it is an IPv4 address outside the ranges of RFC 1918, 3927, 5737 and 6598, and not loopback.
    private static func isOnInternet(_ server: Endpoint) -> Bool {
        let reserved = [
            "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12",
            "192.0.2.0/24",
            "192.168.0.0/16", "198.51.100.0/24", "203.0.113.0/24",
        ]
        return server.hostIsAddress && !server.host.contains(":")
            && !reserved.contains { AddressRange($0)?.contains(server.host) == true }
    }

    private var exit: StatedFault? {
        // Only these end a server that runs.
        var kinds = isRunning ? [.nodesConfUnwritable] : Self.startFaults
        if open[.syncFailed] != nil { kinds.removeAll { $0 == .rdbVersionTooNew } }
        // A missing IPv6 address is skipped.
        if open[.listenFailed]?.message.contains("::") == true { kinds.removeAll { $0 == .listenFailed } }
        kinds += Self.loadFaults.filter { open[$0]?.message.contains("Permission denied") == true }
        if !(Self.loadFaults + [.portTooHigh, .crash]).contains(where: { open[$0] != nil }) { kinds.append(.lastWord) }
        guard let kind = kinds.first(where: { open[$0] != nil }), let message = open[kind]?.message else { return nil }
        let detail = kind == .configFileError ? details[.refusedDirective]?.text : nil
        return StatedFault(.exits, text: detail ?? kind.shown(message))
    }

    /// A crash is worth knowing even if the server is back.
    private var crash: StatedFault? {
        let kinds: [LogEventKind] = [.outOfMemory, .assertion, .crashSite, .signal, .crash]
        guard details[.crash] != nil || details[.signal] != nil, let event = kinds.compactMap({ details[$0] }).first
        else { return nil }
        return StatedFault(.crash, count: details[.crash]?.count ?? 1, text: event.text)
    }
}
