/// Maps message text to event kinds.
///
/// Compared in lower case with `primary` written `master` and `slave` written `replica`, so that one line covers all
/// versions. Sources: the `serverLog` calls of Redis 3.0 to 8.8 and Valkey 7.2 to 9.1.
enum LogPatterns {
    static func kind(of message: String) -> LogEventKind? {
        let text = normalized(message)
        let start = prefixes.first(where: text.hasPrefix).map { String(text.dropFirst($0.count)) } ?? text
        if let kind = refusal(start) { return kind }
        if start.hasPrefix("client "), start.containsBytes(of: "overcoming of output buffer limits") {
            return start.containsBytes(of: " flags=s") ? .replicaBufferOverflow : .clientBufferOverflow
        }
        if start.containsBytes(of: " enabled (user request from") || start.hasPrefix("master mode enabled") {
            let isByClient = start.containsBytes(of: "(user request") && !start.containsBytes(of: "name=sentinel-")
            if start.hasPrefix("master mode") { return isByClient ? .promotionRequested : .promotedBySentinel }
            return isByClient ? .replicaOfRequested : .demotedBySentinel
        }
        for (part, kind) in parts where start.containsBytes(of: part) { return kind }
        for (beginning, rest, kind) in beginnings[start.utf8.first ?? 0] ?? [] where start.hasPrefix(beginning) {
            if start.containsBytes(of: rest) { return kind }
        }
        // A server logs that it is exiting, but the wording varies with the reason.
        let isFatal =
            start.hasPrefix("fatal") || ["aborting.", "exiting.", "exiting..."].contains(where: start.hasSuffix)
        return isFatal ? .fatalError : start.isEmpty ? .routine : nil
    }

    /// Like `kind(of:)`, but only for a text that begins as a server's message does, so that prose does not match.
    static func kind(beginningOf message: String) -> LogEventKind? {
        let text = normalized(message)
        let start = text.hasPrefix("warning") ? String(text.dropFirst(7).drop { ": ".contains($0) }) : text
        let isMessage =
            refusal(start) != nil || start.hasPrefix("client id=") || parts.contains { start.hasPrefix($0.0) }
            || beginnings[start.utf8.first ?? 0]?.contains { start.hasPrefix($0.0) && start.containsBytes(of: $0.1) }
                == true
        let likeProse: [LogEventKind] = [.outOfMemory, .portInUse, .routine]
        return isMessage ? kind(of: message).flatMap { likeProse.contains($0) ? nil : $0 } : nil
    }

    /// Whether a message only reports that a job failed, after a line with the reason.
    static func isSummary(_ message: String) -> Bool {
        message.hasPrefix("Background ") && message.hasSuffix(" error")
            || summaries.contains(where: message.containsBytes)
    }

    /// The known parts of messages.
    static var wordings: [String] { list.flatMap(\.1) + parts.map(\.0) }

    private static let summaries = [
        "Fatal: can't update cluster config", "Cluster config updated even", "Error downloading RDB",
        "Error reading sync metadata", "RDB download failure", " did not re", "save the DB, can't exit",
        "Fatal error loading the DB, check", "Aborting rdb channel sync", "Aborting dual channel sync",
    ]

    private static let prefixes = [
        "warning: ", "replica bio thread: ", "dual channel replication: ", "<dual channel> ",
    ]

    private static func normalized(_ message: String) -> String {
        let text = message.lowercased()
        guard text.containsBytes(of: "primary") || text.containsBytes(of: "slave") else { return text }
        return text.replacing("primary", with: "master").replacing("slave", with: "replica")
    }

    /// Classifies a master's error reply during the replication handshake.
    private static func refusal(_ text: String) -> LogEventKind? {
        guard let start = refusals.first(where: text.hasPrefix) else { return nil }
        if text.containsBytes(of: "noauth") { return .masterWantsPassword }
        if text.containsBytes(of: "noperm") { return .masterDeniesUser }
        if text.containsBytes(of: "denied") { return .masterIsProtected }
        guard start == "unable to auth to master" else {
            return start.hasPrefix("(non critical)") ? nil : .syncFailed
        }
        let hasNone = text.containsBytes(of: "no password is set") || text.containsBytes(of: "without any password")
        return hasNone ? .masterHasNoPassword : .masterRefusesPassword
    }

    private static let refusals = [
        "unexpected reply to psync from master", "unable to auth to master", "error reply to ping",
        "master aborted replication", "(non critical) master does not understand",
        "master is currently unable to psync", "dual channel sync failed", "received unexpected $endoff response",
    ]

