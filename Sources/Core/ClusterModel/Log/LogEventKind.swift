/// The kinds of server log lines that rcdoctor uses.
///
/// One list for all versions: Redis 3.0 to 8.2 and Valkey 7.2 to 9.1 word the same thing in different ways.
package enum LogEventKind: String, Sendable, Hashable, CaseIterable {
    // Start and end.
    case started, ready
    case shutdownRequested = "shutdown-requested"
    case stopped, crash, assertion, signal
    case crashSite = "crash-site"
    case refusedDirective = "refused-directive"
    case lastWord = "last-word"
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
    // nodes.conf and identity.
    case nodesConfCorrupt = "nodes-conf-corrupt"
    case nodesConfInUse = "nodes-conf-in-use"
    case nodesConfUnwritable = "nodes-conf-unwritable"
    case newIdentity = "new-identity"
    case knownIdentity = "known-identity"
    // The cluster.
    case clusterFail = "cluster-fail"
    case clusterOk = "cluster-ok"
    case nodeFailing = "node-failing"
    case nodeRecovered = "node-recovered"
    case epochCollision = "epoch-collision"
    case addressChanged = "address-changed"
    case becameReplica = "became-replica"
    case replicaMigrated = "replica-migrated"
    case slotTakenForKeys = "slot-taken-for-keys"
    case keysOfForeignSlot = "keys-of-foreign-slot"
    case busConnectFailed = "bus-connect-failed"
    case busJunk = "bus-junk"
    case busLinkOverflow = "bus-link-overflow"
    case handshakeTimeout = "handshake-timeout"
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
    case sentinelFailover = "sentinel-failover"
    case sentinelFailoverAborted = "sentinel-failover-aborted"
    // Replication.
    case masterWantsPassword = "master-wants-password"
    case masterRefusesPassword = "master-refuses-password"
    case masterHasNoPassword = "master-has-no-password"
    case masterDeniesUser = "master-denies-user"
    case masterIsProtected = "master-is-protected"
    case rdbVersionTooNew = "rdb-version-too-new"
    case rdbVersionTooOld = "rdb-version-too-old"
    case toldToFollow = "told-to-follow"
    case toldToLead = "told-to-lead"
    case fullSync = "full-sync"
    case fullSyncRequested = "full-sync-requested"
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
    case saveFailed = "save-failed"
    case forkFailed = "fork-failed"
    case rdbCorrupt = "rdb-corrupt"
    case aofCorrupt = "aof-corrupt"
    case aofTruncated = "aof-truncated"
    case aofWriteFailed = "aof-write-failed"
    case aofWriteRecovered = "aof-write-recovered"
    case aofRewriteFailed = "aof-rewrite-failed"
    case aofFsyncSlow = "aof-fsync-slow"
    // The rest.
    case slowScript = "slow-script"
    case securityAttack = "security-attack"
    case other
}

extension LogEventKind {
    /// The kind of a message, which is what follows the level in a line; nil for one that has no kind.
    package init?(message: String) {
        guard let kind = LogPatterns.kind(of: message) else { return nil }
        self = kind
    }

    /// The same for a text that may be anything: nil unless it begins like a message of a server.
    package init?(beginningOf text: String) {
        guard let kind = LogPatterns.kind(beginningOf: text) else { return nil }
        self = kind
    }

    /// A message of this kind as it may be stored: at most 200 characters, without secrets and key names.
    package func shown(_ message: String) -> String { LogText.shown(message, kind: self) }

    /// Every kind with what it means, for the catalogue of facts.
    package static var glossary: String {
        allCases.map { "\($0.rawValue) (\($0.meaning))" }.joined(separator: ", ")
    }

