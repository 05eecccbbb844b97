import ClusterModel
import Facts
import Samples

/// A node's state at the last full scan, prepared for comparison with many polls.
struct NodeBaseline: Sendable {
    /// The numeric INFO fields that stay constant on a healthy node.
    private static let constantFields: Set = [
        "run_id", "loading", "connected_slaves", "master_host", "master_port", "master_sync_in_progress", "sync_full",
        "sync_partial_ok", "sync_partial_err", "aof_enabled", "sentinel_tilt", "min_slaves_good_slaves",
        "unexpected_error_replies",
    ]
    /// Commands whose effect the other replies do not show; subcommands are counted since 7.0.
    private static let administrativeCommands = [
        "acl|setuser", "acl|deluser", "acl|load", "acl|save", "client|pause", "client|unpause", "cluster|failover",
        "cluster|saveconfig", "config|rewrite", "config|resetstat", "flushall", "flushdb", "function|load",
        "function|delete", "function|flush", "function|restore", "monitor", "script|flush", "slowlog|reset",
    ].map { "cmdstat_" + $0 }
    private static let slowMilliseconds = 100.0

    let sample: NodeSample
    /// Nil if the node has none, or refuses to show them.
    let commandStats: InfoText?
    /// The ID of the newest entry of the slow log, or -1; nil if the log can't be read.
    let lastSlowEntry: Int?
    private let states: [InfoText.Entry]
    private let replicas: [AttachedReplica]
    private let wasLagging: Bool
    private var hadSilentPeer = false
    private let administrativeCalls: [String?]
    /// The number of INFO fields when they were last searched for new states and errors.
    private var fieldCount: Int
    private var rates: RateBaseline?

    init(_ sample: NodeSample, rates: [RateFact] = []) {
        self.sample = sample
        let details = sample.details
        let commandStats = details.flatMap { $0.commandStats.isEmpty ? nil : InfoText($0.commandStats) }
        self.commandStats = commandStats
        administrativeCalls = Self.administrativeCommands.map { commandStats?[$0] }
        let hasSlowLog = details?.sentQueries.contains(.slowlog) == true && details?.refusals[.slowlog] == nil
        let slowEntries = details?.slowEntries.filter { $0.kind == "slow" }
        lastSlowEntry = hasSlowLog ? slowEntries?.compactMap(\.entryID).max() ?? -1 : nil
        states = sample.info.map(Self.states) ?? []
        fieldCount = sample.info?.count ?? 0
        let replication = sample.info.flatMap { ReplicationInfo($0) }
        replicas = replication?.replicas ?? []
        wasLagging = replication?.hasLaggingReplica == true
        if let info = sample.info, let time = sample.answeredAt {
            self.rates = RateBaseline(info, commandStats: commandStats, at: time, rates: rates)
        }
        hadSilentPeer = hasSilentPeer(sample)
    }

    /// Whether CONFIG SET may have run, according to the node's current command statistics.
    func mayHaveNewSettings(_ statistics: InfoText?) -> Bool {
        // Without the examination's own CONFIG GET, the statistics don't count this command.
        let field = commandStats?["cmdstat_config|get"] == nil ? "cmdstat_config" : "cmdstat_config|set"
        if field == "cmdstat_config", commandStats?[field] == nil { return true }
        return statistics?[field] != commandStats?[field]
    }

    /// Whether CLIENT PAUSE may have run; before 7.0, it is counted with the other subcommands of CLIENT.
    func mayHaveNewPause(_ poll: NodePoll) -> Bool {
        func wasCalled(_ field: String) -> Bool { poll.commandStats?[field] != commandStats?[field] }
        return wasCalled("cmdstat_client|pause")
            || wasCalled("cmdstat_client") && poll.sample.info?.isPositive("blocked_clients") == true
    }

