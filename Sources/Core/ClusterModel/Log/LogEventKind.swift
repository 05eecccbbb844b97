/// The kinds of server log lines that rcdoctor uses.
///
/// One list for all versions: Redis 3.0 to 8.8 and Valkey 7.2 to 9.1 word the same thing in different ways.
package enum LogEventKind: String, Sendable, Hashable, CaseIterable {
    // Startup and shutdown.
    case started, ready
    case shutdownRequested = "shutdown-requested"
    case stopped, crash, assertion, signal
    case crashSite = "crash-site"
    case crashEnd = "crash-end"
    case refusedDirective = "refused-directive"
    case fatalError = "last-word"
    case version
    case listening
    case unfinishedStart = "unfinished-start"
    case outOfMemory = "out-of-memory"
    case noConfigFile = "no-config-file"
    case configFileError = "config-file-error"
    case configRewritten = "config-rewritten"
    case configRewriteFailed = "config-rewrite-failed"
    case aclError = "acl-error"
    case moduleError = "module-error"
    case portTooHigh = "port-too-high"
    case portInUse = "port-in-use"
    case listenFailed = "listen-failed"
    case fileLimit = "file-limit"
    case acceptFailed = "accept-failed"
    case overcommitWarning = "overcommit-warning"
    case hugePagesWarning = "huge-pages-warning"
    case backlogWarning = "backlog-warning"
    case clocksourceWarning = "clocksource-warning"
    case kernelBugWarning = "kernel-bug-warning"
    case noPasswordWarning = "no-password-warning"
    // nodes.conf and the node ID.
    case nodesConfCorrupt = "nodes-conf-corrupt"
    case nodesConfInUse = "nodes-conf-in-use"
    case nodesConfUnwritable = "nodes-conf-unwritable"
    case newIdentity = "new-identity"
    case identityReset = "identity-reset"
    case knownIdentity = "known-identity"
    case ownAddress = "own-address"
    // The cluster.
    case clusterFail = "cluster-fail"
    case clusterOk = "cluster-ok"
    case nodeFailing = "node-failing"
    case nodeRecovered = "node-recovered"
    case nodeReplaced = "node-replaced"
    case nodeForgotten = "node-forgotten"
    case epochCollision = "epoch-collision"
    case addressChanged = "address-changed"
    case becameReplica = "became-replica"
    case replicaMigrated = "replica-migrated"
    case slotTakenForKeys = "slot-taken-for-keys"
    case keysOfForeignSlot = "keys-of-foreign-slot"
    case slotsExported = "slots-exported"
    case slotKeysDeleted = "slot-keys-deleted"
    case busConnectFailed = "bus-connect-failed"
    case busJunk = "bus-junk"
    case busLinkOverflow = "bus-link-overflow"
    case handshakeTimeout = "handshake-timeout"
    case noInboundLink = "no-inbound-link"
    // Failover.
    case electionStarted = "election-started"
    case electionWon = "election-won"
    case electionExpired = "election-expired"
    case votesMissing = "votes-missing"
    case tooStale = "too-stale"
    case voteGranted = "vote-granted"
    case voteDenied = "vote-denied"
    case manualFailover = "manual-failover"
    case manualFailoverTimeout = "manual-failover-timeout"
    case forcedFailover = "forced-failover"
    case takeover
    // Sentinel.
    case sentinelFailover = "sentinel-failover"
    case sentinelFailoverAborted = "sentinel-failover-aborted"
    case sentinelFailoverStarted = "sentinel-failover-started"
    case sentinelVote = "sentinel-vote"
    case markedDown = "marked-down"
    case markedUp = "marked-up"
    case agreedDown = "agreed-down"
    case agreedUp = "agreed-up"
    case sentinelFound = "sentinel-found"
    case sentinelMoved = "sentinel-moved"
    case replicaFound = "replica-found"
    case replicaReconfigured = "replica-reconfigured"
    case sentinelReset = "sentinel-reset"
    case nameUnresolved = "name-unresolved"
    case tilt
    case tiltEnded = "tilt-ended"
    // Replication.
    case masterWantsPassword = "master-wants-password"
    case masterRefusesPassword = "master-refuses-password"
    case masterHasNoPassword = "master-has-no-password"
    case masterDeniesUser = "master-denies-user"
    case masterIsProtected = "master-is-protected"
    case rdbVersionTooNew = "rdb-version-too-new"
    case rdbVersionTooOld = "rdb-version-too-old"
    case replicaOfRequested = "told-to-follow"
    case promotionRequested = "told-to-lead"
    case failoverAborted = "failover-aborted"
    case demotedBySentinel = "demoted-by-sentinel"
    case promotedBySentinel = "promoted-by-sentinel"
    case fullSync = "full-sync"
    case fullSyncRequested = "full-sync-requested"
    case connecting
    case partialSyncTried = "partial-sync-tried"
    case keysLoaded = "keys-loaded"
    case synced
    case syncRequested = "sync-requested"
    case replicaSynced = "replica-synced"
    case transferFailed = "transfer-failed"
    case backlogCreated = "backlog-created"
    case newHistory = "new-history"
    case replicationError = "replication-error"
    case partialSyncRefused = "partial-sync-refused"
    case backlogTooShort = "backlog-too-short"
    case masterLinkLost = "master-link-lost"
    case replicaLinkLost = "replica-link-lost"
    case syncTimeout = "sync-timeout"
    case replicaTimeout = "replica-timeout"
    case syncFailed = "sync-failed"
    case replicaBufferOverflow = "replica-buffer-overflow"
    case clientBufferOverflow = "client-buffer-overflow"
    // Persistence.
    case diskFull = "disk-full"
    case saveStarted = "save-started"
    case saved
    case saveFailed = "save-failed"
    case forkFailed = "fork-failed"
    case rdbCorrupt = "rdb-corrupt"
    case aofCorrupt = "aof-corrupt"
    case aofTruncated = "aof-truncated"
    case aofCreated = "aof-created"
    case aofWriteFailed = "aof-write-failed"
    case aofWriteRecovered = "aof-write-recovered"
    case aofRewriteStarted = "aof-rewrite-started"
    case aofRewritten = "aof-rewritten"
    case aofRewriteFailed = "aof-rewrite-failed"
    case aofFsyncSlow = "aof-fsync-slow"
    // The rest.
    case slowScript = "slow-script"
    case scriptKilled = "script-killed"
    case securityAttack = "security-attack"
    case routine
    case other
}

