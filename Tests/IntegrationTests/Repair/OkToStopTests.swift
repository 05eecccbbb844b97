import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Each test asks, kills the nodes whatever the answer is, and compares the answer with what has happened.
    @Suite struct OkToStopTests {
        struct State: CustomTestStringConvertible, Sendable {
            enum Outcome {
                case yes
                /// The answer is no, and killing the nodes breaks service, data or the quorum.
                case harmful
                /// The answer is no, because the harm is uncertain or would come later.
                case risky
            }

            let testDescription: String
            let outcome: Outcome
            let phrase: String
            /// Gets the first master and its replicas, and returns the nodes to stop.
            let prepare: @Sendable (TestCluster, TestServer, [TestServer]) async throws -> [TestServer]

            init(
                _ name: String,
                outcome: Outcome,
                phrase: String,
                prepare: @escaping @Sendable (TestCluster, TestServer, [TestServer]) async throws -> [TestServer]
            ) {
                (testDescription, self.outcome, self.phrase, self.prepare) = (name, outcome, phrase, prepare)
            }
        }

        private static let common: [State] = [
            State("all replicas", outcome: .yes, phrase: "no synced replica left") { _, _, replicas in replicas },
            State("master", outcome: .harmful, phrase: "rcdoctor drain") { _, master, _ in [master] },
            State("drained master", outcome: .yes, phrase: "Yes") { group, master, _ in
                let drain = try await group.applyMaintenance("drain", master.name, "--wait", "1m")
                try #require(drain.exit == 0, "\(drain.text)")
                return [master]
            },
            State("all copies", outcome: .harmful, phrase: "no replica that could replace it") { [$1] + $2 },
            State("lagging replica", outcome: .yes, phrase: "Yes") { _, master, replicas in
                try delay(replicas, behind: master)
                return replicas
            },
            State("master of lagging replicas", outcome: .harmful, phrase: "can be promoted.") {
                _,
                master,
                replicas in
                try delay(replicas, behind: master)
                return [master]
            },
            State("dead replica", outcome: .yes, phrase: "is not running") { _, _, replicas in
                replicas[0].kill()
                return [replicas[0]]
            },
            State("master of dead replicas", outcome: .harmful, phrase: "is not running") { _, master, replicas in
                for replica in replicas { replica.kill() }
                return [master]
            },
            State("replicas of a dead master", outcome: .harmful, phrase: "No, do not stop") { _, master, replicas in
                master.kill()
                return replicas
            },
            State("frozen replica", outcome: .risky, phrase: "could not examine") { _, _, replicas in
                replicas[0].freeze()
                return [replicas[0]]
            },
            State("min-replicas-to-write", outcome: .harmful, phrase: "would refuse writes") { _, master, replicas in
                try master.execute("CONFIG", "SET", "min-replicas-to-write", "\(replicas.count)")
                return [replicas[0]]
            },
            State("only copy", outcome: .harmful, phrase: "No, do not stop") { _, master, replicas in
                for replica in replicas {
                    try await replica.lockOut()
                    try replica.execute("CONFIG", "REWRITE")
                }
                try master.execute("FLUSHALL")
                return replicas
            },
            State("unsaved masterauth", outcome: .risky, phrase: "auth/password-not-persisted") { _, _, replicas in
                let text = try #require(replicas[0].directory.read("redis.conf"))
                try replicas[0].directory.write(text.replacing("masterauth", with: "#"), to: "redis.conf")
                return [replicas[0]]
            },
        ]

        private static let ofCluster: [State] = [
            State("replicas of all shards", outcome: .yes, phrase: "Yes") { group, _, _ in try group.replicas() },
            State("two masters", outcome: .harmful, phrase: "no majority") { group, _, _ in
                Array(try group.masters().prefix(2))
            },
            State("running reshard", outcome: .risky, phrase: "slot migration") { group, master, replicas in
                let (source, target) = (try group.id(of: master), try group.id(of: group.masters()[1]))
                // The system's redis-cli, because that of Redis 8.10 migrates atomically, and is done at once.
                let reshard = """
                    /usr/bin/redis-cli --cluster reshard \(master.name) --cluster-from \(source) --cluster-to \(target) \
                    --cluster-slots 3000 --cluster-yes --cluster-pipeline 1 >/dev/null 2>&1 &
                    """
                try master.writeKeys(count: 200_000, prefix: TestCluster.key(inSlot: 0))
                _ = try await group.shell(reshard)
                try await wait(for: "the reshard") {
                    try master.ask("CLUSTER", "NODES").string?.contains("->-") == true
                }
                return replicas
            },
        ]

        private static let ofSentinel: [State] = [
            State("a replica and a Sentinel", outcome: .yes, phrase: "2 Sentinels would be left") {
                [$0.sentinels[0], $2[0]]
            },
            State("two Sentinels", outcome: .harmful, phrase: "a failover needs 2") { group, _, _ in
                Array(group.sentinels.prefix(2))
            },
            State("a Sentinel after another has died", outcome: .harmful, phrase: "a failover needs 2") { group, _, _ in
                group.sentinels[1].kill()
                return [group.sentinels[0]]
            },
        ]

        private static func delay(_ replicas: [TestServer], behind master: TestServer) throws {
            for replica in replicas { try replica.execute("CLIENT", "PAUSE", "120000", "WRITE") }
            try master.writeKeys(count: 100, prefix: "{b}large", size: 50_000)
        }

        @Test("in a cluster, each yes keeps service and data", arguments: common + ofCluster)
        func cluster(state: State) async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster) { group in
                let shard = try group.shards()[0]
                try await check(state, in: group, shard: [shard.master] + shard.replicas, target: group.masters()[2])
            }
        }

        @Test("with Sentinel, each yes keeps service, data and the quorum", arguments: common + ofSentinel)
        func sentinel(state: State) async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .replication(sentinels: 3)) { group in
                try await check(state, in: group, shard: group.members, target: group.sentinels[2])
            }
        }

        private func check(_ state: State, in group: TestCluster, shard: [TestServer], target: TestServer) async throws
        {
            // The slot of this tag belongs to the first shard.
            try shard[0].writeKeys(count: 50, prefix: "{b}", replicas: shard.count - 1)
            let nodes = try await state.prepare(group, shard[0], Array(shard.dropFirst()))
            let answer = try await group.doctor(["ok-to-stop", target.name] + nodes.map(\.name))
            let text = answer.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            #expect(answer.exit == (state.outcome == .yes ? 0 : 1) && text.contains(state.phrase), "\(text)")
            for node in nodes { node.kill() }
            func isIntact() throws -> Bool {
                let serves = try shard.filter { $0.processID != nil }.contains {
                    let replies = try $0.askAll([["SET", "{b}new", "1"], ["EXISTS"] + (0..<50).map { "{b}\($0)" }])
                    return replies[0].isOK && replies[1].integer == 50
                }
                return try serves
                    && (group.sentinels.isEmpty || target.ask("SENTINEL", "CKQUORUM", "main").error == nil)
            }
            guard state.outcome == .harmful else { return #expect(try isIntact()) }
            // A paused replica does not reply to a write.
            for node in shard where node.processID != nil { try node.execute("CLIENT", "UNPAUSE") }
            try await wait(for: "the harm to show") { try !isIntact() }
        }

        @Test(
            "without access to the file, a CONFIG SET prevents a yes",
            .requires(.server(.redis72))
        )
        func unreadFile() async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [ServerExecutable.redis72.path]) { group in
                let command = ["ok-to-stop", group[0].name, group[1].name, "--no-host"]
                try group[1].execute("CONFIG", "SET", "masterauth", TestCluster.daemonPassword)
                #expect(try await group.doctor(command).exit == 1)
                #expect(try await group.doctor(command + ["--no-restart-check"]).exit == 0)
                try group[1].execute("CONFIG", "REWRITE")
                #expect(try await group.doctor(command).exit == 1)
                #expect(try await group.doctor(Array(command.dropLast())).exit == 0)
            }
        }

        @Test("the replica of a master that is waiting to shut down must keep running", .requires(.server(.redis72)))
        func pendingShutdown() async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [ServerExecutable.redis72.path]) { group in
                try group[0].execute("CONFIG", "SET", "shutdown-timeout", "600")
                try Self.delay([group[1]], behind: group[0])
                kill(try #require(group[0].processID), SIGTERM)
                try await wait(for: "the shutdown") {
                    try group[0].ask("INFO", "server").string?.contains("shutdown_in_milliseconds") == true
                }
                let answer = try await group.doctor("ok-to-stop", group[0].name, group[1].name)
                #expect(answer.exit == 1)
                #expect(answer.output.contains("is shutting down"), "\(answer.text)")
                let plan = try await group.doctor("fix", group[0].name)
                #expect(plan.output.contains("SHUTDOWN ABORT"), "\(plan.text)")
                #expect(!plan.output.contains("\(group[0].name) CLIENT UNPAUSE"), "\(plan.text)")
            }
        }

        @Test(
            "without access to the files, an equal peer proves nothing, and the printed command leads to a yes",
            .requires(.server(.redis72)),
            arguments: [["CONFIG", "SET", "slowlog-max-len", "256"], ["ACL", "SETUSER", "app", "on"]]
        )
        func persist(change: [String]) async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [ServerExecutable.redis72.path]) { group in
                let question = ["ok-to-stop", group[0].name, group[1].name, "--no-host"]
                try group[1].askAll([change])
                let refused = try await group.doctor(question)
                #expect(refused.exit == 1)
                let command = try #require(refused.output.split(separator: "\n").last)
                let unconfirmed = try await group.shell(command + " --yes")
                #expect(unconfirmed.exit != 0, "\(unconfirmed.text)")
                #expect(try await group.doctor(question).exit == 1)

                let saved = try await group.shell("printf 'rewrite\\nyes\\n' | script -qfec '\(command)' /dev/null")
                #expect(saved.exit == 0, "\(saved.text)")
                #expect(group[1].directory.read("redis.conf")?.contains(change[2]) == true)
                let accepted = try await group.doctor(question)
                #expect(accepted.exit == 0, "\(accepted.text)")
            }
        }

        @Test(
            "an unsaved setting or user prevents a yes until the printed command has saved it",
            .requires(.server(.redis72)),
            arguments: [["CONFIG", "SET", "maxmemory", "1gb"], ["ACL", "SETUSER", "app", "on"]]
        )
        func unsavedChange(change: [String]) async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [ServerExecutable.redis72.path]) { group in
                let command = ["ok-to-stop", group[0].name, group[1].name]
                try group[1].askAll([change])
                let refused = try await group.doctor(command)
                #expect(refused.exit == 1)
                let save = refused.output.split(separator: "\n").first { $0.contains("redis-cli") }
                _ = try await group.shell(String(try #require(save, "\(refused.text)")))
                let accepted = try await group.doctor(command)
                #expect(accepted.exit == 0, "\(accepted.text)")
            }
        }

        @Test("persist saves a change to a file that it has read, but erases no edit", arguments: [false, true])
        func persistWithFiles(isEdited: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                try group[0].execute("CONFIG", "SET", "maxmemory", "1gb")
                if isEdited {
                    try await wait(for: "an uptime of 3 s") {
                        try Int(group[0].info("uptime_in_seconds") ?? "") ?? 0 >= 3
                    }
                    try group[0].appendToConfig("timeout 77")
                }
                let run = try await group.applyMaintenance("persist", group[0].name)
                let text = try #require(group[0].directory.read("redis.conf"))
                #expect((run.exit == 0) == !isEdited, "\(run.text)")
                #expect(text.contains("maxmemory") == !isEdited)
                #expect(text.contains("timeout 77") == isEdited)
            }
        }

        @Test("an edit is not an unsaved setting, and no advice erases the edit", .requires(.server(.redis72)))
        func pendingEdit() async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: [ServerExecutable.redis72.path]) { group in
                let command = ["ok-to-stop", group[0].name, group[1].name]
                let config = try #require(group[1].directory.read("redis.conf"))
                try group[1].directory.write(config + "\nmaxmemory 1gb\nuser app on\n", to: "redis.conf")
                let accepted = try await group.doctor(command)
                #expect(accepted.exit == 0, "\(accepted.text)")
                try group[1].execute("CONFIG", "SET", "maxmemory-policy", "allkeys-lru")
                let refused = try await group.doctor(command)
                #expect(refused.output.contains("maxmemory-policy allkeys-lru"), "\(refused.text)")
                #expect(!refused.output.contains("CONFIG REWRITE"), "\(refused.text)")
            }
        }

        @Test("a host stands for all its nodes, and an unknown name is an error")
        func names() async throws {
            try await TestCluster.withShared { cluster in
                func ask(_ names: String...) async throws -> ProcessRun {
                    try await cluster.doctor(["ok-to-stop", cluster[0].name, "--no-host", "--format", "json"] + names)
                }
                let replica = try cluster.replicas()[0]
                let host = try await ask("localhost")
                #expect(
                    host.exit == 1 && cluster.names.allSatisfy { host.output.contains("\"\($0)\"") },
                    "\(host.text)"
                )
                #expect(try await ask(String(cluster.id(of: replica).prefix(8)), ":\(replica.port)").exit == 0)
                for name in ["127.0.0.9", "127.0.0.1:1", ""] { #expect(try await ask(replica.name, name).exit == 64) }
                #expect(try await ask().exit == 64)
            }
        }
    }
}