    /// Compares a poll with the examination, and starts the next window for rates.
    mutating func consume(_ poll: NodePoll) -> ClusterPoller.Change {
        let node = poll.sample
        guard node.state == sample.state else { return .state }
        guard let before = sample.info else { return .unchanged }
        guard node.state == .answered, let info = node.info, hasSameState(as: poll, info: info) else { return .state }
        if info.count != fieldCount || info["total_error_replies"] != before["total_error_replies"] {
            // One field may have replaced another, so an unchanged count does not rule out a new kind of error.
            if info.entries(in: "errorstats").contains(where: { before[$0.field] == nil }) { return .load }
            if info.count != fieldCount, Self.states(in: info) != states { return .state }
            fieldCount = info.count
        }
        if !replicas.isEmpty, let replication = ReplicationInfo(info) {
            guard
                replication.replicas.elementsEqual(
                    replicas,
                    by: { ($0.ip, $0.port, $0.state) == ($1.ip, $1.port, $1.state) }
                )
            else { return .state }
            if wasLagging || replication.hasLaggingReplica { return .load }
        }
        if hadSilentPeer || hasSilentPeer(node) { return .load }
        if Self.hasMemoryJumped(from: before, to: info) || haveClientsJumped(from: before, to: info) { return .load }
        return max(
            node.answeredAt.flatMap { rates?.consume(info, commandStats: poll.commandStats, at: $0) } ?? .unchanged,
            latencyChange(in: poll),
            hiddenChange(in: poll, info: info)
        )
    }

    /// The fields of INFO that name a state, such as the role, the run ID or the status of the last save.
    private static func states(in info: InfoText) -> [InfoText.Entry] {
        info.entries.filter { entry in
            if constantFields.contains(entry.field) { return true }
            guard entry.value.first?.isLetter == true else { return false }
            // All other key=value lists hold counters.
            return !entry.value.utf8.contains(UInt8(ascii: "=")) || ["Sentinel", "Modules"].contains(entry.section)
        }
    }

    private func hasSameState(as poll: NodePoll, info: InfoText) -> Bool {
        let node = poll.sample
        // All modules have the same field name; a new one changes the number of fields.
        return states.allSatisfy { info[$0.field] == $0.value || info[$0.field] == sample.info?[$0.field] }
            && node.config == sample.config && node.clusterInfo?.state == sample.clusterInfo?.state
            && node.sentinel?.states == sample.sentinel?.states
            && Self.administrativeCommands.map { poll.commandStats?[$0] } == administrativeCalls
            && (node.nodes?.nodes ?? []).elementsEqual(sample.nodes?.nodes ?? []) { new, old in
                var attributes = new.advertised.attributes
                // The link to a dead node shows as connected during each attempt.
                if !attributes.flags.isDisjoint(with: [.fail, .pfail]) {
                    attributes.linkConnected = old.advertised.attributes.linkConnected
                }
                return attributes == old.advertised.attributes
            }
    }

    /// The node's clock at a later time, as Unix time in milliseconds.
    func clockMilliseconds(at time: ContinuousClock.Instant) -> Int64? {
        guard let clock = sample.clockMilliseconds ?? sample.localMilliseconds, let then = sample.answeredAt else {
            return nil
        }
        return clock.plus(Int64((time - then) / .milliseconds(1)))
    }

    /// Whether a ping to a peer that still counts as healthy has been unanswered for a second.
    ///
    /// If a bus port drops packets, nothing else changes: the peer's own pings keep it from being marked PFAIL.
    private func hasSilentPeer(_ node: NodeSample) -> Bool {
        guard let now = node.answeredAt.flatMap(clockMilliseconds(at:)) else { return false }
        return (node.nodes?.awaitingPong ?? []).contains { $0.isResponsive && now.minus($0.pingSent) >= 1000 }
    }

    /// Whether memory has changed by a quarter, or by 2% near maxmemory, or has passed a level that rules report.
    private static func hasMemoryJumped(from before: InfoText, to info: InfoText) -> Bool {
        func used(_ info: InfoText) -> Int {
            (info.integer("used_memory") ?? 0).minus(info.integer("mem_not_counted_for_evict") ?? 0)
        }
        let old = used(before)
        let new = used(info)
        let limit = info.integer("maxmemory") ?? 0
        guard limit > 0, max(old, new) > limit / 10 * 9 else { return differ(old, new, percent: 25, amount: 8 << 20) }
        // A cache's memory usage fluctuates around its limit.
        let evicts = info["maxmemory_policy"] != "noeviction" && info["evicted_keys"] != "0"
        return !evicts && (min(old, new) <= limit / 10 * 9 || (old < limit) != (new < limit))
            || differ(old, new, percent: 2, amount: 1 << 20)
    }

