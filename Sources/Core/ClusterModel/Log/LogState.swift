/// The server's state and unresolved faults, as of the log lines read so far.
struct LogState: Sendable {
    /// An activity counts as failing after this many attempts without success.
    static let maxAttempts = 3
    /// Seconds after which a fault is stale, if the server would have logged it again.
    private static let maxSilence = 3600
    /// Like `maxSilence`, for crashes and for failed or replaced members, since CLUSTER FORGET is not logged.
    private static let maxAge = 7 * 86_400

    private struct Occurrence {
        var last: LogRecord
        /// The last message that gives a reason.
        var message: LogMessage
        var count = 1
    }

    private struct Attempts {
        let count: Int
        let last: LogRecord
    }

    private(set) var identity = LogIdentity()
    /// The master that the server last connected to.
    private(set) var master: Endpoint?
    private var sentinel = SentinelLogState()
    private var open: [LogEventKind: Occurrence] = [:]
    /// The line at which each kind of fault was last resolved.
    private var ended: [LogEventKind: Int] = [:]
    private var attempts: [LogEventKind: Attempts] = [:]
    private var previous: LogRecord?
    private var unknownError: LogRecord?
    /// Members that have failed, or at whose address another node responds.
    private var members: [NodeID: LogRecord] = [:]
    /// Signs of an intrusion; they are never cleared.
    private var intrusions: [StatedFault.Kind: StatedFault] = [:]
    /// Whether the log shows that startup has completed.
    private var isRunning = false

    mutating func add(_ record: LogRecord) {
        defer { previous = record }
        let kind = record.kind
        let message = record.message
        identity.add(record, master: master)
        if kind == .other,
            record.level == .warning || message.text.containsBytes(of: ": -") || message.text.containsBytes(of: "rror")
        {
            unknownError = record
        }
        guard kind != .other, kind != .routine else { return }
        // A manual failover can lose its election while the master is healthy.
        if LogActivity.electionErrors.contains(kind), isOpen([.manualFailover, .forcedFailover]), members.isEmpty,
            !isOpen([.clusterFail, .masterLinkLost] + LogActivity.syncErrors)
        {
            ended[kind] = record.line + 1
            return
        }
        // The server is still running, so the earlier message was not fatal.
        if [.saveStarted, .connecting, .syncRequested].contains(kind) { open[.fatalError] = nil }
        sentinel.add(record)
        if kind == .promotionRequested || kind == .newHistory, identity.id == nil, let fault = internetMaster {
            intrusions[.followsInternet] = fault
        }
        for activity in LogActivity.byEnd[kind] ?? [] { end(activity, at: record.line) }
        switch kind {
        case .started:
            isRunning = false
            master = nil
            // Since Redis 7.0 some warnings are logged just before the start.
            for warning in LogActivity.startWarnings {
                let warningLine = open[warning]?.last.line ?? 0
                guard warningLine < record.line - 4 else { continue }
                open[warning] = nil
                ended[warning] = record.line
            }
        // An unknown warning before this line did not keep the server from starting.
        case .ready:
            isRunning = true
            ended[.other] = record.line
        // A new AOF takes precedence over the RDB file, which matters only if the RDB file had keys.
        case .aofCreated where !hasLoadedKeys && open[.saveStarted] == nil: return
        case .keysLoaded where message.number != 0: open[.aofCreated] = nil
        case .connecting:
            if master != nil, message.peer != master { end(.sync, at: record.line) }
            master = message.peer
            isRunning = true
        // The replica has reached its master. A retry after a failed full sync does not prove recovery yet.
        case .fullSync where open[.fullSync] == nil: end(.sync, at: record.line)
        // While servers are stopped one after the other, each replica loses its master.
        case .stopped where lostMaster(shortlyBefore: record): end(.sync, at: record.line)
        case .nodeFailing, .nodeReplaced:
            guard let id = message.subject, members.count < 1000, members[id]?.kind != .nodeReplaced else { break }
            members[id] = record
        case .nodeRecovered, .nodeForgotten: for id in message.ids { members[id] = nil }
        case .saveFailed where message.namesSystemFile:
            intrusions[.savesToSystem] = StatedFault(.savesToSystem, text: message.sanitized)
        default: break
        }
        for activity in LogActivity.byBeginning[kind] ?? [] { begin(activity, with: record) }
        note(record, as: kind)
    }

