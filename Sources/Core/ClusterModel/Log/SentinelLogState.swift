/// A Sentinel's view of each master, as of the log lines read so far.
///
/// Source: `sentinelEvent` calls in `sentinel.c`.
struct SentinelLogState: Sendable {
    private struct Master {
        var down: [Endpoint: LogRecord] = [:]
        /// The replicas that the Sentinel pointed at this master, each with the number of consecutive attempts.
        var reconfigured: [Endpoint: (last: LogRecord, count: Int)] = [:]
        var quorum: Int?
        var attempts = 0
        var lastAttempt: LogRecord?
        var abort: LogRecord?
        /// The votes that the Sentinel received in an election that it lost without opposing votes.
        var unopposedVotes: Int?
    }

    /// Limits the memory that a log can consume.
    private static let maxCount = 1000
    /// A Sentinel reconfigures a replica again after failover-timeout (default 180 s), and resolves names every second.
    private static let maxPause = 600

    private var masters: [Substring: Master] = [:]
    /// The candidate of each voter in the last election; the nil key is this Sentinel.
    private var votes: [NodeID?: NodeID] = [:]
    private var unresolved: [String: (last: LogRecord, count: Int)] = [:]

    mutating func add(_ record: LogRecord) {
        let message = record.message
        switch record.kind {
        case .ready: self = SentinelLogState()
        case .sentinelVote where votes.count < Self.maxCount:
            votes[message.ids.count > 1 ? message.ids.first : nil] = message.ids.last
        case .nameUnresolved where unresolved.count < Self.maxCount:
            if let host = message.host { unresolved[host] = (record, (unresolved[host]?.count ?? 0) + 1) }
        case .markedDown, .markedUp, .agreedDown, .agreedUp, .sentinelFailoverStarted, .sentinelFailoverAborted,
            .sentinelFailover, .sentinelReset, .replicaReconfigured:
            guard let name = message.masterName, let peer = message.peer, masters.count < Self.maxCount else { return }
            var master = masters.removeValue(forKey: name) ?? Master()
            update(&master, with: record, about: peer)
            masters[name] = master
        default: break
        }
    }

    private mutating func update(_ master: inout Master, with record: LogRecord, about peer: Endpoint) {
        switch record.kind {
        case .markedDown where master.down.count < Self.maxCount: master.down[peer] = record
        case .markedUp:
            master.down[peer] = nil
            unresolved[peer.host] = nil
        case .agreedDown: master.quorum = record.message.number
        case .agreedUp:
            master.attempts = 0
            master.abort = nil
            master.unopposedVotes = nil
        case .sentinelFailoverStarted:
            master.attempts = master.attempts + 1
            master.lastAttempt = record
            votes = [:]
        case .sentinelFailoverAborted:
            let isUnopposed = record.message.text.containsBytes(of: "not-elected") && Set(votes.values).count == 1
            let quorum = master.quorum ?? .max
            master.unopposedVotes = isUnopposed && votes.count >= quorum ? votes.count : nil
            master.abort = record
        // The Sentinel rebuilds its list of replicas, but keeps the other Sentinels.
        case .sentinelFailover:
            master = Master(down: master.down.filter { $0.value.message.instanceRole == .sentinel })
        case .sentinelReset: master = Master()
        case .replicaReconfigured where master.reconfigured.count < Self.maxCount:
            let earlier = master.reconfigured[peer].flatMap { $0.last.age(at: record.time) < Self.maxPause ? $0 : nil }
            master.reconfigured[peer] = (record, (earlier?.count ?? 0) + 1)
        default: break
        }
    }

    /// Whether the server that the record marks down is still down, or the aborted failover is still needed.
    func isOpen(_ record: LogRecord) -> Bool {
        guard let master = record.message.masterName.flatMap({ masters[$0] }) else { return false }
        return (record.kind == .markedDown ? record.message.peer.flatMap { master.down[$0] } : master.abort) != nil
    }

    /// - Parameter isCurrent: whether a line is recent enough to count.
    func faults(where isCurrent: (LogRecord) -> Bool) -> [StatedFault] {
        var faults: [StatedFault] = []
        for master in masters.values {
            for (server, record) in master.down {
                let kind = StatedFault.Kind(downWithRole: record.message.instanceRole)
                faults.append(StatedFault(kind, node: server.description, text: record.message.sanitized))
            }
            for (replica, (last, count)) in master.reconfigured where count >= LogState.maxAttempts && isCurrent(last) {
                faults.append(
                    StatedFault(last.kind, peer: replica.description, count: count, text: last.message.sanitized)
                )
            }
            guard let last = master.abort ?? (master.attempts >= LogState.maxAttempts ? master.lastAttempt : nil),
                isCurrent(last)
            else { continue }
            let peer = last.message.peerName
            let text = last.message.sanitized
            faults.append(StatedFault(.sentinelFailoverAborted, peer: peer, count: max(master.attempts, 1), text: text))
            if let votes = master.unopposedVotes {
                faults.append(StatedFault(.noMajority, peer: peer, count: votes, text: text))
            }
        }
        let down = masters.values.flatMap(\.down.keys).sorted()
        for (host, (last, count)) in unresolved where isCurrent(last) {
            let peer = down.first { $0.host == host }?.description ?? host
            faults.append(StatedFault(.nameUnresolved, peer: peer, count: count, text: last.message.sanitized))
        }
        return faults.sorted { ($0.kind, $0.text) < ($1.kind, $1.text) }
    }
}
