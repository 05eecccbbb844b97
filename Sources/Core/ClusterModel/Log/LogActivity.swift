/// A server operation, such as a sync, with the log events that mark its start, failure and end.
struct LogActivity: Sendable {
    let name: String
    var begunBy: LogEventKind?
    /// The failure events; the first is the fallback for unrecognized messages.
    let failures: [LogEventKind]
    /// The events that show that the operation has succeeded or is no longer needed.
    let endedBy: Set<LogEventKind>

    /// Fatal startup errors, the most specific first.
    static let startErrors: [LogEventKind] = [
        .refusedDirective, .configFileError, .aclError, .moduleError, .nodesConfInUse, .nodesConfUnwritable,
        .rdbVersionTooNew, .portInUse, .listenFailed,
    ]
    static let loadErrors: [LogEventKind] = [.rdbCorrupt, .aofCorrupt, .nodesConfCorrupt]
    static let syncErrors: [LogEventKind] = [
        .syncFailed, .masterWantsPassword, .masterRefusesPassword, .masterHasNoPassword, .masterDeniesUser,
        .masterIsProtected, .rdbVersionTooNew, .syncTimeout,
    ]
    static let electionErrors: [LogEventKind] = [.electionExpired, .tooStale, .votesMissing]
    /// Logged once at the start, and true for as long as the server runs.
    static let startWarnings: [LogEventKind] = [
        .fileLimit, .overcommitWarning, .hugePagesWarning, .backlogWarning, .clocksourceWarning, .kernelBugWarning,
        .noPasswordWarning,
    ]
    /// The parts of a crash report, the most specific first.
    static let crashParts: [LogEventKind] = [.outOfMemory, .assertion, .crashSite, .signal, .crash]

    static let sync = LogActivity(
        name: "sync",
        begunBy: .connecting,
        failures: syncErrors + [.rdbCorrupt, .masterLinkLost, .fullSync],
        endedBy: [.synced, .ready, .electionWon, .becameReplica, .promotionRequested, .promotedBySentinel, .newHistory]
    )

    static let all = [
        LogActivity(
            name: "start",
            begunBy: .started,
            failures: [.fatalError, .portTooHigh] + startErrors + loadErrors,
            endedBy: [.ready]
        ),
        sync,
        LogActivity(name: "transfer", failures: [.transferFailed], endedBy: [.replicaSynced, .connecting]),
        LogActivity(
            name: "election",
            begunBy: .electionStarted,
            failures: electionErrors,
            endedBy: [
                .electionWon, .takeover, .becameReplica, .clusterOk, .synced, .manualFailover, .forcedFailover, .ready,
            ]
        ),
        LogActivity(name: "copy", failures: [.replicationError], endedBy: [.fullSync]),
        LogActivity(name: "load", failures: [.aofCreated], endedBy: [.synced]),
        LogActivity(name: "vote", failures: [.voteDenied], endedBy: [.voteGranted, .clusterOk, .becameReplica]),
        LogActivity(name: "cluster", failures: [.clusterFail], endedBy: [.clusterOk, .stopped]),
        LogActivity(name: "identity", failures: [.slotTakenForKeys, .keysOfForeignSlot], endedBy: [.synced]),
        LogActivity(name: "persistence", failures: [.saveFailed, .forkFailed, .diskFull], endedBy: [.saved]),
        LogActivity(name: "persistence", failures: [.aofWriteFailed], endedBy: [.aofWriteRecovered, .ready]),
        LogActivity(name: "persistence", failures: [.diskFull], endedBy: [.aofWriteRecovered]),
        LogActivity(name: "persistence", failures: [.aofRewriteFailed], endedBy: [.aofRewritten]),
        LogActivity(name: "config", failures: [.configRewriteFailed], endedBy: [.configRewritten]),
        // The end of a script is not logged. But while one runs, the server neither saves nor syncs.
        LogActivity(
            name: "script",
            failures: [.slowScript],
            endedBy: [.scriptKilled, .saveStarted, .aofRewriteStarted, .syncRequested, .synced, .stopped, .ready]
        ),
        LogActivity(name: "tilt", failures: [.tilt], endedBy: [.tiltEnded, .ready]),
        LogActivity(name: "crash", failures: crashParts, endedBy: []),
    ]

    static let byBeginning = Dictionary(grouping: all, by: \.begunBy)
    static let byEnd = Dictionary(
        uniqueKeysWithValues: LogEventKind.allCases.map { kind in (kind, all.filter { $0.endedBy.contains(kind) }) }
    )
}
