import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// `rcdoctor why` on real servers; `make clients` does the same with real libraries, in many more states.
    @Suite struct WhyTests {
        private static let cannotStart = "Couldn't map cluster keyspace using any provided seed"

        /// The status of each candidate, and the name of the first.
        private func candidates(_ run: ProcessRun) throws -> (first: String?, status: [String: String]) {
            let all = try #require(JSON(parsing: Data(run.output.utf8))["candidates"]?.array, "\(run.text)")
            let pairs = all.map { ($0["cause"]?.string ?? "", $0["status"]?.string ?? "") }
            return (pairs.first?.0, Dictionary(uniqueKeysWithValues: pairs))
        }

        @Test(
            "one message has different causes; a healthy cluster confirms none, and its scan points here"
        )
        func oneMessage() async throws {
            let user = "user app on >secret ~* +@read +@write +cluster|slots"
            try await TestCluster.with(nodes: 3, settings: [user]) { cluster in
                let seed = cluster.names[0]
                let healthy = try await cluster.doctor("why", Self.cannotStart, seed, "--format", "json")
                let before = try candidates(healthy).status
                #expect(healthy.exit == 2 && !before.values.contains("confirmed"), "\(healthy.text)")
                #expect(before["seed-down"] == "ruled_out" && before["application-network"] == "open")
                let scan = try await cluster.doctor("scan", seed, "--no-host")
                #expect(scan.output.contains("rcdoctor why \"MESSAGE\" HOST:PORT\n"), "\(scan.text)")

                let rights = try await cluster.doctor("scan", seed, "--as-user", "app", "--library", "glide")
                let denial = #"User "app" lacks permission to run PING"#
                #expect(rights.exit == 1 && rights.output.contains(denial), "\(rights.text)")

                // One refusal is far below the threshold of a scan.
                try cluster.members[0].execute("ACL", "SETUSER", "app", "-cluster|slots")
                try cluster.members[0].askAll([["AUTH", "app", "secret"], ["CLUSTER", "SLOTS"]])
                let denied = try await cluster.doctor("scan", Self.cannotStart, seed, "--format", "json")
                #expect(try denied.exit == 1 && candidates(denied).first == "permission-missing", "\(denied.text)")

                cluster.members[0].kill()
                let dead = try await cluster.doctor("why", Self.cannotStart, seed, "--format", "json")
                let after = try candidates(dead)
                #expect(dead.exit == 1 && after.first == "seed-down", "\(dead.text)")
                #expect(after.status["permission-missing"] == "open", "a node that is down proves nothing")
            }
        }

        @Test("a confirmed cause fits on a screen, and -v has the details")
        func oneScreen() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 0)) { group in
                try group[0].execute("ACL", "SETUSER", "sync", "on", ">current", "+@all")
                try group[1].execute("CONFIG", "SET", "masteruser", "sync")
                try group[1].execute("CONFIG", "SET", "masterauth", "outdated")
                try group[1].askAll([["CLIENT", "KILL", "TYPE", "master"]])
                let brief = try await group.doctor("why", "replica behind", group[1].name)
                let full = try await group.doctor("why", "replica behind", group[1].name, "-v")
                #expect(brief.exit == 1, "\(brief.text)")
                #expect(brief.output.count(where: \.isNewline) <= 24, "\(brief.text)")
                #expect(brief.output.contains(/-v shows +\d+ more possible causes/), "\(brief.text)")
                for detail in ["repl-backlog-size", "Other possible causes"] {
                    #expect(!brief.output.contains(detail), "\(brief.text)")
                    #expect(full.output.contains(detail), "\(full.text)")
                }
            }
        }

        @Test("without a confirmed cause, the answer has at most five possible causes, none of another topology")
        func fewPossibleCauses() async throws {
            try await TestServer.with { server in
                let arguments = ["why", "Read timed out", server.name, "--for", "1s", "--no-host"]
                let brief = try await server.directory.doctor(arguments)
                #expect((1...5).contains(brief.output.matches(of: #/\n  \d\.\s/#).count), "\(brief.text)")
                #expect(brief.output.count(where: \.isNewline) <= 45, "\(brief.text)")
                let status = try candidates(await server.directory.doctor(arguments + ["--json"])).status
                #expect(status["bus-broken"] == "ruled_out" && status["client-busy"] == "open", "\(status)")
            }
        }

        @Test("a cause is not found only if its rules have run on all nodes, over a period that can contain the error")
        func notFound() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                func status(_ arguments: String...) async throws -> [String: String] {
                    try candidates(await cluster.doctor(["why"] + arguments + [cluster.names[0], "--json"])).status
                }
                let healthy = try await status("Connection refused")
                #expect(healthy["master-down"] == "ruled_out" && healthy["recent-restart"] == "open", "\(healthy)")
                #expect(try await status("data lost")["expired"] == "open", "the servers have only just started")

                try cluster[1].execute("CONFIG", "SET", "min-replicas-to-write", "1")
                let ignored = try await status("NOREPLICAS", "--ignore", "replication/min-replicas-blocks-writes")
                #expect(ignored["min-replicas"] == "open", "\(ignored)")
                try cluster[2].execute("ACL", "SETUSER", "default", "-config")
                #expect(try await status("Connection refused")["master-down"] == "open")
            }
        }

        @Test("a flush confirms a flush, and not a restart")
        func flush() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                for (node, slot) in zip(cluster.members, [0, 8000, 16_000]) {
                    try node.writeKeys(count: 3000, prefix: TestCluster.key(inSlot: slot), replicas: 0)
                }
                try cluster[0].execute("FLUSHALL")
                let status = try candidates(await cluster.doctor("why", "data lost", cluster.names[0], "--json")).status
                #expect(status["flushed"] == "confirmed" && status["restarted-empty"] == "open", "\(status)")
            }
        }

        @Test("a finding that is shown with the confirmed cause is not listed again as possible")
        func noRepetition() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 0)) { group in
                try group[0].execute("CONFIG", "SET", "maxmemory", "1")
                let run = try await group.doctor("why", "memory full", group[0].name, "--for", "1s")
                #expect(run.output.contains("CRITICAL config/wrong-unit"), "\(run.text)")
                #expect(!run.output.contains(/(possible|\d\.) +A setting appears to use/), "\(run.text)")
            }
        }

        @Test("a healthy cluster rules out a cause that only the message reports")
        func messageBesideHealthyCluster() async throws {
            try await TestCluster.withShared { cluster in
                let run = try await cluster.doctor("why", "Waiting for the cluster to join", cluster.names[0], "-v")
                #expect(run.exit == 2, "\(run.text)")
                #expect(run.output.contains(/Not found by this scan[\s\S]*cluster bus/), "\(run.text)")
                #expect(!run.output.contains("network/bus-port-blocked"))
            }
        }

        @Test(
            "only the failed authentication of an application confirms a cause, not that of rcdoctor",
            arguments: [("NOAUTH", ["GET", "key"]), ("WRONGPASS", ["AUTH", "outdated-secret"])]
        )
        func ownAuthentication(message: String, request: [String]) async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                try group[0].askAll([["CONFIG", "RESETSTAT"], ["ACL", "LOG", "RESET"]])
                let arguments = ["why", message, group[0].name]
                _ = try await group.doctor(arguments, password: "mistyped-secret")
                let before = try await group.doctor(arguments)
                #expect(before.exit == 2, "\(before.text)")
                var application = try NodeClient(port: group[0].port)
                _ = try application.send([request])
                let after = try await group.doctor(arguments)
                #expect(after.exit == 1, "\(after.text)")
            }
        }

        @Test("the denial of one command does not confirm NOPERM for another")
        func otherDenial() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                try group[0].execute("ACL", "SETUSER", "app", "on", ">app-secret", "~*", "+@all", "-keys")
                try group[0].askAll([["AUTH", "app", "app-secret"], ["KEYS", "*"]])
                for (command, isDenied) in ["keys": true, "set": false] {
                    let message = "NOPERM this user has no permissions to run the '\(command)' command"
                    let run = try await group.doctor("why", message, group[0].name)
                    #expect(run.output.contains("CONFIRMED") == isDenied, "\(run.text)")
                }
            }
        }

        @Test("NOGOODSLAVE: s_down confirms that no replica is eligible, and the replica's fault is a candidate")
        func frozenReplica() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { cluster in
                let sentinel = cluster.sentinels[0]
                cluster[1].freeze()
                defer { cluster[1].thaw() }
                try await wait(for: "the replica to be s_down") { sentinel.log.contains("+sdown slave") }
                let run = try await cluster.doctor("why", "NOGOODSLAVE", sentinel.name, "--no-host", "--format", "json")
                let status = try candidates(run).status
                #expect(status["sentinel-no-replica"] == "confirmed", "\(status)")
                #expect(status["topology/node-unresponsive"] == "open", "\(status)")
            }
        }

        @Test("only the master's slow log names the client of a replicated command")
        func replicatedSlowCommand() async throws {
            let settings = ["slowlog-log-slower-than 0"]
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in settings }) { cluster in
                try cluster[0].askAll([["SADD", "set", "member"], ["WAIT", "1", "0"]])
                _ = try await cluster.doctor("scan", cluster.names[0], "--no-host")
                let sql = "SELECT node || '=' || COALESCE(client_host, 'none') FROM slow_entry WHERE command = 'sadd'"
                let run = try await cluster.doctor("query", sql)
                #expect(run.output.contains("\(cluster.names[0])=127.0.0.1"), "\(run.text)")
                #expect(run.output.contains("\(cluster.names[1])=none"), "\(run.text)")
            }
        }

        @Test("a check asks for a reply only if rcdoctor could not read it")
        func remainingChecks() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                func checks(_ arguments: String...) async throws -> String {
                    let run = try await cluster.doctor(["why"] + arguments + ["--format", "json"])
                    let all = try #require(JSON(parsing: Data(run.output.utf8))["candidates"]?.array, "\(run.text)")
                    return all.compactMap { $0["check"]?.string }.joined(separator: "\n")
                }
                try cluster.members[0].execute("FLUSHDB")
                let seed = cluster.names[0]
                #expect(try await checks("data lost").contains("cmdstat_flushdb"))
                #expect(try await checks("data lost", seed).contains("who flushed"))
                for complaint in ["data lost", "replica behind", "no failover", "missing messages", Self.cannotStart] {
                    let text = try await checks(complaint, seed)
                    #expect(!text.contains(/redis-cli .* (INFO|CONFIG|CLUSTER|CLIENT|SLOWLOG|ACL)/), "\(text)")
                }
                try cluster.members[1].execute("ACL", "SETUSER", "default", "-slowlog")
                #expect(try await checks("replica behind", seed).contains("SLOWLOG GET"))
            }
        }

        @Test("evidence about another user or slot confirms nothing")
        func otherSubjects() async throws {
            try await TestCluster.with(nodes: 3, settings: ["user app on >secret ~* +@all"]) { cluster in
                let (seed, last) = (cluster.names[0], cluster.members[2])
                try last.execute("ACL", "SETUSER", "app", "resetpass", ">other")
                _ = try? last.ask("AUTH", "app", "secret")
                let drift = try candidates(await cluster.doctor("why", "WRONGPASS", seed, "--format", "json")).status
                #expect(drift["password-differs"] == "confirmed" && drift["wrong-password"] == "open")

                _ = try? last.ask("AUTH", "nobody", "secret")
                let two = try candidates(await cluster.doctor("why", "WRONGPASS", seed, "--format", "json")).status
                #expect(!two.values.contains("confirmed"), "\(two)")

                let id = try #require(try cluster.members[0].ask("CLUSTER", "MYID").string)
                try last.execute("CLUSTER", "SETSLOT", "16383", "MIGRATING", id)
                for (slot, status) in [(16_383, "confirmed"), (1, "open")] {
                    let run = try await cluster.doctor("why", "MOVED \(slot) \(seed)", seed, "--format", "json")
                    #expect(try candidates(run).status["slot-open"] == status, "\(run.text)")
                }
            }
        }

        @Test("a password that is sent as user name is a cause of its own, also beside a drift of another user")
        func passwordAsUser() async throws {
            let password = "usual-pass"
            let settings = ["requirepass \(password)", "masterauth \(password)"]
            try await TestCluster.with(nodes: 3, settings: settings, password: password) { cluster in
                let last = cluster.members[2]
                try last.execute("ACL", "SETUSER", "stray", "on", ">other", password: password)
                // From 7.2 on, a failed AUTH gets no reply behind other commands of a pipeline.
                for _ in 1...20 { try last.ask("AUTH", password, "") }
                let run = try await cluster.doctor(
                    "why",
                    "WRONGPASS",
                    last.name,
                    "--format",
                    "json",
                    password: password
                )
                let found = try candidates(run)
                #expect(found.first == "password-as-user" && found.status["user-missing"] == "open", "\(run.text)")
                #expect(!run.text.contains(password))
                let report = try await cluster.scan(password: password).report
                #expect(report.subjects(of: "auth/acl-users-drift") == [last.name], "\(report.overview)")
                #expect(report.findings(of: "auth/logins-refused").map(\.causedBy) == [nil], "\(report.overview)")
            }
        }

        @Test("a node without an address is found by a scan, and by why in its snapshot")
        func emptyHost() async throws {
            try await TestCluster.with(nodes: 1, formed: false) { cluster in
                try cluster.members[0].askAll([["CLUSTER", "ADDSLOTS"] + (0..<16_384).map { String($0) }])
                try await cluster.waitUntilSettled()
                let file = cluster.directory.file("one.rcd")
                let scan = try await cluster.doctor("scan", cluster.names[0], "--save", file)
                #expect(scan.output.contains("network/own-address-unknown"), "\(scan.text)")
                let why = try await cluster.doctor("why", "Can't communicate with any node in the cluster", file)
                #expect(
                    why.exit == 1 && why.output.contains("CONFIRMED The address of a node is missing"),
                    "\(why.text)"
                )
                #expect(why.output.contains(#"CONFIG SET cluster-announce-ip "${NODE_IP:?}""#))
            }
        }

        @Test("the text is not stored or printed, and an address in it is not dialled")
        func userData() async throws {
            try await TestServer.with { server in
                try await TestCluster.with(nodes: 1, formed: false) { cluster in
                    let bystander = cluster.members[0]
                    try bystander.execute("CONFIG", "RESETSTAT")
                    let text = "order 4711: connecting to redis://shop:hunter2@\(bystander.name): Connection refused"
                    let file = cluster.directory.file("why.rcd")
                    for format in ["terminal", "json"] {
                        let run = try await cluster.doctor(
                            ["why", text, "\(server.endpoint)", "--no-host", "--format", format, "--save", file]
                        )
                        #expect(run.exit == 2 && run.output.contains(bystander.name), "\(run.text)")
                        let saved = String(decoding: try Data(contentsOf: URL(filePath: file)), as: UTF8.self)
                        for word in ["hunter2", "order 4711"] { #expect(!(run.text + saved).contains(word)) }
                    }
                    let stats = try bystander.ask("INFO", "stats").string ?? ""
                    #expect(stats.contains("total_connections_received:1\r"), "\(stats)")

                    let unknown = try await cluster.doctor("why", "hunter2 has left", "\(server.endpoint)")
                    #expect(unknown.exit == 2 && unknown.errors.contains("Running a scan instead"), "\(unknown.text)")
                    #expect(unknown.output.contains("1 of 1 node responded") && !unknown.text.contains("hunter2"))
                }
            }
        }

        @Test("without a target it lists the candidates with the options of the library, as explain does")
        func offline() async throws {
            let directory = try TemporaryDirectory("why")
            defer { directory.remove() }
            let trace = try ProjectDirectory.url().appending(path: "fixtures/messages/exception-wrapped.txt").path
            let moved = try await directory.doctor(["why", trace])
            #expect(moved.exit == 2 && moved.output.contains("lettuce: RedisClusterClient"), "\(moved.text)")
            let word = try await directory.doctor(["explain", "masterauth", "--lang", "zh"])
            #expect(word.exit == 0 && word.output.contains("从节点无法通过主节点的认证"), "\(word.text)")
            #expect(try await directory.doctor(["explain", "masterauth-mising"]).exit == 64)
        }
    }
}