extension LogEventKind {
    /// Classifies a message, the part of a line after the level; nil if it is not recognized.
    package init?(message: String) {
        guard let kind = LogPatterns.kind(of: message) else { return nil }
        self = kind
    }

    /// Classifies arbitrary text; nil unless it begins like a server message.
    package init?(beginningOf text: String) {
        guard let kind = LogPatterns.kind(beginningOf: text) else { return nil }
        self = kind
    }

    /// Every kind with what it means, for the catalogue of facts.
    package static var glossary: String {
        allCases.map { "\($0.rawValue) (\($0.meaning))" }.joined(separator: ", ")
    }

    /// A short description for users.
    package var meaning: String {
        switch self {
        case .started: "the process started"
        case .ready: "the server accepts connections"
        case .shutdownRequested: "a shutdown was requested"
        case .stopped: "the server shut down cleanly"
        case .crash: "the server crashed"
        case .assertion: "the failed assertion of a crash"
        case .signal: "the signal that killed the server"
        case .crashSite: "the function in which the server crashed"
        case .crashEnd: "the end of a crash report"
        case .refusedDirective: "the config directive that was rejected"
        case .fatalError: "a fatal startup error that no other kind covers"
        case .version: "the server version"
        case .listening: "the server's mode and port"
        case .unfinishedStart: "the last line of a repeatedly failing start"
        case .outOfMemory: "the server ran out of memory and exited"
        case .noConfigFile: "the server started without a config file"
        case .configFileError: "the server rejected its config file"
        case .configRewritten: "the config file was rewritten"
        case .configRewriteFailed: "CONFIG REWRITE failed"
        case .aclError: "ACL users could not be loaded"
        case .moduleError: "a module could not be loaded"
        case .portTooHigh: "port + 10000 is not a valid port"
        case .portInUse: "the port is already in use"
        case .listenFailed: "listening failed for another reason"
        case .fileLimit: "its open file limit is too low for maxclients"
        case .acceptFailed: "a connection could not be accepted"
        case .overcommitWarning: "vm.overcommit_memory is 0"
        case .hugePagesWarning: "transparent huge pages are on"
        case .backlogWarning: "somaxconn is below tcp-backlog"
        case .clocksourceWarning: "the clock source is slow"
        case .kernelBugWarning: "the kernel has the arm64 bug that corrupts saves"
        case .noPasswordWarning: "remote clients need no password"
        case .nodesConfCorrupt: "nodes.conf was rejected"
        case .nodesConfInUse: "another node uses the same nodes.conf"
        case .nodesConfUnwritable: "nodes.conf could not be written, locked or opened"
        case .newIdentity: "a new node ID was generated"
        case .identityReset: "CLUSTER RESET HARD generated a new node ID"
        case .knownIdentity: "the node ID was loaded from nodes.conf"
        case .ownAddress: "the node learned its own address"
        case .clusterFail: "the cluster state changed to fail"
        case .clusterOk: "the cluster state changed to ok"
        case .nodeFailing: "a node was marked as failed"
        case .nodeRecovered: "the failure of a node was cleared"
        case .nodeReplaced: "a different node ID responds at a node's address"
        case .nodeForgotten: "CLUSTER FORGET"
        case .epochCollision: "another node had the same config epoch"
        case .addressChanged: "a node's address changed"
        case .becameReplica: "the node became a replica through gossip"
        case .replicaMigrated: "the replica migrated to a master without replicas"
        case .slotTakenForKeys: "the node claimed a slot in which it has keys"
        case .keysOfForeignSlot: "the node has keys in another node's slot"
        case .slotsExported: "an atomic slot migration moved slots to another node"
        case .slotKeysDeleted: "the node lost a slot and deleted its keys"
        case .busConnectFailed: "a connection to another node's bus port failed"
        case .busJunk: "the bus port received invalid data"
        case .busLinkOverflow: "a bus link exceeded its buffer limit"
        case .handshakeTimeout: "a cluster handshake timed out"
        case .noInboundLink: "another node does not connect to its bus port"
        case .electionStarted: "the replica started an election"
        case .electionWon: "the replica won the election"
        case .electionExpired: "the election ended without a result"
        case .votesMissing: "too few masters voted for the replica"
        case .tooStale: "the replica's data is too old for a failover"
        case .voteGranted: "the master granted a failover vote"
        case .voteDenied: "the master denied a failover vote"
        case .manualFailover: "a manual failover began"
        case .manualFailoverTimeout: "a manual failover was aborted"
        case .forcedFailover: "CLUSTER FAILOVER FORCE"
        case .takeover: "CLUSTER FAILOVER TAKEOVER"
        case .sentinelFailover: "Sentinels made another server the master"
        case .sentinelFailoverAborted: "a Sentinel aborted a failover"
        case .sentinelFailoverStarted: "a Sentinel began a failover"
        case .sentinelVote: "a Sentinel voted"
        case .markedDown: "a Sentinel gets no valid reply from a server"
        case .markedUp: "the server replies to the Sentinel again"
        case .agreedDown: "a quorum of Sentinels marks the master down"
        case .agreedUp: "a quorum no longer marks the master down"
        case .sentinelFound: "a Sentinel discovered another Sentinel"
        case .sentinelMoved: "another Sentinel has a new address or ID"
        case .replicaFound: "a Sentinel discovered a replica"
        case .replicaReconfigured: "a Sentinel corrected the master of a replica"
        case .sentinelReset: "a Sentinel reset its state for a master"
        case .nameUnresolved: "a host name does not resolve"
        case .tilt: "a Sentinel entered TILT mode"
        case .tiltEnded: "a Sentinel left TILT mode"
        case .masterWantsPassword: "the master replies NOAUTH"
        case .masterRefusesPassword: "the master rejects the password"
        case .masterHasNoPassword: "the replica sends a password to a master that has none"
        case .masterDeniesUser: "the master replies NOPERM"
        case .masterIsProtected: "the master replies DENIED, protected mode"
        case .rdbVersionTooNew: "the RDB comes from a newer server"
        case .rdbVersionTooOld: "some data can't be written in the RDB version of a replica"
        case .replicaOfRequested: "a client other than Sentinel made the server a replica"
        case .promotionRequested: "a client other than Sentinel promoted the server"
        case .failoverAborted: "FAILOVER was aborted"
        case .demotedBySentinel: "a Sentinel made the server a replica"
        case .promotedBySentinel: "a Sentinel or FAILOVER promoted the server"
        case .fullSync: "the replica did a full sync"
        case .fullSyncRequested: "a replica requested a full sync"
        case .connecting: "the replica is connecting to its master"
        case .partialSyncTried: "the replica requested a partial resync"
        case .keysLoaded: "how many keys an RDB had"
        case .synced: "the sync with the master succeeded"
        case .syncRequested: "a replica requested a sync"
        case .replicaSynced: "the sync of a replica succeeded"
        case .transferFailed: "the RDB transfer to a replica failed"
        case .backlogCreated: "a replication ID was created for the first replica"
        case .newHistory: "a replication ID was created on promotion"
        case .replicationError: "the replica rejected a command from its master"
        case .partialSyncRefused: "a replica's partial resync failed"
        case .backlogTooShort: "the backlog was too small for a partial resync"
        case .masterLinkLost: "the connection to its master was lost"
        case .replicaLinkLost: "the connection of a replica was lost"
        case .syncTimeout: "the master sent nothing within repl-timeout"
        case .replicaTimeout: "a replica was disconnected after repl-timeout"
        case .syncFailed: "a sync failed for another reason"
        case .replicaBufferOverflow: "a replica exceeded its output buffer limit"
        case .clientBufferOverflow: "a client exceeded its output buffer limit"
        case .diskFull: "no space left on device"
        case .saveStarted: "a background save began"
        case .saved: "an RDB was written"
        case .saveFailed: "an RDB could not be written"
        case .forkFailed: "fork failed"
        case .rdbCorrupt: "the RDB could not be loaded"
        case .aofCorrupt: "the AOF could not be loaded"
        case .aofTruncated: "the AOF was incomplete and truncated"
        case .aofCreated: "the server started with a new, empty AOF"
        case .aofWriteFailed: "the AOF could not be written"
        case .aofWriteRecovered: "the AOF can be written again"
        case .aofRewriteStarted: "a rewrite of the AOF began"
        case .aofRewritten: "a rewrite of the AOF ended"
        case .aofRewriteFailed: "a rewrite of the AOF failed"
        case .aofFsyncSlow: "fsync of the AOF was slow"
        case .slowScript: "a script ran for too long"
        case .scriptKilled: "a script was killed"
        case .securityAttack: "the server received an HTTP request"
        case .routine: "routine lines, text not shown"
        case .other: "unrecognized lines, text not shown"
        }
    }

