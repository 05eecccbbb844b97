import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct SetTests {
        @Test("maxmemory rises on replicas first and falls on masters first, and the undo restores each old value")
        func cluster() async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) {
                ["maxmemory \(100 + $0)mb"]
            } body: { cluster in
                let writer = RetryingWriter(to: cluster[0], prefix: "{b}")
                defer { writer.stop() }
                let before = try cluster.settings("maxmemory")
                let files = cluster.written("maxmemory")
                try await cluster.run("set", cluster[0].name, "maxmemory", "200mb", expecting: 1)
                #expect(try cluster.settings("maxmemory") == before)

                for (value, first) in [("200mb", try cluster.replicas()), ("50mb", try cluster.masters())] {
                    cluster.dropJournals()
                    try await cluster.applySetting("maxmemory", to: value)
                    #expect(try Set(cluster.changedServers().prefix(3)) == Set(first))
                    #expect(Set(cluster.written("maxmemory")) == [value])
                    try await cluster.run("set", cluster[0].name, "maxmemory", value)
                    try await cluster.run("fix", "--undo", "--yes")
                    #expect(try cluster.settings("maxmemory") == before)
                    #expect(cluster.written("maxmemory") == files)
                }
                try writer.expectNoLoss(on: cluster[0])
            }
        }

        @Test("each setting is changed and undone through a Sentinel", arguments: ServerExecutable.sample)
        func sentinel(server: ServerExecutable) async throws {
            let values = [
                "maxmemory": "200MB", "maxmemory-policy": "allkeys-lru", "appendonly": "yes", "appendfsync": "no",
                "save": "900 1 300 10", "repl-backlog-size": "20mb", "repl-timeout": "90", "min-replicas-to-write": "1",
                "client-output-buffer-limit": "replica 1gb 512mb 120", "maxclients": "500", "timeout": "600",
                "slowlog-log-slower-than": "5000",
            ]
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .replication(sentinels: 1),
                executables: [server.path]
            ) { group in
                let writer = RetryingWriter(to: group[0])
                defer { writer.stop() }
                for (name, value) in values.sorted(by: <) {
                    let before = try group.settings(name)
                    try await group.run("set", group.sentinels[0].name, name, value, "--apply", "--yes")
                    #expect(try Set(group.settings(name)).isDisjoint(with: before), "\(name)")
                    try await group.undo()
                    #expect(try group.settings(name) == before)
                }
                try writer.expectNoLoss(on: group[0])
            }
        }

        @Test("other settings are read back, however the server rephrases them", arguments: ServerExecutable.sample)
        func otherSettings(server: ServerExecutable) async throws {
            let values = [
                "notify-keyspace-events": "KEA", "client-query-buffer-limit": "2GB", "list-max-ziplist-size": "-3",
                "lua-time-limit": "9000", "loglevel": "WARNING", "proc-title-template": "{title} Shop",
            ]
            try await TestCluster.withDaemons(nodes: 2, executables: [server.path]) { _ in
                // Since 7.0, CONFIG REWRITE gives this setting another name.
                ["list-max-ziplist-size -1"]
            } body: { group in
                for (name, value) in values.sorted(by: <) {
                    let before = try group.settings(name)
                    try await group.applySetting(name, to: value)
                    #expect(try Set(group.settings(name)).isDisjoint(with: before), "\(name)")
                    try await group.run("set", group[0].name, name, value)
                    try await group.undo()
                    #expect(try group.settings(name) == before)
                }
            }
        }

        @Test("an unknown setting is disruptive, and a value that the server alters is an error")
        func unknownSetting() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let before = try group.settings("hz")
                let plan = try await group.run("set", group[0].name, "hz", "50", expecting: 1)
                #expect(plan.output.contains(/CONFIG SET hz 50\s+disruptive/), "\(plan.text)")
                // A server lowers hz to 500, and replies OK.
                try await group.applySetting("hz", to: "1000", expecting: 3)
                #expect(try group.settings("hz") == before)
                try await group.expectRefusal(of: "replica-ignore-maxmemory", to: "no", saying: "--allow destructive")
                try await group.expectRefusal(of: "repl-ping-replica-period", to: "60", saying: "would time out")
                try await group.expectRefusal(of: "gopher-enabled", to: "yes", saying: "does not exist")
            }
        }

        @Test("the value of a mistyped name is neither printed nor recorded, because it may be a password")
        func mistypedName() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let refused = try await group.applySetting("requirepas", to: "hunter2", expecting: 64)
                #expect(refused.errors.contains("Did you mean 'requirepass'"))
                #expect(!refused.text.contains("hunter2"))
                #expect(try await group.shell("grep -r hunter2 \(group.directory.path)").exit == 1)
            }
        }

        @Test("only the group of the target changes if a Sentinel monitors several")
        func severalGroups() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 1)) { group in
                try await TestServer.with { other in
                    let sentinel = group.sentinels[0]
                    try sentinel.execute("SENTINEL", "MONITOR", "other", "127.0.0.1", "\(other.port)", "1")
                    let refused = try await group.run("set", sentinel.name, "timeout", "600", expecting: 3)
                    #expect(refused.text.contains("several masters"))
                    try await group.run("set", sentinel.name, group[0].name, "timeout", "600", "--apply", "--yes")
                    #expect(try group.settings("timeout") == ["600", "600"])
                    #expect(try other.ask("CONFIG", "GET", "timeout")["timeout"]?.string == "0")
                }
            }
        }

        @Test("a server that is killed during its first AOF rewrite keeps its data", arguments: [false, true])
        func killedDuringRewrite(isUndo: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 1) { _ in
                ["save 3600 1", "appendonly \(isUndo ? "yes" : "no")"]
            } body: { group in
                let server = group[0]
                if isUndo {
                    try await group.expectRefusal(of: "appendonly", to: "no", saying: "command line")
                    try await group.run(
                        "set",
                        server.name,
                        "appendonly",
                        "no",
                        "--apply",
                        "--allow=destructive",
                        "--confirm=\(server.name)"
                    )
                }
                try server.writeKeys(count: 1_000, prefix: "key:")
                try server.save()
                try server.execute("CONFIG", "SET", "rdb-key-save-delay", "900000")
                let arguments = isUndo ? ["fix", "--undo"] : ["set", server.name, "appendonly", "yes", "--apply"]
                let doctor = try group.startDoctor(arguments + ["--yes"])
                try await wait(for: "the rewrite") {
                    try server.info("aof_current_rewrite_time_sec").flatMap(Int.init) ?? 0 > 1
                }
                server.kill()
                let failed = try await doctor.end()
                #expect(failed.exit == 3, "\(failed.text)")
                #expect(group.written("appendonly") == ["no"])

                try await server.start()
                #expect(try server.keyCount() == 1_000)
                try server.execute("CONFIG", "SET", "rdb-key-save-delay", "0")
                try server.execute("CONFIG", "REWRITE")
                try await group.applySetting("appendonly", to: "yes")
                try server.execute("SET", "later", "1")
                server.kill()
                try await server.start()
                #expect(try server.keyCount() == 1_001)
            }
        }

        @Test("the AOF is enabled on one server at a time, and a killed run is resumed and undone")
        func resumption() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 100, prefix: "key:", replicas: 1)
                // The rewrite takes longer than the timeout of a check.
                try group[1].execute("CONFIG", "SET", "rdb-key-save-delay", "400000")
                let doctor = try group.startDoctor(["set", group[0].name, "appendonly", "yes", "--apply", "--yes"])
                try await wait(for: "the rewrite") { try group[1].info("aof_rewrite_in_progress") == "1" }
                doctor.process.signal(SIGKILL)
                _ = try await doctor.end()
                #expect(try group.settings("appendonly") == ["no", "yes"])
                #expect(!group.written("appendonly").contains("yes"))
                try await group.expectRefusal(of: "timeout", to: "600", saying: "first AOF")

                try await group.run("fix", "--resume", "--yes")
                #expect(try group[1].info("aof_rewrite_in_progress") == "0")
                #expect(group.written("appendonly") == ["yes", "yes"])
                try await group.run("fix", "--undo", "--yes", expecting: 3)
                try await group.undo()
                #expect(try group.settings("appendonly") == ["no", "no"])
                #expect(!group.written("appendonly").contains("yes"))
            }
        }

        @Test("any repair waits for a first AOF before it rewrites the config file")
        func repairDuringRewrite() async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                let server = group[0]
                try server.writeKeys(count: 50, prefix: "key:")
                try group.set("rdb-key-save-delay", to: "400000")
                try group.set("slowlog-log-slower-than", to: "-1")
                try group.set("appendonly", to: "yes")
                let doctor = try group.startDoctor([
                    "fix", server.name, SlowLogRule.option, SlowLogRule.selection, "--apply", "--yes",
                ])
                try await wait(for: "the AOF or the config file") {
                    try server.info("aof_rewrite_in_progress") == "0" || group.written("appendonly") == ["yes"]
                }
                #expect(try server.info("aof_rewrite_in_progress") == "0")
                let repair = try await doctor.end()
                #expect(group.written("appendonly") == ["yes"], "\(repair.text)")
            }
        }

        @Test("persistence is not turned on if two servers would write the same files")
        func sharedDataFiles() async throws {
            let shared = try TemporaryDirectory()
            defer { shared.remove() }
            try await TestCluster.withDaemons(nodes: 2) { _ in
                ["dir \(shared.path)", "appendonly no"]
            } body: { group in
                try await group.expectRefusal(of: "appendonly", to: "yes", saying: "would overwrite the data files")
            }
        }

        @Test("a value that loses writes at a later stop needs consent, also in an undo")
        func lossAtStop() async throws {
            try await TestCluster.withDaemons(nodes: 2) { _ in
                ["appendonly no", "save \"\""]
            } body: { group in
                try await group.applySetting("shutdown-on-sigterm", to: "save")
                let undo = try await group.run("fix", "--undo", "--yes", expecting: 3)
                #expect(undo.text.contains("--allow destructive"), "\(undo.text)")
                for (name, value, reason) in [
                    ("shutdown-on-sigterm", "default", "since the last RDB save"),
                    ("shutdown-on-sigterm", "save force", "can't save its data"),
                    ("shutdown-on-sigint", "now", "not wait for its replicas"),
                    ("shutdown-timeout", "0", "not wait for its replicas"),
                ] {
                    try await group.expectRefusal(of: name, to: value, saying: reason)
                }
                try await group.applySetting("shutdown-timeout", to: "5")
            }
        }

        @Test("no setting makes a server overwrite an RDB file that it has not loaded")
        func unloadedRDB() async throws {
            let source = try TemporaryDirectory()
            defer { source.remove() }
            try await TestServer.with { other in
                try other.writeKeys(count: 3, prefix: "key:")
                try other.save()
                try FileManager.default.copyItem(atPath: other.directory.file("dump.rdb"), toPath: source.file("rdb"))
            }
            // The time in the file's header must precede the start, and both are in whole seconds.
            try await Task.sleep(for: .seconds(3))
            try await TestCluster.withDaemons(nodes: 1) { _ in
                ["appendonly no", "save \"\""]
            } body: { group in
                try FileManager.default.copyItem(
                    atPath: source.file("rdb"),
                    toPath: group[0].directory.file("dump.rdb")
                )
                for (name, value) in [("save", "60 1"), ("shutdown-on-sigint", "save"), ("repl-diskless-sync", "no")] {
                    try await group.expectRefusal(of: name, to: value, saying: "would overwrite its RDB file")
                }
            }
        }

        @Test("an encoding that needs more memory requires consent if the server evicts keys")
        func largerEncoding() async throws {
            try await TestCluster.withDaemons(nodes: 1) { _ in
                ["maxmemory 100mb", "maxmemory-policy allkeys-lru", "list-compress-depth 1"]
            } body: { group in
                try group[0].writeKeys(count: 10, prefix: "key:")
                let larger = [
                    "hash-max-ziplist-entries": "64", "set-max-intset-entries": "0", "list-max-listpack-size": "1",
                    "list-compress-depth": "0",
                ]
                for (name, value) in larger {
                    try await group.expectRefusal(of: name, to: value, saying: "would then evict keys")
                }
                try await group.applySetting("zset-max-listpack-entries", to: "256")
                try await group.applySetting("maxmemory-policy", to: "noeviction")
                let warned = try await group.applySetting("set-max-intset-entries", to: "0")
                #expect(warned.output.contains(/intset-entries 0\s+disruptive/), "\(warned.text)")
            }
        }

        @Test(
            "before 7.0, a lower limit for clients needs consent, because it applies to the AOF and to replication",
            .requires(.server(.redis62))
        )
        func replayLimits() async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [ServerExecutable.redis62.path]) { _ in
                ["appendonly yes"]
            } body: { group in
                for name in ["proto-max-bulk-len", "client-query-buffer-limit"] {
                    try await group.expectRefusal(of: name, to: "1mb", saying: "Before Redis 7.0")
                }
            }
        }

        @Test(
            "an import does not end while the data exceeds maxmemory",
            .requires(.server(.valkey91))
        )
        func endOfImport() async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: [ServerExecutable.valkey91.path]) { _ in
                ["import-mode yes", "maxmemory-policy allkeys-lru"]
            } body: { group in
                try group[0].writeKeys(count: 100, prefix: "key:", size: 100_000)
                try group.set("maxmemory", to: "5mb")
                try await group.expectRefusal(of: "import-mode", to: "no", saying: "would evict")
                #expect(try group[0].keyCount() == 100)
            }
        }

        @Test("a harmful value, an unusable config file or a stopped member changes no server")
        func refusals() async throws {
            try await TestCluster.withDaemons(nodes: 2) { _ in
                ["save 3600 1"]
            } body: { group in
                try group[0].writeKeys(count: 100, prefix: "key:", size: 100_000, replicas: 1)
                try await group.expectRefusal(of: "maxmemory", to: "5mb", saying: "would reject writes")
                try await group.expectRefusal(of: "maxmemory", to: "900000gb", saying: "lower maxmemory")
                try await group.expectRefusal(of: "min-replicas-to-write", to: "2", saying: "1 replica online")
                try await group.expectRefusal(of: "maxclients", to: "2", saying: "no room")
                try await group.expectRefusal(of: "repl-timeout", to: "1", saying: "repl-ping-replica-period")
                try await group.expectRefusal(of: "cluster-node-timeout", to: "9000", saying: "outside a cluster")
                try await group.expectRefusal(of: "save", to: "", saying: "--allow destructive")

                try group.set("repl-backlog-size", to: "200mb")
                try await group.expectRefusal(of: "maxmemory", to: "100mb", saying: "replication backlog")
                try group.set("maxmemory-policy", to: "volatile-lru")
                try group.set("maxmemory", to: "5mb")
                try await group.expectRefusal(of: "maxmemory-policy", to: "allkeys-lru", saying: "would evict")
                try await group.expectRefusal(of: "maxmemory-policy", to: "noeviction", saying: "would reject")
                #expect(try group[0].keyCount() == 100)

                let directory = group[0].directory
                let config = try #require(directory.read("redis.conf"))
                try directory.write("timeout 0\n", to: "shared.conf")
                try directory.write(config + "\ninclude \(directory.file("shared.conf"))\n", to: "redis.conf")
                try await group.expectRefusal(of: "timeout", to: "600", saying: "shared.conf")
                try directory.write(config + "\nhz 77\n", to: "redis.conf")
                try await group.expectRefusal(of: "timeout", to: "600", saying: "has not loaded")
                // Unlike a file mode, a link to itself also stops a server that runs as root.
                try FileManager.default.removeItem(atPath: group[0].configFile)
                try FileManager.default.createSymbolicLink(
                    atPath: group[0].configFile,
                    withDestinationPath: "redis.conf"
                )
                let change = ["set", group.names[0], "timeout", "600", "--apply", "--yes", "--rewrite-unread-files"]
                let unwritable = try await group.doctor(change)
                #expect(unwritable.exit == 3)
                #expect(unwritable.text.contains("Rewriting config file"), "\(unwritable.text)")
                #expect(try group.settings("timeout") == ["0", "0"])

                group[1].kill()
                let refused = try await group.applySetting("timeout", to: "600", expecting: 3)
                #expect(refused.text.contains("needs every member"))
            }
        }

        @Test("an undo is refused if the data has outgrown the old limit")
        func unsafeUndo() async throws {
            try await TestCluster.withDaemons(nodes: 2) {
                ["maxmemory \($0 == 0 ? 50 : 8)mb", "maxmemory-policy allkeys-lru"]
            } body: { group in
                try await group.applySetting("maxmemory", to: "100mb")
                try group[0].writeKeys(count: 100, prefix: "key:", size: 100_000, replicas: 1)
                let refused = try await group.run("fix", "--undo", "--yes", expecting: 3)
                #expect(refused.text.contains("would evict"))
                #expect(try Set(group.settings("maxmemory")) == ["\(100 << 20)"])
            }
        }

        @Test("advice for all nodes is one set command, unless a node is down")
        func advice() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                func commands() async throws -> [String] {
                    try await cluster.scan().report.findings(of: "config/node-timeout-too-high")
                        .flatMap { $0.fix?.adviceSteps ?? [] }.flatMap(\.commands)
                }
                try cluster.set("cluster-node-timeout", to: "600000")
                let command = try #require(try await commands().first)
                try #require(command.hasPrefix("rcdoctor set \(cluster[0].name) cluster-node-timeout 15000 --apply"))
                let run = try await cluster.shell(command + " --yes --rewrite-unread-files")
                #expect(run.exit == 0, "\(run.text)")
                #expect(try Set(cluster.settings("cluster-node-timeout")) == ["15000"])

                try cluster.set("cluster-node-timeout", to: "600000")
                cluster[2].kill()
                #expect(try await commands().first?.contains("CONFIG SET cluster-node-timeout") == true)
            }
        }

        @Test("a printed command names each password file once")
        func nodePasswords() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group.directory.write(TestCluster.daemonPassword, to: "password")
                let file = group.directory.file("password")
                let command = ["set", group[0].name, "timeout", "600"]
                let merged = ["--node-password", "\(group.names.joined(separator: ","))=\(file)"]
                for options in [group.names.flatMap { ["--node-password", "\($0)=\(file)"] }, merged] {
                    let plan = try await group.doctor(command + options, password: "wrong")
                    #expect(plan.nextStep.contains(merged.joined(separator: " ")), "\(plan.text)")
                }
            }
        }
    }
}

