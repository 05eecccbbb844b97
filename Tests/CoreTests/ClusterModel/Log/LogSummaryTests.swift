import Testing

@testable import ClusterModel

@Suite struct LogSummaryTests {
    private static let year = ["redis-3", "redis-4"]

    @Test("every line of every version has a head or belongs to the banner", arguments: Samples.versions)
    func samples(version: String) throws {
        for name in ["server-log.txt", "fault-auth/replica-log.txt"] {
            let log = LogSummary(try Samples.text("\(version)/\(name)"))
            #expect(log.unparsed == 0 && log.lines > 20, "\(name)")
            let isOld = Self.year.contains { version.hasPrefix($0) }
            #expect(log.format == (isOld ? .plainWithoutYear : .plain))
        }
    }

    @Test("start, node ID, roles, a manual failover and the cluster's state are reported", arguments: Samples.versions)
    func life(version: String) throws {
        let log = LogSummary(try Samples.text("\(version)/server-log.txt"))
        #expect(log[.started] != nil && log[.ready] != nil, "\(log.events.map(\.kind))")
        #expect(log[.newIdentity]?.subject != nil && log[.clusterOk] != nil)
        #expect(log[.manualFailover] != nil && log[.overcommitWarning] != nil)
        #expect(log[.becameReplica] != nil && log[.masterLinkLost] == nil || log[.electionWon] != nil)
        for event in log.events { #expect(!event.text.isEmpty && event.count > 0 && event.first != nil) }
    }

    @Test(
        "a replica whose master requires a password: in all versions and both vocabularies",
        arguments: Samples.versions
    )
    func refused(version: String) throws {
        let log = LogSummary(try Samples.text("\(version)/fault-auth/replica-log.txt"))
        let event = try #require(log[.masterWantsPassword])
        #expect(event.count > 5 && event.recent == event.count && event.text.contains("NOAUTH"))
        #expect(log[.knownIdentity]?.subject != nil)
    }

    @Test("failures, elections that fail and recoveries", arguments: Samples.troubled)
    func failure(version: String) throws {
        let text = try Samples.text("\(version)/node-states/7-server-log.txt")
        let log = LogSummary(text)
        #expect(log.unparsed == 0 && log[.nodeFailing]?.subject != nil && log[.nodeRecovered]?.subject != nil)
    }

    @Test("a server that exits at startup has a fatal message, and a server that accepted clients has none")
    func fatalError() {
        let start = "Redis is starting oO0OoO0OoO0Oo"
        let complaint = "Failed opening the new file: No such file or directory"
        let ended = LogSummary([start, "Configuration loaded", complaint].map(Self.head).joined(separator: "\n"))
        #expect(ended[.fatalError]?.text == complaint)
        let tls = [
            start, "Failed to load certificate: ee key too small", "Failed to configure TLS. Check logs for more info.",
        ]
        #expect(
            LogSummary(tls.map(Self.head).joined(separator: "\n"))[.fatalError]?.text.contains("key too small") == true
        )
        let denied = "Error moving temp append only file on the final destination: Permission denied"
        #expect(LogSummary([start, denied].map(Self.head).joined(separator: "\n"))[.fatalError]?.text == denied)
        for lines in [
            [complaint, start], [start, "Server initialized"],
            [start, "Ready to accept connections", complaint],
        ] {
            #expect(LogSummary(lines.map(Self.head).joined(separator: "\n"))[.fatalError] == nil, "\(lines)")
        }
    }

    @Test("masters and replicas are identified from their connection messages")
    func partners() {
        let lines = [
            "Connecting to MASTER 10.0.0.2:7000", "Replica 10.0.0.4:7000 asks for synchronization",
            "Connection with replica client id #7 lost.", "MASTER MODE enabled",
        ]
        let log = LogSummary(lines.map(Self.head).joined(separator: "\n"))
        #expect(log.identity.replicationPeers.map(\.description).sorted() == ["10.0.0.2:7000", "10.0.0.4:7000"])
    }