    private mutating func note(_ record: LogRecord, as kind: LogEventKind) {
        let old = open[kind].flatMap { isStale($0.last, as: kind, at: record.time) ? nil : $0 }
        guard let old, record.message.isSummary, record.line - old.last.line < 4 else {
            open[kind] = Occurrence(last: record, message: record.message, count: (old?.count ?? 0) + 1)
            return
        }
        open[kind]?.last = record
    }

    private mutating func end(_ activity: LogActivity, at line: Int) {
        for kind in activity.failures {
            open[kind] = nil
            ended[kind] = line
        }
        if let beginning = activity.begunBy { attempts[beginning] = nil }
    }

    /// Records an attempt; a retry proves that the previous one failed, even if no error was logged.
    private mutating func begin(_ activity: LogActivity, with record: LogRecord) {
        let earlier = attempts[record.kind].flatMap { $0.last.age(at: record.time) > Self.maxSilence ? nil : $0 }
        attempts[record.kind] = Attempts(count: (earlier?.count ?? 0) + 1, last: record)
        guard let earlier else { return }
        let isExplained = (activity.failures + LogActivity.crashParts + [.stopped, .shutdownRequested]).contains {
            let lastLine = open[$0]?.last.line ?? -1
            return lastLine > earlier.last.line
        }
        guard !isExplained, let failure = activity.failures.first else { return }
        if let unknownError, unknownError.line > earlier.last.line {
            // Many startup warnings are not fatal.
            if record.kind != .started || earlier.count + 1 >= Self.maxAttempts { note(unknownError, as: failure) }
        } else if earlier.count + 1 >= Self.maxAttempts, let previous {
            note(previous, as: record.kind == .started ? .unfinishedStart : failure)
        }
    }

    /// Whether a later line shows that this fault is resolved.
    func hasEnded(_ record: LogRecord) -> Bool {
        switch record.kind {
        case .nodeFailing, .nodeReplaced: record.message.subject.flatMap { members[$0] } == nil
        case .markedDown, .sentinelFailoverAborted: !sentinel.isOpen(record)
        case .addressChanged, .sentinelMoved, .noInboundLink: true
        default: ended[record.kind, default: -1] > record.line
        }
    }

    /// Whether a fault is too old to reflect the current state.
    func isStale(_ record: LogRecord, as kind: LogEventKind, at now: LogTime?) -> Bool {
        let age = record.age(at: now)
        guard age > Self.maxSilence else { return false }
        switch kind {
        // Lost data, an intrusion, and states that are logged only when they change.
        case .aofTruncated, .aofCreated, .replicationError, .securityAttack, .clusterFail, .markedDown, .tilt,
            .configRewriteFailed:
            return false
        case .nodeFailing, .nodeReplaced, .newIdentity, .identityReset: return age > Self.maxAge
        case _ where LogActivity.crashParts.contains(kind): return age > Self.maxAge
        default: return !LogActivity.startWarnings.contains(kind)
        }
    }

    /// Returns the faults that are unresolved at `now`, in no particular order.
    func faults(at now: LogTime?) -> [StatedFault] {
        var current = self
        current.open = open.filter { !isStale($0.value.last, as: $0.key, at: now) }
        current.members = members.filter { !isStale($0.value, as: $0.value.kind, at: now) }
        if let change = identity.membershipLoss, isStale(change, as: change.kind, at: now) {
            current.identity.clearMembershipLoss()
        }
        return current.faults + sentinel.faults { !isStale($0, as: $0.kind, at: now) }
    }

    private var faults: [StatedFault] {
        let exit = exit
        var kinds =
            LogActivity.electionErrors + LogActivity.startWarnings + [
                .forkFailed, .diskFull, .aofFsyncSlow, .replicaBufferOverflow, .clientBufferOverflow, .backlogTooShort,
                .configRewriteFailed, .acceptFailed, .voteDenied, .slowScript, .tilt, .aofCreated, .replicationError,
            ]
        if !isRunning, exit == nil { kinds.append(.unfinishedStart) }
        // A replica loads the RDB of its master while it runs; that is a fault of the sync.
        if !isRunning, open[.rdbVersionTooNew] == nil, open[.syncFailed] == nil, exit == nil {
            kinds += LogActivity.loadErrors
        }
        // These failures are only consequences if their cause is known.
        if open[.diskFull] == nil, !failsToOpenAOF { kinds += [.saveFailed, .aofWriteFailed, .aofRewriteFailed] }
        let clusterDown = identity.membershipLoss == nil ? fault(.clusterFail, peer: members.keys.min()?.text) : nil
        let others = members.sorted { $0.key < $1.key }.map { id, record in
            StatedFault(
                record.kind == .nodeFailing ? .masterFailed : .idReplaced,
                node: id.text,
                peer: record.kind == .nodeFailing ? nil : id.text,
                text: record.message.sanitized
            )
        }
        let single = [
            exit, crash, clusterDown, identity.fault, intrusions[.savesToSystem],
            internetMaster ?? intrusions[.followsInternet],
        ]
        return kinds.compactMap { fault($0) } + syncFaults + others + single.compactMap(\.self)
    }

