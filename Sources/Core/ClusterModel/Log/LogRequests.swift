/// Distinguishes the requested failovers and shutdowns in a log from those that follow a failure.
struct LogRequests: Sendable {
    /// The Sentinels complete a failover even if the master responds again within this time.
    private static let sentinelFailoverSeconds = 60

    private var hasAcceptedFailover = false
    private var isStarting = false
    /// The last +sdown or -sdown of each master since its last failover, by the name of the master.
    private var masterStates: [Substring: LogRecord] = [:]

    /// Reads the next record of the log.
    ///
    /// - Returns: whether the record completes a requested failover, or the clean shutdown of a replica or Sentinel.
    mutating func consume(_ record: LogRecord) -> Bool {
        switch record.kind {
        case .started:
            self = LogRequests()
            isStarting = true
        case .ready: isStarting = false
        case .stopped: return !isStarting && (record.role == .replica || record.role == .sentinel)
        // The master logs the request of its replica, too.
        case .manualFailover, .forcedFailover: hasAcceptedFailover = record.role == .replica
        case .manualFailoverTimeout, .becameReplica: hasAcceptedFailover = false
        case .electionWon:
            defer { hasAcceptedFailover = false }
            return hasAcceptedFailover
        case .takeover, .promotionRequested: return true
        case .promotedBySentinel: return record.message.isFromFailoverCommand
        case .markedDown, .markedUp:
            guard record.message.instanceRole == .master, let name = record.message.masterName else { break }
            // For SENTINEL FAILOVER, Valkey 9.2 marks the master as down silently, but logs the -sdown.
            if record.kind == .markedDown || masterStates[name] != nil { masterStates[name] = record }
        case .sentinelFailover:
            // Only one Sentinel logs SENTINEL FAILOVER. The others switch from a master that they never marked down.
            guard let name = record.message.masterName else { return false }
            guard let state = masterStates.removeValue(forKey: name) else { return true }
            return state.kind == .markedUp && state.age(at: record.time) > Self.sentinelFailoverSeconds
        default: break
        }
        return false
    }
}