    @Test("an RDB file that can't be opened is quoted with the reason, not with the summary that follows")
    func unreadableRDBFile() {
        let denied = "Fatal error: can't open the RDB file dump.rdb for reading: Permission denied"
        let lines = [
            "Redis is starting oO0OoO0OoO0Oo", denied, "Fatal error loading the DB, check server logs. Exiting.",
        ]
        #expect(LogSummary(lines.map(Self.head).joined(separator: "\n"))[.rdbCorrupt]?.text == denied)
    }

    @Test("the keys that an atomic migration deletes are not lost, even if the log has cut its list of slots")
    func truncatedExport() {
        let deletions = (1...2).map { "Deleting keys in dirty slot \($0) on node a" }
        let export = "Slot migration {name: 7a, operation: export, target_node_id: 9c, slots: 1-2 4-4 6-"
        #expect(LogSummary(([export] + deletions).map(Self.head).joined(separator: "\n"))[.slotKeysDeleted] == nil)
        #expect(LogSummary(deletions.map(Self.head).joined(separator: "\n"))[.slotKeysDeleted]?.count == 2)
    }

    @Test("health checks of a TLS port do not hide the error of a real client")
    func healthChecks() {
        let failure = "Error accepting a client connection: error:0A000086:SSL routines::certificate verify failed"
        let healthCheck = "Error accepting a client connection: error:0A000126:SSL routines::unexpected eof"
        let log = LogSummary([failure, healthCheck, healthCheck].map(Self.head).joined(separator: "\n"))
        #expect(log[.acceptFailed]?.count == 1)
        #expect(log[.acceptFailed]?.text.contains("certificate verify failed") == true)
    }

    private static func head(_ message: String) -> String { "7:M 22 Nov 2026 21:28:36.404 # \(message)" }

    @Test(
        "what the fault catalogue needs, in the words of old and new servers",
        arguments: [
            ("Unrecoverable error: corrupted cluster config file.", LogEventKind.nodesConfCorrupt),
            ("Unrecoverable error: corrupted cluster config file \"nodes.conf\".", .nodesConfCorrupt),
            (
                "Sorry, the cluster configuration file nodes.conf is already used by a different Cluster node.",
                .nodesConfInUse
            ),
            ("Fatal: can't update cluster config file.", .nodesConfUnwritable),
            ("Could not rename tmp cluster config file: Is a directory", .nodesConfUnwritable),
            ("Can't open nodes.conf in order to acquire a lock: Permission denied", .nodesConfUnwritable),
            ("Unable to AUTH to MASTER: -ERR invalid password", .masterRefusesPassword),
            ("Unable to AUTH to PRIMARY: -WRONGPASS invalid username-password pair", .masterRefusesPassword),
            ("Unable to AUTH to MASTER: -ERR Client sent AUTH, but no password is set", .masterHasNoPassword),
            ("Unexpected reply to PSYNC from primary: -NOPERM User x has no permissions", .masterDeniesUser),
            ("Error reply to PING from master: '-DENIED Redis is running in protected mode'", .masterIsProtected),
            (
                "REPLICAOF 1.2.3.4:5 enabled (user request from 'id=23 addr=1.2.3.4:6 name= cmd=replicaof')",
                .replicaOfRequested
            ),
            ("MASTER MODE enabled (user request from 'id=3 addr=1.2.3.4:6 name= cmd=replicaof')", .promotionRequested),
            ("Can't handle RDB format version 10", .rdbVersionTooNew),
            ("Currently unable to failover: Waiting for votes, but majority still not reached.", .votesMissing),
            ("Currently unable to failover: Disconnected from primary for longer than allowed.", .tooStale),
            ("Manual failover timed out.", .manualFailoverTimeout),
            ("Taking over the master (user request).", .takeover),
            ("Taking over the primary (user request from 'id=3 addr=1.2.3.4:5').", .takeover),
            ("FAIL message received from aa about bb", .nodeFailing),
            (
                "Client id=5 addr=1.2.3.4:5 flags=S name=x closed for overcoming of output buffer limits.",
                .replicaBufferOverflow
            ),
            (
                "Client id=5 addr=1.2.3.4:5 flags=N closed for overcoming of output buffer limits.",
                .clientBufferOverflow
            ),
            ("Bad file format reading the append only file: make a backup of your AOF file", .aofCorrupt),
            ("Error writing to the AOF file: No space left on device", .diskFull),
            (
                "Failed opening the temp RDB file temp-1.rdb (in server root dir /x) for saving: Permission denied",
                .saveFailed
            ),
            ("Short read or OOM loading DB. Unrecoverable error, aborting now.", .rdbCorrupt),
            (
                "Unable to connect to Cluster Node [10.0.0.1]:19001 -> creating socket: Invalid argument",
                .busConnectFailed
            ),
            ("Redis port number too high. Cluster communication port is 10,000 port numbers higher", .portTooHigh),
            ("Warning: Could not create server TCP listening socket *:19010: bind: Address already in use", .portInUse),
            ("Creating Server TCP listening socket *:19010: bind: Address already in use", .portInUse),
            ("Warning: no config file specified, using the default config.", .noConfigFile),
            ("Warning: No config file specified, using the default config.", .noConfigFile),
            ("CONFIG REWRITE failed: Permission denied", .configRewriteFailed),
            ("WARNING: The TCP backlog setting of 511 cannot be enforced because somaxconn", .backlogWarning),
            ("WARNING you have Transparent Huge Pages (THP) support enabled in your kernel.", .hugePagesWarning),
            ("Out Of Memory allocating 4096 bytes!", .outOfMemory),
            ("=== REDIS BUG REPORT START: Cut & paste starting from here ===", .crash),
            ("==> server.c:3484 '!isPausedActions(1)' is not true", .assertion),
            ("Redis 7.0.15 crashed by signal: 11, si_code: 1", .signal),
            ("Can't store key 'myhash' (db 0) in RDB version 11", .rdbVersionTooOld),
            ("Aborting Redis startup because of ACL errors: /x:1: bad", .aclError),
            ("WARNING: configEpoch collision with node aa. configEpoch set to 7", .epochCollision),
        ]
    )
    func words(message: String, kind: LogEventKind) {
        #expect(LogSummary(Self.head(message)).events.map(\.kind) == [kind])
    }