    /// In a few words.
    package var meaning: String {
        switch self {
        case .started: "the process started"
        case .ready: "it accepts connections"
        case .shutdownRequested: "it was told to shut down"
        case .stopped: "it shut down cleanly"
        case .crash: "it crashed"
        case .assertion: "the assertion that failed when it crashed"
        case .signal: "the signal that killed it"
        case .crashSite: "the function in which it crashed"
        case .refusedDirective: "the directive of its config file that it refused"
        case .lastWord: "a fatal startup error that no other kind covers"
        case .outOfMemory: "it ran out of memory and exited"
        case .noConfigFile: "it was started without a config file"
        case .configFileError: "it refused its config file"
        case .configRewritten: "it rewrote its config file"
        case .configRewriteFailed: "CONFIG REWRITE failed"
        case .aclError: "ACL users could not be loaded"
        case .moduleError: "a module could not be loaded"
        case .portTooHigh: "its port + 10000 is not a port"
        case .portInUse: "another process listens on its port"
        case .listenFailed: "it could not listen for another reason"
        case .fileLimit: "its open file limit is too low for maxclients"
        case .acceptFailed: "a connection could not be accepted"
        case .overcommitWarning: "vm.overcommit_memory is 0"
        case .hugePagesWarning: "transparent huge pages are on"
        case .backlogWarning: "somaxconn is below tcp-backlog"
        case .clocksourceWarning: "the clock source is slow"
        case .kernelBugWarning: "the kernel has the arm64 bug that corrupts saves"
        case .nodesConfCorrupt: "it refused its nodes.conf"
        case .nodesConfInUse: "another node has its nodes.conf"
        case .nodesConfUnwritable: "nodes.conf could not be written, locked or opened"
        case .newIdentity: "it generated a new node id"
        case .knownIdentity: "it took its node id from nodes.conf"
        case .clusterFail: "it thinks that the cluster is down"
        case .clusterOk: "it thinks that the cluster is up again"
        case .nodeFailing: "a node was marked as failed"
        case .nodeRecovered: "the failure of a node was cleared"
        case .epochCollision: "another node had its config epoch"
        case .addressChanged: "a node's address changed"
        case .becameReplica: "it became a replica through gossip"
        case .replicaMigrated: "it moved to a master without replicas"
        case .slotTakenForKeys: "it took a slot because it has keys in it"
        case .keysOfForeignSlot: "it has keys in a slot of another node"
        case .busConnectFailed: "it could not connect to another node's bus port"
        case .busJunk: "something that is not a node spoke to its bus port"
        case .busLinkOverflow: "a bus link was dropped for its size"
        case .handshakeTimeout: "a node it tried to meet did not answer"
        case .electionStarted: "it started an election"
        case .electionWon: "it won and is master now"
        case .electionExpired: "the election ended without a result"
        case .votesMissing: "not enough masters voted for it"
        case .tooStale: "its data is too old for a failover"
        case .voteGranted: "it voted for another node"
        case .voteDenied: "it refused its vote"
        case .manualFailover: "a manual failover began"
        case .manualFailoverTimeout: "a manual failover was aborted"
        case .forcedFailover: "CLUSTER FAILOVER FORCE"
        case .takeover: "CLUSTER FAILOVER TAKEOVER"
        case .sentinelFailover: "Sentinels made another server the master"
        case .sentinelFailoverAborted: "a Sentinel aborted a failover"
        case .masterWantsPassword: "its master answers NOAUTH"
        case .masterRefusesPassword: "its master refuses its password"
        case .masterHasNoPassword: "it sends a password to a master that has none"
        case .masterDeniesUser: "its master answers NOPERM"
        case .masterIsProtected: "its master answers DENIED, protected mode"
        case .rdbVersionTooNew: "the RDB comes from a newer server"
        case .rdbVersionTooOld: "it has data that does not fit the RDB version that it writes for a replica"
        case .toldToFollow: "a client, not a Sentinel, set its master"
        case .toldToLead: "a client, not a Sentinel, made it a master"
        case .fullSync: "it did a full sync from its master"
        case .fullSyncRequested: "a replica requested a full sync"
        case .partialSyncRefused: "a replica's partial resync failed"
        case .backlogTooShort: "for lack of backlog"
        case .masterLinkLost: "the connection to its master was lost"
        case .replicaLinkLost: "the connection of a replica was lost"
        case .syncTimeout: "its master was silent for repl-timeout"
        case .replicaTimeout: "it dropped a replica that was silent for repl-timeout"
        case .syncFailed: "a sync failed for another reason"
        case .replicaBufferOverflow: "a replica was dropped for its output buffer"
        case .clientBufferOverflow: "a client was dropped for its output buffer"
        case .diskFull: "no space left on device"
        case .saveFailed: "an RDB could not be written"
        case .forkFailed: "fork failed"
        case .rdbCorrupt: "the RDB could not be loaded"
        case .aofCorrupt: "the AOF could not be loaded"
        case .aofTruncated: "the AOF was incomplete and truncated"
        case .aofWriteFailed: "the AOF could not be written"
        case .aofWriteRecovered: "the AOF can be written again"
        case .aofRewriteFailed: "a rewrite of the AOF failed"
        case .aofFsyncSlow: "fsync of the AOF was slow"
        case .slowScript: "a script ran for too long"
        case .securityAttack: "something spoke HTTP to it"
        case .other: "lines without a kind, their text is not shown"
        }
    }

    /// Whether the text of such a line may hold rules with passwords, or what somebody typed.
    var hidesDetail: Bool {
        [.aclError, .moduleError, .configFileError, .rdbVersionTooOld, .slowScript, .securityAttack, .other]
            .contains(self)
    }
}
