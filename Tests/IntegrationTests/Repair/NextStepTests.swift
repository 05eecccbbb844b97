import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Everyday incidents, repaired only by the commands after `Next step:`.
    @Suite struct NextStepTests {
        private let tags = [100, 6_000, 12_000].map { TestCluster.key(inSlot: $0) }

        /// Three shards of daemons with 20 keys each; the replica of master `n` is `n + 3`.
        private func withCluster(
            nodeTimeout: Int = 3_000,
            settings: [String] = [],
            body: (TestCluster) async throws -> Void
        ) async throws {
            let lines = ["cluster-node-timeout \(nodeTimeout)"] + settings
            try await TestCluster.withDaemons(
                nodes: 6,
                topology: .cluster,
                executables: [TestServer.executable],
                settings: { _ in lines }
            ) { cluster in
                for (index, tag) in tags.enumerated() {
                    try #require(try cluster[index + 3].info("master_port") == "\(cluster.ports[index])")
                    try cluster[index].writeKeys(count: 20, prefix: tag, replicas: 1)
                }
                try await body(cluster)
            }
        }

        /// Scans until the next step contains a text, since the nodes need time to notice a failure.
        private func scan(_ arguments: String, in cluster: TestCluster, until text: String) async throws -> ProcessRun {
            var run: ProcessRun?
            try await wait(for: "the next step '\(text)'") {
                run = try await cluster.shell("rcdoctor scan \(arguments)")
                guard run?.nextStep.contains(text) == true else { throw NotYetError(run?.text ?? "") }
                return true
            }
            return try #require(run)
        }

        /// Runs the recommended repairs for as long as they are complete commands, and returns the last run.
        @discardableResult
        private func follow(_ first: ProcessRun, in cluster: TestCluster, password: String = "") async throws
            -> ProcessRun
        {
            try cluster.directory.write(password, to: "password")
            var run = first
            for _ in 1...4 {
                guard let command = run.nextStep.firstMatch(of: /rcdoctor fix .*--apply.*/)?.0,
                    !command.contains("NEW_HOST")
                else { return run }
                run = try await cluster.shell(
                    command.replacing("=FILE", with: "=" + cluster.directory.file("password")) + " --yes"
                )
                try #require(run.exit != 3, "\(run.text)")
                #expect(!run.output.contains("Nothing to repair"))
                #expect(run.output.ranges(of: "Next step:").count <= 1, "\(run.text)")
            }
            throw TestError("the repairs don't end: \(run.text)")
        }

        private func expectAllKeys(in cluster: TestCluster, after run: ProcessRun) {
            let reads = tags.flatMap { tag in (0..<20).map { ["GET", "\(tag)\($0)"] } }
            let replies = cluster.members.flatMap { (try? $0.askAll(reads)) ?? [] }
            #expect(replies.count { $0.error == nil && !$0.isNull } == reads.count, "\(run.text)")
        }

        /// Lowers the node timeout, so that a replica of the first master is elected.
        private func allowFailover(in cluster: TestCluster) throws {
            for server in cluster.members.dropFirst() {
                try server.execute("CONFIG", "SET", "cluster-node-timeout", "15000")
            }
        }

        private func remove(_ server: TestServer) {
            server.kill()
            unlink(server.path + "/nodes.conf")
        }

        /// Options that make servers unreachable for rcdoctor: TCP has no route to a multicast address.
        private func unreachable(_ servers: [TestServer]) -> String {
            servers.map { " --map \($0.name)=224.0.0.1:\($0.port)" }.joined() + " --no-host"
        }

        @Test("the cause of failing writes comes before the start of a replica, although only a person can remove it")
        func worstImpactFirst() async throws {
            try await withCluster { cluster in
                try cluster[0].execute("CONFIG", "SET", "maxmemory", "1mb")
                cluster[4].kill()
                let first = try await scan(cluster.names[0], in: cluster, until: "maxmemory")
                #expect(first.output.contains("topology/replica-node-down"), "\(first.text)")

                try cluster[0].execute("CONFIG", "SET", "maxmemory", "0")
                let fix = try await follow(scan(cluster.names[0], in: cluster, until: "Run the repair"), in: cluster)
                #expect(try cluster[4].info("role") == "slave", "\(fix.text)")
            }
        }

        @Test("attaching a replication cycle to a master that lacks its writes is destructive")
        func cycleBesideOutdatedMaster() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                try group[0].writeKeys(count: 1, prefix: "old", replicas: 2)
                try group[1].execute("REPLICAOF", "NO", "ONE")
                try group[0].writeKeys(count: 20, prefix: "new", replicas: 1)
                try group[0].execute("REPLICAOF", "127.0.0.1", "\(group.ports[2])")
                let run = try await scan(group.names.joined(separator: " "), in: group, until: "the only master")
                #expect(run.nextStep.contains("--allow destructive"), "\(run.text)")

                let fix = try await group.doctorOnAll("fix", "--only", "masters-follow-each-other", "--apply", "--yes")
                #expect(try group[0].keyCount() == 21, "\(fix.text)")
                #expect(try group[2].keyCount() == 21, "\(fix.text)")
            }
        }

        @Test("the only copy of the data is saved before the replication link is repaired")
        func onlyCopyFirst() async throws {
            let settings = ["save \"\"", "user repl on >\(TestCluster.daemonPassword) +@all", "masteruser repl"]
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in settings }) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                group[0].kill()
                let config = try #require(group[0].directory.read("redis.conf"))
                try group[0].directory.write(config.replacing("+@all", with: "+ping +replconf"), to: "redis.conf")
                unlink(group[0].path + "/dump.rdb")
                try await group[0].start()
                let run = try await scan(group.names[1], in: group, until: "--only replication/only-copy")
                #expect(!run.nextStep.contains("--allow destructive"), "\(run.text)")
            }
        }

        @Test("if the replicas lack CONFIG, the next step does not wait for a promotion that the Sentinels can't make")
        func renamedConfig() async throws {
            let renamed = ["rename-command CONFIG other-name"]
            try await TestCluster.withDaemons(
                nodes: 2,
                topology: .replication(sentinels: 3),
                settings: { $0 == 1 ? renamed : [] }
            ) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                for sentinel in group.sentinels {
                    try sentinel.execute("SENTINEL", "SET", "main", "failover-timeout", "5000")
                }
                group[0].kill()
                let run = try await scan(group.sentinels[0].name + " --no-host", in: group, until: "rename-command")
                #expect(run.output.contains("Root cause: A server rejects commands that Sentinels need"))
                #expect(!run.nextStep.contains("Wait"), "\(run.text)")
                let plan = try await group.doctor("fix", group.sentinels[0].name)
                #expect(!plan.output.contains("--apply"), "\(plan.text)")

                let advice = run.output.components(separatedBy: "\nNext step: ").last ?? ""
                let commands = advice.split(separator: "\n").filter { $0.contains("SENTINEL SET") }
                try #require(commands.count == 3, "\(run.text)")
                _ = try await group.shell("NEW_NAME=other-name\n" + commands.joined(separator: "\n"))
                try await wait(for: "the promotion") { try group[1].info("role") == "master" }
                #expect(try group[1].keyCount() == 20)
            }
        }

        @Test("the report for one dead master fits on 24 lines and says to wait; fix starts it after the election")
        func deadMaster() async throws {
            try await withCluster(nodeTimeout: 20_000) { cluster in
                cluster[0].kill()
                let scan = try await cluster.doctor("scan", cluster.names[1])
                #expect(scan.output.count { $0 == "\n" } <= 24, "\(scan.text)")
                #expect(
                    scan.nextStep.hasPrefix("Wait ")
                        && scan.nextStep.contains("for \(cluster.names[3]) to be promoted"),
                    "\(scan.text)"
                )
                #expect(scan.nextStep.contains("Don't start \(cluster.names[0]) before the promotion."))
                #expect(!scan.output.contains(/--gone|--apply|Start\s/))

                let fix = try await cluster.doctor("fix", cluster.names[1], "--apply", "--yes")
                #expect(!fix.output.contains("CLUSTER FAILOVER"), "\(fix.text)")
                #expect((try? cluster[0].info("master_port")) == "\(cluster.ports[3])", "\(fix.text)")
                expectAllKeys(in: cluster, after: fix)
            }
        }

        @Test("two stopped masters without persistence are started only after their replicas are promoted")
        func twoMasters() async throws {
            try await withCluster { cluster in
                for index in [0, 1] { cluster[index].kill() }
                let fix = try await follow(scan(cluster.names[2], in: cluster, until: "Run the repair"), in: cluster)
                expectAllKeys(in: cluster, after: fix)
                #expect(try [0, 1].map { try cluster[$0].keyCount() } == [20, 20])
            }
        }

        @Test("if the master with the newest data can't start, the next step removes the obstacle and loses nothing")
        func blockedMaster() async throws {
            try await withCluster { cluster in
                try cluster[3].save()
                cluster[3].kill()
                try cluster[0].execute("SET", tags[0] + "late", "1")
                try cluster[0].save()
                cluster[0].kill()
                let path = cluster[0].path + "/redis.conf"
                let config = try String(contentsOfFile: path, encoding: .utf8)
                try (config + "\nmaxmemory plenty\n").write(toFile: path, atomically: true, encoding: .utf8)
                let blocked = try await scan(cluster.names[1], in: cluster, until: "After fixing the cause")
                #expect(!blocked.output.contains("--allow destructive"), "\(blocked.text)")

                try config.write(toFile: path, atomically: true, encoding: .utf8)
                let fix = try await follow(blocked, in: cluster)
                #expect(try cluster[0].keyCount() == 21, "\(fix.text)")
            }
        }

        @Test("a stalled slot migration is finished while a client keeps deleting keys of the slot")
        func stalledSlotWithTraffic() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let (source, target) = try cluster.ownerAndOther(of: 100)
                try cluster.cutOffMove(of: 100, keys: 2_000)
                let tag = tags[0]
                // The first half of the keys is never deleted. The MGET fails with TRYAGAIN.
                let client = try await RepeatingClient(of: source, host: 1, pause: 0.1, expectsErrors: true) {
                    [["DEL", "\(tag)\(1_000 + $0)"], ["MGET", "\(tag)0", "\(tag)2"]]
                }
                defer { client.stop() }
                let fix = try await follow(scan(source.name, in: cluster, until: "Run the repair"), in: cluster)
                #expect(try cluster.view(of: source).myself?.openSlots.isEmpty == true, "\(fix.text)")
                let kept = try target.askAll([["EXISTS"] + (0..<1_000).map { "\(tag)\($0)" }])
                #expect(kept.first?.integer == 1_000)
            }
        }

        @Test("a slot whose keys are still being migrated is left alone")
        func slowMigration() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                let (source, target) = try cluster.ownerAndOther(of: 100)
                try cluster.cutOffMove(of: 100, keys: 2_000)
                let (tag, port) = (tags[0], target.port)
                let tool = try await RepeatingClient(of: source, host: 1, pause: 0.1) {
                    [["MIGRATE", "127.0.0.1", "\(port)", "\(tag)\(2 + $0)", "0", "5000"]]
                }
                defer { tool.stop() }
                let scan = try await cluster.scan()
                #expect(scan.report.finding("slots/slot-migration-interrupted", on: source.name) == nil)
            }
        }

        @Test("once a corrupt AOF has been moved aside, the server is started and no key is lost", arguments: [0, 1])
        func movedAOF(of index: Int) async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["appendonly yes"] }) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                let server = group[index]
                try await wait(for: "the first AOF") { try server.info("aof_rewrite_in_progress") == "0" }
                server.kill()
                let directory = server.path + "/appendonlydir"
                let damage = "for file in \(directory)/*.incr.aof; do echo garbage >>$file; done"
                _ = try await group.shell("\(damage); redis-server \(server.configFile)")
                try await wait(for: "the failed start") { server.log.contains("Bad file format") }
                let blocked = try await scan(group.names.joined(separator: " "), in: group, until: "the AOF aside")

                try FileManager.default.moveItem(atPath: directory, toPath: directory + ".damaged")
                let fix = try await follow(blocked, in: group)
                #expect(fix.exit == 0, "\(fix.text)")
                try await wait(for: "the keys on both servers") {
                    try group.members.map { try $0.keyCount() } == [20, 20]
                }
            }
        }

        @Test("a binary that others can replace is neither started nor silently exchanged for the one in PATH")
        func replaceableBinary() async throws {
            let directory = try TemporaryDirectory("binary")
            defer { directory.remove() }
            let binary = directory.file("redis-server")
            try FileManager.default.createSymbolicLink(atPath: binary, withDestinationPath: "/usr/bin/redis-server")
            chmod(directory.path, 0o777)
            try await TestCluster.withDaemons(nodes: 2, executables: [binary]) { group in
                group[1].kill()
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.nextStep.contains("rcdoctor does not run \(binary)"), "\(fix.text)")
                #expect(fix.exit == 1)
                #expect((try? group[1].keyCount()) == nil)
            }
        }

        @Test("with CONFIG disabled, the advice names the setting instead of a command")
        func disabledConfig() async throws {
            let settings = ["rename-command CONFIG \"\"", "maxmemory 500kb"]
            try await TestCluster.withDaemons(nodes: 1, settings: { _ in settings }) { group in
                for command in [["scan", "-v"], ["why", "OOM command not allowed"], ["fix"]] {
                    let run = try await group.doctor(command + group.names)
                    #expect(run.output.contains("# \(group.names[0]): maxmemory "), "\(run.text)")
                    #expect(!run.output.contains(/-cli .* CONFIG/), "\(run.text)")
                }
            }
        }

        @Test("notices affect neither the plan nor the exit status, and the steps come last")
        func notices() async throws {
            let settings = ["appendonly yes", "slowlog-log-slower-than -1", "maxmemory 100mb"]
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in settings }) { group in
                let scan = try await group.doctorOnAll("scan", SlowLogRule.option)
                try #require(scan.output.contains("NOTICE \(SlowLogRule.id)"), "\(scan.text)")
                let healthy = try await group.doctorOnAll("fix", SlowLogRule.option)
                #expect(healthy.output.contains("Nothing to repair"), "\(healthy.text)")
                #expect(healthy.exit == 0)

                try group[0].execute("CONFIG", "SET", "maxmemory", "500kb")
                group[1].kill()
                let unconfirmed = try await group.doctorOnAll("fix", "--apply", SlowLogRule.option)
                #expect(!unconfirmed.output.contains("slowlog"))
                #expect(
                    unconfirmed.output.contains(/(?s)manual steps.*start the server the same way/),
                    "\(unconfirmed.text)"
                )
            }
        }

        @Test("after a power failure, each shard starts from its newest files, without an earlier scan")
        func powerFailure() async throws {
            try await withCluster(nodeTimeout: 15_000) { cluster in
                // Replica 4 comes back empty, and master 2 has no files.
                for index in [0, 1, 5] { try cluster[index].save() }
                for server in cluster.members { server.kill() }
                for index in [0, 4] { try await cluster[index].start() }
                let blind = try await cluster.doctor("fix", cluster.names[0], "--no-host")
                #expect(!blind.output.contains("TAKEOVER"), "\(blind.text)")

                let fix = try await follow(scan(cluster.names[0], in: cluster, until: "Run the repair"), in: cluster)
                expectAllKeys(in: cluster, after: fix)
                #expect(try [1, 5].map { try cluster[$0].info("role") } == ["master", "master"], "\(fix.text)")
                #expect(try cluster.members.allSatisfy { try $0.keyCount() == 20 }, "\(fix.text)")
            }
        }

        @Test("a master that only a replica's nodes.conf refers to is a stale node ID, not an unreachable host")
        func unknownMaster() async throws {
            try await withCluster { cluster in
                cluster[3].kill()
                let path = cluster[3].path + "/nodes.conf"
                try String(contentsOfFile: path, encoding: .utf8)
                    .replacing(/myself,slave \w+/, with: "myself,slave " + String(repeating: "ab", count: 20))
                    .write(toFile: path, atomically: true, encoding: .utf8)
                try await cluster[3].start()
                try await wait(for: "the failure reports") {
                    try cluster[3].ask("CLUSTER", "NODES").string?.contains(":0@0 fail ") == true
                }
                let run = try await scan(cluster.names[0], in: cluster, until: "Run the repair")
                #expect(run.output.contains("topology/ghost-node"), "\(run.text)")
                let fix = try await follow(run, in: cluster)
                #expect(try cluster[3].info("master_port") == "\(cluster.ports[0])", "\(fix.text)")
                #expect(try cluster[3].ask("CLUSTER", "NODES").string?.contains(":0@0") == false, "\(fix.text)")
            }
        }

        @Test("a hung master is neither started nor treated as lost")
        func hungMaster() async throws {
            // The longest election for which rcdoctor advises to wait takes a minute.
            try await withCluster(nodeTimeout: 55_000) { cluster in
                cluster[0].freeze()
                _ = try await scan(cluster.names[1], in: cluster, until: "for \(cluster.names[3]) to be promoted")
                try allowFailover(in: cluster)
                let fix = try await cluster.doctor("fix", cluster.names[1], "--apply", "--yes")
                #expect(fix.exit == 1)
                #expect(fix.nextStep.contains("kill -CONT"), "\(fix.text)")
                #expect(!fix.output.contains("--gone"))
                cluster[0].thaw()
                try await wait(for: "the old master to follow") { try cluster[0].info("master_link_status") == "up" }
                expectAllKeys(in: cluster, after: fix)
            }
        }

        @Test(
            "both nodes of an unreachable host stay members until it returns, or is declared lost",
            arguments: [true, false]
        )
        func unreachableHost(returns: Bool) async throws {
            try await withCluster { cluster in
                let servers = [cluster[0], cluster[4]]
                for server in servers { if returns { server.freeze() } else { server.kill() } }
                try await wait(for: "the failover") { try cluster[3].info("role") == "master" }
                let arguments = cluster.names[2] + unreachable(servers)
                let list = servers.map(\.name).sorted().joined(separator: ",")
                _ = try await scan(arguments, in: cluster, until: "--gone \(list) ")
                var fix = try await cluster.shell("rcdoctor fix \(arguments) --apply --yes")
                #expect(fix.exit == 1)
                #expect(
                    fix.nextStep.hasPrefix(
                        "Bring 127.0.0.1 back online. If 127.0.0.1 is permanently lost, you can recover without it. "
                            + "To start that recovery: rcdoctor fix"
                    ),
                    "\(fix.text)"
                )
                if returns {
                    for server in servers { server.thaw() }
                    try await wait(for: "the syncs") {
                        try servers.allSatisfy { try $0.info("master_link_status") == "up" }
                    }
                } else {
                    fix = try await follow(fix, in: cluster)
                }
                #expect(try cluster.view(of: cluster[2]).nodes.count == (returns ? 6 : 4))
                expectAllKeys(in: cluster, after: fix)
            }
        }

        @Test("with one master stopped and another removed, only the removed one is treated as lost")
        func stoppedAndRemoved() async throws {
            try await withCluster(settings: ["appendonly yes"]) { cluster in
                cluster[0].kill()
                remove(cluster[1])
                let fix = try await follow(scan(cluster.names[2], in: cluster, until: "Run the repair"), in: cluster)
                expectAllKeys(in: cluster, after: fix)
                #expect(try cluster.view(of: cluster[0]).nodes.count == 5, "\(fix.text)")
            }
        }

        @Test("the keys that a reshard has moved stay readable if its source is lost", arguments: [true, false])
        func lostSource(hasReplica: Bool) async throws {
            try await withCluster { cluster in
                try cluster[1].execute("CLUSTER", "SETSLOT", "100", "IMPORTING", try cluster.id(of: cluster[0]))
                try cluster[0].execute("CLUSTER", "SETSLOT", "100", "MIGRATING", try cluster.id(of: cluster[1]))
                let move = ["MIGRATE", "127.0.0.1", "\(cluster.ports[1])", "\(tags[0])0", "0", "5000"]
                try cluster[0].askAll([move + ["AUTH", TestCluster.daemonPassword], ["WAIT", "1", "4000"]])
                let lost = hasReplica ? [cluster[0]] : [cluster[0], cluster[3]]
                lost.forEach(remove)
                _ = try await scan(cluster.names[1], in: cluster, until: "rcdoctor fix")
                let survivors = cluster.names[1...2].sorted().joined(separator: ",")
                let fix = try await cluster.shell(
                    "rcdoctor fix \(cluster.names[1]) --gone \(lost.map(\.name).joined(separator: ",")) --apply --yes"
                        + (hasReplica ? "" : " --allow destructive --confirm \(survivors)")
                )
                #expect(fix.output.contains("ADDSLOTS") == !hasReplica, "\(fix.text)")
                #expect(try cluster[1].ask("EXISTS", "\(tags[0])0").integer == 1, "\(fix.text)")
                if hasReplica { expectAllKeys(in: cluster, after: fix) }
            }
        }

        @Test("the ID of a lost node is removed after the outage has ended")
        func deadID() async throws {
            try await withCluster(settings: ["appendonly yes"]) { cluster in
                remove(cluster[5])
                try await cluster[5].start()
                try await wait(for: "its address to be dropped") {
                    try (0..<5).allSatisfy { try cluster.view(of: cluster[$0]).nodes.contains { $0.endpoint == nil } }
                }
                for index in [5, 3, 0] { cluster[index].kill() }
                let plan = try await cluster.doctor("fix", cluster.names[1])
                #expect(!plan.output.contains("CLUSTER FORGET"), "\(plan.text)")
                let fix = try await follow(plan, in: cluster)
                expectAllKeys(in: cluster, after: fix)
                #expect(try (0..<5).allSatisfy { try cluster.view(of: cluster[$0]).nodes.count == 5 }, "\(fix.text)")
            }
        }

        @Test("a half-done change of requirepass is finished")
        func rotation() async throws {
            try await withCluster(nodeTimeout: 15_000) { cluster in
                for index in [2, 3, 4] {
                    try cluster[index].askAll([
                        ["CONFIG", "SET", "masterauth", "old"], ["CONFIG", "SET", "requirepass", "old"],
                    ])
                }
                let scan = try await scan(
                    cluster.names[0],
                    in: cluster,
                    until: "--node-password \(cluster.names[2...4].sorted().joined(separator: ","))=FILE"
                )
                let fix = try await follow(scan, in: cluster, password: "old")
                for server in cluster.members {
                    let sent = try server.ask("CONFIG", "GET", "masterauth").array?.last?.string
                    #expect(sent == TestCluster.daemonPassword, "\(fix.text)")
                }
            }
        }

        @Test("a half-done password change of the replication user is finished with the new password")
        func userRotation() async throws {
            let settings = ["user repl on >\(TestCluster.daemonPassword) +psync +replconf +ping", "masteruser repl"]
            try await withCluster(nodeTimeout: 15_000, settings: settings) { cluster in
                for index in 0..<3 {
                    try cluster[index].askAll([
                        ["ACL", "SETUSER", "repl", "resetpass", ">n3w-secret"], ["CLIENT", "KILL", "TYPE", "replica"],
                    ])
                }
                let scan = try await scan(cluster.names[0], in: cluster, until: "--replication-password repl=FILE")
                let fix = try await follow(scan, in: cluster, password: "n3w-secret")
                for server in cluster.members {
                    #expect(try server.ask("AUTH", "repl", "n3w-secret").isOK, "\(fix.text)")
                    #expect(try !server.ask("AUTH", "repl", TestCluster.daemonPassword).isOK)
                    #expect(try server.info("master_link_status") != "down")
                }
                #expect(!fix.text.contains("n3w-secret"))
                #expect(try await cluster.shell("grep -r n3w-secret \(cluster.stateDirectory)").exit == 1)
            }
        }

        @Test(
            "masters that have dropped each other's address meet again",
            .server(before: 90_000, because: "Valkey 9.2 corrects the addresses itself")
        )
        func noAddress() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster) { cluster in
                for index in [0, 1] { cluster[index].kill() }
                let (first, second) = (cluster[0].path + "/nodes.conf", cluster[1].path + "/nodes.conf")
                _ = try await cluster.shell(
                    "mv \(first) \(first).old; mv \(second) \(first); mv \(first).old \(second)"
                )
                for index in [0, 1] { try await cluster[index].start() }
                let scan = try await scan(cluster.names[2], in: cluster, until: "Run the repair")
                #expect(scan.output.contains("\nClients are given a wrong address"), "\(scan.text)")
                #expect(!scan.output.contains("MTU"))
                let fix = try await follow(scan, in: cluster)
                #expect(
                    try cluster.members.allSatisfy { try cluster.view(of: $0).nodes.allSatisfy { $0.endpoint != nil } },
                    "\(fix.text)"
                )
            }
        }

        @Test("a replica with a typo in replicaof is not offered for promotion")
        func typo() async throws {
            let unused = try Ports.claim(1)[0]
            try await TestCluster.withDaemons(nodes: 1) { group in
                try group[0].execute("REPLICAOF", "127.0.0.1", "\(unused)")
                let scan = try await group.doctorOnAll("scan")
                #expect(scan.nextStep.contains("point the replica at the real master"), "\(scan.text)")
                #expect(!scan.output.contains(/--gone|NO ONE|master is down/))
            }
        }

        @Test("after a manual promotion, the advice to start the former master warns of a second master")
        func promotedManually() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                try group[0].writeKeys(count: 10, prefix: "key", replicas: 2)
                group[0].kill()
                try group[1].execute("REPLICAOF", "NO", "ONE")
                let targets = "\(group.names[1]) \(group.names[2]) --no-host"
                let scan = try await scan(targets, in: group, until: "manually")
                #expect(scan.nextStep.contains("could start as a second master"), "\(scan.text)")
            }
        }

        @Test("empty servers with one copied nodes.conf become a cluster")
        func clones() async throws {
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .unconnected,
                settings: { _ in ["cluster-enabled yes"] }
            ) { cluster in
                for server in cluster.members.dropFirst() {
                    server.kill()
                    try server.directory.write(try #require(cluster[0].directory.read("nodes.conf")), to: "nodes.conf")
                    try await server.start()
                }
                let fix = try await follow(cluster.doctorOnAll("scan"), in: cluster)
                #expect(try cluster.masters().count == 3, "\(fix.text)")
            }
        }

        @Test("a replica that only the log of its stopped master names is compared, too, and no replica is emptied")
        func unnamedReplica() async throws {
            try await TestCluster.withDaemons(nodes: 3) { group in
                try group[0].writeKeys(count: 10, prefix: "old", replicas: 2)
                try await group[1].lockOut()
                try group[0].writeKeys(count: 10, prefix: "new", replicas: 1)
                group[0].kill()
                try group[1].execute("CONFIG", "SET", "masterauth", TestCluster.daemonPassword)
                let fix = try await follow(scan(group.names[1], in: group, until: "Run the repair"), in: group)
                #expect(try group.members.map { try $0.keyCount() } == [20, 20, 20], "\(fix.text)")
                #expect(try [1, 2].allSatisfy { try group[$0].info("master_port") == "\(group.ports[0])" })
                #expect(!fix.output.contains("data-lost"), "\(fix.text)")
            }
        }

        @Test("if no node is running, one address is enough to start all of them from their newest files")
        func allStopped() async throws {
            try await withCluster(nodeTimeout: 15_000) { cluster in
                for index in [3, 1, 2] { try cluster[index].save() }
                _ = try await cluster.doctor("scan", cluster.names[0])
                for server in cluster.members { server.kill() }
                let fix = try await follow(scan(cluster.names[0], in: cluster, until: "Run the repair"), in: cluster)
                expectAllKeys(in: cluster, after: fix)
                #expect(try cluster.members.allSatisfy { try $0.keyCount() == 20 }, "\(fix.text)")
            }
        }

        @Test("Sentinels get time to fail over, and the old master is started as a replica afterwards")
        func sentinelElection() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                for sentinel in group.sentinels {
                    try sentinel.execute("SENTINEL", "SET", "main", "down-after-milliseconds", "20000")
                }
                group[0].kill()
                _ = try await scan(
                    group.sentinels[0].name,
                    in: group,
                    until: "for \(group.names[1]) to be promoted"
                )
                let fix = try await group.doctor("fix", group.sentinels[0].name, "--apply", "--yes")
                #expect(try group[0].info("role") == "slave", "\(fix.text)")
                try await wait(for: "the sync: \(fix.text)") { try group[0].keyCount() == 20 }
            }
        }

        @Test(
            "Sentinels that were reset while the master was down monitor the promoted replica, with the same settings"
        )
        func sentinelReset() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                try group[0].writeKeys(count: 20, prefix: "key", replicas: 1)
                group[0].kill()
                for sentinel in group.sentinels { try sentinel.ask("SENTINEL", "RESET", "main") }
                let targets = ([group[1]] + group.sentinels).map(\.name).joined(separator: " ")
                let fix = try await follow(scan(targets + " --no-host", in: group, until: "--gone"), in: group)
                #expect(try group[1].keyCount() == 20)
                for sentinel in group.sentinels {
                    let master = try sentinel.ask("SENTINEL", "MASTER", "main")
                    #expect(master["port"]?.string == "\(group.ports[1])", "\(fix.text)")
                    #expect(master["down-after-milliseconds"]?.string == "5000")
                    try await wait(for: "a quorum") { try sentinel.ask("SENTINEL", "CKQUORUM", "main").error == nil }
                }
            }
        }

        @Test("a stopped replica is started before min-replicas-to-write is lowered")
        func replicaForWrites() async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["min-replicas-to-write 1"] }) { group in
                let targets = group.names.joined(separator: " ")
                _ = try await group.shell("rcdoctor scan \(targets)")
                group[1].kill()
                try await wait(for: "the master to reject writes") {
                    try group[0].info("min_slaves_good_slaves") == "0"
                }
                let run = try await group.shell("rcdoctor scan \(targets)")
                #expect(run.output.contains("replication/min-replicas-blocks-writes"), "\(run.text)")
                #expect(run.nextStep.contains("rcdoctor fix \(targets) --apply"), "\(run.text)")
            }
        }

        @Test("a stopped Sentinel is started before the others are corrected manually")
        func stoppedSentinel() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                let target = group.sentinels[2].name
                _ = try await group.shell("rcdoctor scan \(target)")
                for sentinel in group.sentinels {
                    let name = try #require(try sentinel.ask("SENTINEL", "MASTERS").array?.first?["name"]?.string)
                    try sentinel.execute("SENTINEL", "SET", name, "down-after-milliseconds", "600000")
                }
                group.sentinels[0].kill()
                try group[1].execute("REPLICAOF", "NO", "ONE")
                try group[0].execute("REPLICAOF", "127.0.0.1", "\(group.ports[1])")
                try await wait(for: "the Sentinels to see the new role") {
                    let run = try await group.shell("rcdoctor scan \(target)")
                    guard run.output.contains("ERROR sentinel/watches-replica") else { throw NotYetError(run.text) }
                    #expect(run.nextStep.contains("rcdoctor fix \(target) --apply"), "\(run.text)")
                    return true
                }
            }
        }

        @Test("Sentinels that are about to leave a demoted master are not corrected manually")
        func demotedMaster() async throws {
            try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                let scan = "rcdoctor scan \(group.sentinels[2].name)"
                try group[1].execute("REPLICAOF", "NO", "ONE")
                try group[0].execute("REPLICAOF", "127.0.0.1", "\(group.ports[1])")
                try await wait(for: "the Sentinels to see the new role") {
                    let run = try await group.shell(scan)
                    guard run.output.contains("ERROR sentinel/watches-replica") else { throw NotYetError(run.text) }
                    #expect(run.nextStep.contains("Sentinels to switch to the master \(group[1].name)"), "\(run.text)")
                    #expect(!run.output.contains("SENTINEL REMOVE"), "\(run.text)")
                    return true
                }
                try await wait(for: "the Sentinels to switch") {
                    try group.sentinels.allSatisfy { sentinel in
                        try sentinel.ask("SENTINEL", "MASTERS").array?.first?["port"]?.string == "\(group.ports[1])"
                    }
                }
            }
        }

        @Test("the next step is not to wait for Sentinels that could promote a replica which has just joined")
        func demotedMasterWithNewReplica() async throws {
            try await TestCluster.withDaemons(nodes: 1) { spare in
                try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
                    let sentinel = group.sentinels[2]
                    try group[1].execute("REPLICAOF", "NO", "ONE")
                    try group[0].execute("REPLICAOF", "127.0.0.1", "\(group.ports[1])")
                    try await wait(for: "a Sentinel to see the new role") {
                        try sentinel.ask("SENTINEL", "MASTERS").array?.first?["role-reported"]?.string == "slave"
                    }
                    // The Sentinel discovers the replica with its next INFO, ten seconds from now.
                    try spare[0].execute("REPLICAOF", "127.0.0.1", "\(group.ports[0])")
                    let run = try await group.shell("rcdoctor scan \(sentinel.name) \(spare[0].name)")
                    #expect(run.output.contains("ERROR sentinel/watches-replica"), "\(run.text)")
                    #expect(!run.nextStep.contains("Sentinels to switch"), "\(run.text)")
                }
            }
        }

        @Test("after the backup of a diverged replica, the next step is the repair and not another backup")
        func backupOnlyOnce() async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["save \"\"", "appendonly no"] }) { group in
                try group[0].writeKeys(count: 20, prefix: "old", replicas: 1)
                try await group[1].lockOut()
                group[0].kill()
                try await group[0].start()
                try group[0].writeKeys(count: 30, prefix: "new")
                let run = try await group.shell("rcdoctor fix \(group.names.joined(separator: " ")) --apply --yes")
                #expect(run.output.contains("backup saved"), "\(run.text)")
                #expect(run.nextStep.contains("--allow destructive"), "\(run.text)")
            }
        }
    }
}

extension ProcessRun {
    /// The text after `Next step: `, on one line; empty if there is none.
    var nextStep: String {
        let parts = output.components(separatedBy: "\nNext step: ").dropFirst()
        return (parts.last ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
}