    @Test("a loop of a million lines becomes a few rows, with the first and last time and the last ten minutes")
    func folded() throws {
        var text = ""
        for minute in 10..<40 {
            for _ in 0..<50 {
                text += "7:S 22 Nov 2026 21:\(minute):00.000 # Unexpected reply to PSYNC from master: -NOAUTH x\n"
            }
        }
        let log = LogSummary(text)
        let event = try #require(log[.masterWantsPassword])
        #expect(log.events.count == 1 && event.count == 1500 && event.recent == 550 && event.line == 1500)
        #expect(event.first?.text == "2026-11-22T21:10:00.000" && event.last?.text == "2026-11-22T21:39:00.000")
    }

    @Test("nodes that failed once each are not one that fails again and again")
    func failures() throws {
        let ids = ["a", "b", "c"].map { String(repeating: $0, count: 40) }
        let text = """
            7:M 22 Nov 2026 21:10:00.000 # Marking node \(ids[0]) as failing (quorum reached).
            7:M 22 Nov 2026 21:10:05.000 # FAIL message received from \(ids[2]) about \(ids[1])
            """
        let event = try #require(LogSummary(text)[.nodeFailing])
        #expect(event.count == 2 && event.recent == 1 && event.subject?.text == ids[1])
        let again = "\n7:M 22 Nov 2026 21:11:00.000 # Marking node \(ids[1]) as failing (quorum reached)."
        #expect(LogSummary(text + again)[.nodeFailing]?.recent == 2)
    }