    /// Substrings that match anywhere; the first match wins.
    private static let parts: [(String, LogEventKind)] = [
        ("no space left on device", .diskFull),
        ("disk quota exceeded", .diskFull),
        ("can't handle rdb format version", .rdbVersionTooNew),
        ("is starting oo0ooo0", .started),
        ("bug report start", .crash),
        ("bug report end", .crashEnd),
        ("unrecoverable error: corrupted cluster config", .nodesConfCorrupt),
        (", just started", .version),
        (" voted for ", .sentinelVote),
        ("crashed by signal", .signal),
        ("out of memory", .outOfMemory),
        ("port number too high", .portTooHigh),
        ("address already in use", .portInUse),
        ("overcommit_memory is set to 0", .overcommitWarning),
        ("memory overcommit must be enabled", .overcommitWarning),
        ("transparent huge pages", .hugePagesWarning),
        ("clocksource", .clocksourceWarning),
        ("kernel has a bug that could lead to data corruption", .kernelBugWarning),
        ("startup because of acl errors", .aclError),
        ("is now ready to exit", .stopped),
        ("in order to acquire a lock", .nodesConfUnwritable),
    ]

    /// Message prefixes by kind; text after `…` must also occur in the message, and the first match wins.
    private static let list: [(LogEventKind, [String])] = [
        (.routine, routine),
        (.listening, ["running mode="]),
        (
            .fatalError,
            [
                "failed to configure tls", "failed opening unix socket", "opening unix socket", "failed finding tls",
                "failed to configure locale", "failed creating the event loop", "no bind address is configured",
                "missing connection type", "can't chdir to", "sentinel config file …is not writable",
                "sentinel needs config file on disk", "sentinel started without a config file",
            ]
        ),
        (.noPasswordWarning, ["redis does not require authentication"]),
        (.started, ["server started, redis version"]),
        (.ready, ["ready to accept connections", "the server is now ready to accept", "sentinel id is"]),
        (.assertion, ["==> ", "guru meditation: "]),
        (.shutdownRequested, ["user requested shutdown", "received sig", "received shutdown signal"]),
        (.noConfigFile, ["no config file specified"]),
        (.configFileError, ["*** fatal config file error"]),
        (.configRewritten, ["config rewrite executed", "sentinel new configuration saved"]),
        (
            .configRewriteFailed,
            ["config rewrite failed", "sentinel was not able to save the new configuration"]
        ),
        (.aclError, ["acl errors detected", "error loading acl rule", "error in user declaration"]),
        (.moduleError, ["can't load module from"]),
        (.listenFailed, ["could not create server tcp", "creating server tcp listening", "opening port "]),
        (
            .fileLimit,
            [
                "you requested maxclients of", "server can't set maximum open files", "current maximum open files",
                "your current 'ulimit -n'", "unable to obtain the current nofile limit",
            ]
        ),
        (.acceptFailed, ["accepting client connection", "accepting cluster node", "error accepting"]),
        (.backlogWarning, ["the tcp backlog setting of", "warning: the tcp backlog setting of"]),
        (.nodesConfInUse, ["sorry, the cluster configuration file"]),
        (
            .nodesConfUnwritable,
            [
                "fatal: can't update cluster config file", "could not open tmp cluster config",
                "could not open temp cluster config", "failed after writing (", "could not sync tmp cluster config",
                "could not rename tmp cluster config", "could not sync cluster config file dir",
                "loading the cluster node config from", "impossible to lock ",
                "cluster config updated even though writing",
            ]
        ),
        (.newIdentity, ["no cluster configuration found"]),
        (.identityReset, ["node hard reset, now"]),
        (.ownAddress, ["ip address for this node updated"]),
        (.nodeReplaced, ["pong contains mismatching sender id"]),
        (.nodeForgotten, ["cluster forget …(user request"]),
        (.knownIdentity, ["node configuration loaded"]),
        (.clusterFail, ["cluster state changed: fail", "cluster is currently down: "]),
        (.clusterOk, ["cluster state changed: ok"]),
        (.nodeFailing, ["marking node", "fail message received from"]),
        (.nodeRecovered, ["clear fail state for node"]),
        (.epochCollision, ["configepoch collision"]),
        (.addressChanged, ["address updated for node"]),
        (
            .becameReplica,
            [
                "configuration change detected. reconfiguring myself", "reconfiguring myself as a replica",
                "i'm a sub-replica!", "lost my last slot",
            ]
        ),
        (.replicaMigrated, ["migrating to orphaned"]),
        (.slotTakenForKeys, ["i have keys for unassigned slot"]),
        (.keysOfForeignSlot, ["i've keys for slot", "i have keys for slot"]),
        (.slotsExported, ["slot migration {…slots are now owned by target node"]),
        (.slotKeysDeleted, ["deleting keys in dirty slot"]),
        (
            .busConnectFailed,
            ["unable to connect to cluster node", "i/o error reading from node link: connection timed out"]
        ),
        (.busJunk, ["bad message length or signature", "received invalid … packet", "received unknown packet type"]),
        (.busLinkOverflow, ["freeing cluster link("]),
        (.handshakeTimeout, ["clusterbus handshake timeout"]),
        (.electionStarted, ["starting a failover election"]),
        (.electionWon, ["failover election won"]),
        (
            .electionExpired,
            ["currently unable to failover: failover attempt expired", "failover election in progress for epoch"]
        ),
        (.votesMissing, ["currently unable to failover: waiting for votes"]),
        (.tooStale, ["currently unable to failover: disconnected from master for longer"]),
        (.voteGranted, ["failover auth granted"]),
        (.voteDenied, ["failover auth denied"]),
        (.manualFailover, ["manual failover user request", "manual failover requested"]),
        (.manualFailoverTimeout, ["manual failover timed out"]),
        (.forcedFailover, ["forced failover … request accepted"]),
        (.takeover, ["taking over the master"]),
        (.sentinelFailover, ["+switch-master"]),
        (.sentinelFailoverAborted, ["-failover-abort-"]),
        (.sentinelFailoverStarted, ["+try-failover"]),
        (.sentinelVote, ["+vote-for-leader"]),
        (.markedDown, ["+sdown "]),
        (.markedUp, ["-sdown "]),
        (.agreedDown, ["+odown "]),
        (.agreedUp, ["-odown "]),
        (.sentinelFound, ["+sentinel "]),
        (.sentinelMoved, ["+sentinel-address-switch", "+sentinel-invalid-addr", "-dup-sentinel"]),
        (.replicaFound, ["+replica ", "+monitor "]),
        (.replicaReconfigured, ["+fix-replica-config", "+convert-to-replica"]),
        (.sentinelReset, ["+reset-master", "-monitor "]),
        (.nameUnresolved, ["failed to resolve hostname"]),
        (.tilt, ["+tilt"]),
        (.tiltEnded, ["-tilt"]),
        (.connecting, ["connecting to master …:", "reconnecting to master …:"]),
        (.partialSyncTried, ["trying a partial resynchronization"]),
        (.keysLoaded, ["done loading rdb, keys loaded"]),
        (.synced, ["master <-> replica sync: finished with success", "successful partial resynchronization"]),
        (
            .transferFailed,
            [
                "bgsave for replication failed", "sync failed. ", "background transfer error",
                "background rdb transfer error", "background …transfer terminated by signal",
                "diskless rdb transfer, …error", "read error sending db",
                "write error sending ", "closing replica …transfer failed",
            ]
        ),
        (.syncRequested, ["replica … asks for synchronization"]),
        (
            .replicaSynced,
            ["synchronization with replica … succeeded", "partial resynchronization request from … accepted"]
        ),
        (.backlogCreated, ["replication backlog created"]),
        (.newHistory, ["setting secondary replication id"]),
        (.replicationError, ["== critical == this replica is sending an error"]),
        (.rdbVersionTooOld, ["can't store key ", "can't store slot migrations in rdb"]),
        // With an RDB channel, the default of Redis 8, a replica logs only the second.
        (.fullSync, ["full resync from master", "psync is not possible, initialize rdb channel"]),
        (.failoverAborted, ["failover to … aborted: "]),
        (.noInboundLink, ["sending meet packet to node …no inbound link"]),
        (.aofCreated, ["creating aof base file … on server start"]),
        (.fullSyncRequested, ["full resync requested by"]),
        (.partialSyncRefused, ["partial resynchronization not accepted"]),
        (.backlogTooShort, ["unable to partial resync with"]),
        (.masterLinkLost, ["connection with master lost"]),
        (.replicaLinkLost, ["connection with replica"]),
        (
            .syncTimeout,
            [
                "master timeout: no data", "timeout connecting to the master", "timeout receiving bulk data",
            ]
        ),
        (.replicaTimeout, ["disconnecting timedout"]),
        (
            .syncFailed,
            [
                "failed trying to load the master", "error condition on socket for", "i/o error trying to sync",
                "i/o error reading bulk count", "opening the temp file needed for master", "sync with master failed",
                "write error or short write writing to the db dump", "bad protocol from master",
                "error reading sync metadata", "error downloading rdb", "error truncating the rdb",
                "replica main thread detected rdb download failure", "failed to read response from the server",
                "master did not re", "sending command to master in", "unable to send psync",
                "i/o error writing to master", "error sending … to master in rdb channel", "master replied error to",
                "master replied with wrong", "main channel error", "aborting … channel sync",
                "replication stream eof marker",
                "failed trying to …<-> replica synchronization", "can't create readable event for sync",
                "unable to connect to master",
            ]
        ),
        (.saveStarted, ["background saving started"]),
        (.saved, ["db saved on disk", "background saving terminated with success"]),
        (.aofRewriteStarted, ["background append only file rewriting started"]),
        (.aofRewritten, ["background aof rewrite finished successfully", "killing running aof rewrite child"]),
        (.saveFailed, saves),
        (.forkFailed, ["can't save in background: fork", "can't rewrite append only file in background: fork"]),
        (
            .rdbCorrupt,
            [
                "short read or oom loading db", "wrong signature trying to load db", "wrong rdb checksum",
                "internal error in rdb", "fatal error loading the db", "unknown type or opcode when loading",
                "bad data format", "terminating server after rdb file reading failure",
                "fatal error: can't open the rdb file",
            ]
        ),
        (
            .aofCorrupt,
            [
                "bad file format reading the append", "unrecoverable error reading the append",
                "unexpected end of file reading the append", "*** fatal aof manifest",
                "fatal error: can't open the append",
                "fatal error: can't open the aof manifest", "error reading the rdb preamble of the aof",
            ]
        ),
        (
            .aofTruncated,
            [
                "!!! warning: short read while loading the aof", "!!! truncating the aof", "aof …loaded anyway because",
                "revert incomplete multi/exec",
            ]
        ),
        (
            .aofWriteFailed,
            [
                "error writing to the aof", "short write while writing to the aof", "can't recover from aof write",
                "can't open the append-only file", "fail to fsync the aof",
            ]
        ),
        (.aofWriteRecovered, ["aof write error looks solved"]),
        (
            .aofRewriteFailed,
            [
                "background aof rewrite terminated with error", "background aof rewrite terminated by signal",
                "error moving temp append only file", "error trying to rename the temporary aof",
                "write error writing append only file", "unable to open the temp file",
                "opening the temp file for aof rewrite",
            ]
        ),
        (.aofFsyncSlow, ["asynchronous aof fsync is taking too long"]),
        (.slowScript, ["lua slow script detected", "slow script detected"]),
        (.scriptKilled, ["lua script killed by user"]),
        (.securityAttack, ["possible security attack"]),
    ]