extension TestCluster {
    /// Undoes the last change, and confirms the loss of persistence if that is asked for.
    fileprivate func undo() async throws {
        let first = try await doctor("fix", "--undo", "--yes")
        guard first.exit != 0 else { return }
        let nodes = try #require(first.errors.firstMatch(of: /--confirm (\S+)/)?.1, "\(first.text)")
        try await run("fix", "--undo", "--allow", "destructive", "--confirm", String(nodes))
    }

    @discardableResult
    fileprivate func run(_ arguments: String..., expecting exit: Int = 0) async throws -> ProcessRun {
        let run = try await doctor(arguments)
        try #require(run.exit == exit, "\(arguments)\n\(run.text)")
        return run
    }

    @discardableResult
    fileprivate func applySetting(_ name: String, to value: String, expecting exit: Int = 0) async throws -> ProcessRun
    {
        try await run("set", names[0], name, value, "--apply", "--yes", expecting: exit)
    }

    fileprivate func expectRefusal(of name: String, to value: String, saying reason: String) async throws {
        let before = try settings(name)
        let run = try await applySetting(name, to: value, expecting: 3)
        #expect(run.text.replacing(/\s+/, with: " ").contains(reason), "\(run.text)")
        #expect(try settings(name) == before)
    }

    /// The servers in the order in which the journals record their CONFIG SET.
    fileprivate func changedServers() throws -> [TestServer] {
        try journals().split(separator: "\n").filter { $0.contains("\"done\"") && $0.contains("CONFIG SET") }
            .compactMap { line in members.first { line.contains("\"\($0.name)\"") } }
    }
}

extension RetryingWriter {
    fileprivate func expectNoLoss(on server: TestServer) throws {
        stop()
        #expect(failureCount == 0)
        #expect(!acknowledged.isEmpty)
        #expect(try keysMissing(on: server).isEmpty)
    }
}