    private func isOpen(_ kinds: [LogEventKind]) -> Bool { kinds.contains { open[$0] != nil } }

    private func fault(_ kind: LogEventKind, peer: String? = nil) -> StatedFault? {
        open[kind].map { StatedFault(kind, peer: peer, count: $0.count, text: $0.message.sanitized) }
    }

    /// The faults of the last sync attempt.
    private var syncFaults: [StatedFault] {
        let kinds = LogActivity.syncErrors.filter { $0 != .rdbVersionTooNew || isRunning || open[.syncFailed] != nil }
        guard let last = kinds.compactMap({ open[$0]?.last.line }).max() else { return [] }
        let peer = master?.description ?? StatedFault.unnamedMaster
        let current = kinds.filter {
            let lastLine = open[$0]?.last.line ?? .min
            return lastLine > last - 8
        }
        var faults = current.compactMap { fault($0, peer: peer) }
        for place in faults.indices { faults[place].count = attempts[.connecting]?.count ?? 1 }
        guard current.contains(.syncFailed), let failure = open[.syncFailed]?.message else { return faults }
        if failure.isFromUnlinkedReplica {
            let isOwn = master.map(identity.listens) == true
            faults.append(StatedFault(isOwn ? .followsItself : .followsReplica, peer: peer, text: failure.sanitized))
        } else if failure.mayBeFailedLookup, let master, !master.hostIsAddress {
            faults.append(StatedFault(.nameUnresolved, peer: peer, text: failure.sanitized))
        }
        return faults
    }

    /// The fault of a replica that fails to sync with a non-default port on a public IPv4 address.
    private var internetMaster: StatedFault? {
        guard let master, isOpen(LogActivity.syncErrors), open[.masterLinkLost] == nil,
            AddressRange.isPublic(master.host), ![6379, 6380].contains(master.port)
        else { return nil }
        return StatedFault(.followsInternet, peer: master.description, text: "Connecting to MASTER \(master)")
    }

    private var exit: StatedFault? {
        // Most startup errors are not fatal to a running server.
        var kinds = isRunning ? [.nodesConfUnwritable] : LogActivity.startErrors
        if open[.syncFailed] != nil { kinds.removeAll { $0 == .rdbVersionTooNew } }
        kinds += LogActivity.loadErrors.filter { open[$0]?.message.text.containsBytes(of: "Permission denied") == true }
        if failsToOpenAOF { kinds.append(.aofWriteFailed) }
        if !isOpen(LogActivity.loadErrors + [.portTooHigh, .crash]) { kinds.append(.fatalError) }
        return kinds.lazy.compactMap { open[$0] }.first.map { StatedFault(.exits, text: $0.message.sanitized) }
    }

    /// A server that can't open its AOF during startup exits without another message.
    private var failsToOpenAOF: Bool {
        !isRunning && isOpen([.started]) && open[.aofWriteFailed]?.message.text.hasPrefix("Can't open") == true
    }

    /// A crash is reported even if the server has restarted.
    private var crash: StatedFault? {
        // Valkey 9.1 refuses a damaged nodes.conf with a crash report.
        guard isOpen([.crash, .signal]), open[.nodesConfCorrupt] == nil,
            let part = LogActivity.crashParts.lazy.compactMap({ open[$0] }).first
        else { return nil }
        return StatedFault(.crash, count: open[.crash]?.count ?? 1, text: part.message.sanitized)
    }
}

extension LogState {
    private var hasLoadedKeys: Bool {
        guard let keys = open[.keysLoaded]?.message.number else { return false }
        return keys != 0
    }

    private func lostMaster(shortlyBefore record: LogRecord) -> Bool {
        guard let loss = open[.masterLinkLost] else { return false }
        return loss.last.age(at: record.time) < 60
    }
}