    @Test("passwords, names of clients and users, and what clients typed are left out")
    func secrets() {
        let lines = [
            "Unable to AUTH to MASTER: -ERR unknown command 'AUTH', with args beginning with: 's3cret' ",
            "Unable to AUTH to MASTER: -ERR unknown command `AUTH`, with args beginning with: `s3cret`, ",
            "Client id=5 addr=1.2.3.4:5 laddr=1.2.3.4:6 fd=8 name=s3cret user=s3cret flags=S cmd=s3cret "
                + "scheduled to be closed ASAP for overcoming of output buffer limits.",
            "Manual failover user request accepted (user request from 'id=3 name=s3cret user=s3cret').",
            "Aborting Redis startup because of ACL errors: /x:1: Error in applying operation '>s3cret': bad",
            "Error loading ACL rule '>s3cret' for the user named 's3cret': Syntax error",
            "*** FATAL CONFIG FILE ERROR (Redis 7.0.15) *** >>> 'requirepas s3cret'",
            "Can't store key 's3cret' (db 0) in RDB version 11", "something unknown about s3cret",
            "Failed opening .rdb for saving: 's3cret'",
        ]
        let log = LogSummary(lines.map(Self.head).joined(separator: "\n"))
        #expect(log.events.count == 8, "\(log.events.map(\.kind))")
        for event in log.events { #expect(!event.text.contains("s3cret"), "\(event.text)") }
        #expect(log[.replicaBufferOverflow]?.text.contains("addr=1.2.3.4:5") == true)
    }

    @Test("directives and errors may be quoted; texts are short and printable")
    func texts() {
        let refused = LogSummary(Self.head("Error reply to PING from master: '-DENIED Redis is running'"))
        #expect(refused[.masterIsProtected]?.text == "Error reply to PING from master: '-DENIED Redis is running'")
        let stale =
            "Currently unable to failover: Disconnected from master for longer than allowed. "
            + "Please check the 'cluster-replica-validity-factor' configuration option."
        #expect(LogSummary(Self.head(stale))[.tooStale]?.text == stale)
        let long = LogSummary(Self.head("Background saving error \u{1B}[31m" + String(repeating: "x", count: 500)))
        #expect(long[.saveFailed]?.text.count == 200 && long[.saveFailed]?.text.contains("\u{1B}") == false)
    }

    @Test("half a line at the beginning of a tail is not a line, and other text is counted as such")
    func odd() {
        let tail = LogSummary(
            "ov 2026 21:28:36.404 * half\n\(Self.head("Ready to accept connections"))\n",
            isTail: true
        )
        #expect(tail.lines == 1 && tail.unparsed == 0)
        let foreign = LogSummary("hello world\n\(Self.head("x"))\nanother\n")
        #expect(foreign.lines == 3 && foreign.unparsed == 2 && foreign[.other]?.count == 1)
        #expect(LogSummary("").events.isEmpty)
    }

    @Test("a crash report is one event, whatever it contains")
    func crash() {
        let log = LogSummary(
            """
            7:M 22 Nov 2026 21:28:36.404 # === REDIS BUG REPORT START: Cut & paste starting from here ===
            7:M 22 Nov 2026 21:28:36.404 # Redis 7.0.15 crashed by signal: 11, si_code: 0

            ------ STACK TRACE ------
            EIP:
            redis-server *:6379(ACLLoadFromFile+0x8dd)[0x55fbebdd99fd]
            7:M 22 Nov 2026 21:28:36.404 # === REDIS BUG REPORT END. Make sure to include from START to END. ===
            """
        )
        #expect(log[.crash]?.count == 1)
        #expect(log[.crashSite]?.text == "fatal signal in ACLLoadFromFile")
    }

    @Test("of a refused config line only a known directive is kept")
    func refusedLine() {
        let start = "*** FATAL CONFIG FILE ERROR (Redis 8.6.3) ***\n"
        let known = LogSummary(start + ">>> 'requirepass hunter2 x'\n")
        #expect(known[.refusedDirective]?.text == "the server rejected the config line with requirepass")
        #expect(LogSummary(start + ">>> 'hunter2'\n")[.refusedDirective] == nil)
        let whole =
            "Reading the configuration file, at line 4\n>>> 'sentinel auth-pass hunter2'\nInvalid port hunter2\n"
        #expect(
            LogSummary(start + whole)[.refusedDirective]?.text
                == "the server rejected config line 4 with sentinel auth-pass: Invalid port"
        )
    }

    @Test("the line with the reason is kept, not the summary after it")
    func reason() {
        let log = LogSummary(
            """
            7:C 25 Dec 2026 03:40:17.511 # Failed opening the temp RDB file for saving: Read-only file system
            1:M 25 Dec 2026 03:40:17.611 # Background saving error
            """
        )
        #expect(log[.saveFailed]?.text.hasSuffix("Read-only file system") == true)
    }
}