    /// Whether the message must be hidden because it may contain passwords or user input.
    var hidesDetail: Bool { [.aclError, .moduleError, .configFileError, .rdbVersionTooOld].contains(self) }

    enum Nature {
        case harmless
        /// A fault that any restart or failover causes for a short time.
        case transient
        case fault
    }

    /// How serious the event is; unlisted kinds count as faults, so that a new kind is never overlooked.
    var nature: Nature {
        switch self {
        case .started, .ready, .version, .listening, .shutdownRequested, .stopped, .crashEnd, .noConfigFile,
            .configRewritten, .newIdentity, .identityReset, .knownIdentity, .ownAddress, .clusterOk, .nodeRecovered,
            .nodeForgotten, .epochCollision, .becameReplica, .replicaMigrated, .slotsExported, .electionStarted,
            .electionWon,
            .voteGranted, .manualFailover, .forcedFailover, .takeover, .sentinelFailover, .sentinelFailoverStarted,
            .sentinelVote, .markedUp, .agreedDown, .agreedUp, .sentinelFound, .replicaFound, .replicaReconfigured,
            .sentinelReset, .tiltEnded, .replicaOfRequested, .promotionRequested, .demotedBySentinel,
            .promotedBySentinel, .fullSync,
            .fullSyncRequested, .connecting, .partialSyncTried, .keysLoaded, .synced, .syncRequested, .replicaSynced,
            .backlogCreated, .newHistory, .partialSyncRefused, .replicaLinkLost, .saveStarted, .saved,
            .aofWriteRecovered, .aofRewriteStarted, .aofRewritten, .aofCreated, .scriptKilled, .routine:
            .harmless
        case .clusterFail, .nodeFailing, .nodeReplaced, .addressChanged, .votesMissing, .electionExpired, .voteDenied,
            .markedDown, .sentinelFailoverAborted, .sentinelMoved, .noInboundLink, .masterLinkLost, .syncFailed,
            .syncTimeout:
            .transient
        default: .fault
        }
    }
}