    private static let saves = [
        "failed opening the rdb file", "failed opening the temp rdb", "write error saving db",
        "error moving temp db file",
        "background saving error", "background saving terminated by signal", "write error while saving db",
        "failed to fsync directory while saving", "failed opening .rdb", "error trying to save the db",
    ]

    /// Messages that healthy servers log, although some versions log them as warnings.
    ///
    /// A master of Redis 8.8.0 logs each full sync a second time for its RDB channel, and then the loss of that channel.
    private static let routine = [
        "slow command off-cpu", "event loop cycle off-cpu", "the cluster bus port is not authenticated",
        "configuration loaded", "saving the …before exiting.", "full resync requested by …(rdb-channel)",
        "server initialized", "changing databases number", "32 bit instance detected",
        // The next line reports that the rewrite failed, and why.
        "could not create tmp config file",
        "missing implement of connection type", "redis does not require authentication…any local client",
        "warning supervised by systemd", "supervised by ", "systemd supervision ", "not listening to ipv6",
        "could not create server tcp listening socket ::", "creating server tcp listening socket ::",
        "failed to write pid file", "there is a …killing it!",
        // A Sentinel of Valkey 9.1.0 logs this at each start, with "unknown command 'CONFIG'".
        "<lua> unable to determine 'lua-enable-insecure-api'",
        "background …terminated by signal 10", "lagging replica ", "unable to …auto failover on shutdown",
        "aof was enabled ", "rdb file was saved with checksum disabled", "configepoch set to", "configepoch updated",
        "new configepoch set", "discarding update message", "start of election delayed", "replica rank updated",
        "currently unable to failover: waiting the delay", "needed quorum: ", "received replication offset for paused",
        "all master replication stream processed", "failover request received", "master replication id changed",
        "diskless rdb transfer, done reading", "diskless rdb transfer, last replica dropped",
        "connection with replica (rdbchannel)",
        "replica …rdb channel disconnected", "skipping diskless-load", "sentinel runid is", "latest backlog is",
        "executing user requested failover", "next failover delay", "+new-epoch", "+elected-leader", "+failover-state-",
        "+failover-end ", "+selected-replica", "+promoted-replica", "+config-update-from", "+set ",
    ]

    /// The prefix patterns, indexed by their first byte.
    private static let beginnings: [UInt8: [(String, String, LogEventKind)]] = {
        var index: [UInt8: [(String, String, LogEventKind)]] = [:]
        for (kind, wording) in list {
            for pattern in wording {
                let beginning = pattern.prefix { $0 != "…" }
                let rest = pattern.drop { $0 != "…" }.dropFirst()
                index[pattern.utf8.first ?? 0, default: []].append((String(beginning), String(rest), kind))
            }
        }
        return index
    }()
}