    /// Whether connections have changed by a quarter, or by 2% near maxclients, or their largest buffer has changed.
    private func haveClientsJumped(from before: InfoText, to info: InfoText) -> Bool {
        func differs(_ field: String, percent: Int, amount: Int) -> Bool {
            Self.differ(before.integer(field) ?? 0, info.integer(field) ?? 0, percent: percent, amount: amount)
        }
        let limit = info.integer("maxclients") ?? sample.config?["maxclients"]?.text.flatMap { Int($0) } ?? .max
        let count = max(before.integer("connected_clients") ?? 0, info.integer("connected_clients") ?? 0)
        let isNearLimit = count.plus(info.integer("cluster_connections") ?? 0) >= limit / 4 * 3
        return differs("connected_clients", percent: isNearLimit ? 2 : 25, amount: isNearLimit ? 1 : 9)
            || differs("blocked_clients", percent: 50, amount: 9)
            || differs("client_recent_max_output_buffer", percent: 2, amount: 1 << 20)
            || differs("client_recent_max_input_buffer", percent: 25, amount: 8 << 20)
    }

    /// Whether the difference exceeds both the percentage and the amount.
    private static func differ(_ old: Int, _ new: Int, percent: Int, amount: Int) -> Bool {
        new.minus(old).magnitude > max(amount, old.times(percent) / 100)
    }

    private func latencyChange(in poll: NodePoll) -> ClusterPoller.Change {
        let old = sample.replyMilliseconds ?? 0
        let new = poll.sample.replyMilliseconds ?? 0
        if new >= max(Self.slowMilliseconds, old * 2) { return .load }
        let lastEntryID = lastSlowEntry ?? -1
        if let entry = poll.slowEntry, let entryID = entry.entryID, entryID > lastEntryID,
            !OwnCommands.isMonitoring(entry.command)
        {
            return Double(entry.durationMicroseconds ?? 0) / 1000 >= Self.slowMilliseconds ? .load : .minor
        }
        return old >= max(Self.slowMilliseconds, new * 2) ? .minor : .unchanged
    }

    /// Whether findings may have changed although the replies are the same.
    private func hiddenChange(in poll: NodePoll, info: InfoText) -> ClusterPoller.Change {
        // Before 7.0 a subcommand that only reads is counted with ACL SETUSER or CLIENT PAUSE.
        func wasCalled(_ field: String) -> Bool { poll.commandStats?[field] != commandStats?[field] }
        if wasCalled("cmdstat_client") {
            let blocked = info.integer("blocked_clients") ?? 0
            let blockedBefore = sample.info?.integer("blocked_clients") ?? 0
            return blocked > blockedBefore ? .load : .minor
        }
        let saveSeconds = info.integer("rdb_current_bgsave_time_sec") ?? 0
        let rewriteSeconds = info.integer("aof_current_rewrite_time_sec") ?? 0
        // Rules report these once they have lasted too long.
        let isWaiting =
            info["loading"] == "1" || info["master_link_status"] == "down"
            || saveSeconds >= 20
            || rewriteSeconds >= 20
        return isWaiting || wasCalled("cmdstat_acl") || commandStats == nil && !sample.isSentinel ? .minor : .unchanged
    }
}

extension ReplicationInfo {
    /// Replicas acknowledge once a second, so some lag is normal.
    fileprivate var hasLaggingReplica: Bool {
        replicas.contains { replica in
            let lagSeconds = replica.lag ?? 0
            let lagBytes = (masterReplOffset ?? 0).minus(replica.offset ?? 0)
            return replica.state == "online" && (lagSeconds >= 3 || lagBytes >= 16 << 20)
        }
    }
}

extension SentinelView {
    /// The Sentinel's state for each server, without constantly changing times and offsets.
    fileprivate var states: Set<[String?]> {
        let fields = [
            "name", "ip", "port", "flags", "role-reported", "config-epoch", "quorum", "down-after-milliseconds",
            "failover-timeout", "parallel-syncs", "master-link-status", "slave-priority",
        ]
        return Set(
            masters.flatMap { master in
                ([master.line] + master.replicas + master.sentinels).map {
                    fields.map($0.text) + [master.line.text("name"), master.quorumReply]
                }
            }
        )
    }
}
