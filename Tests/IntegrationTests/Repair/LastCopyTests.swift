import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Repairs that have to choose between copies of the data.
    @Suite struct LastCopyTests {
        private static let server = RealServer.executable
        private let pair = Array(repeating: server, count: 2)
        private let masters = Array(repeating: server, count: 3)
        private let six = Array(repeating: server, count: 6)
        /// A hash tag of the first master's slot 100.
        private let tag = TestCluster.key(inSlot: 100)

        private static func program(_ name: String) -> String? { ServerProgram.here.first { $0.name == name }?.path }

        private func command(_ part: String, in text: String) throws -> String {
            String(try #require(text.split(separator: "\n").first { $0.contains(part) }, "\(text)"))
        }

        @Test("a locked-out replica of a master that restarted empty gives it the data back", arguments: [false, true])
        func restartedEmpty(cluster: Bool) async throws {
            // The cluster must not fail over by itself.
            try await DaemonGroup.with(
                cluster ? six : pair,
                cluster: cluster,
                settings: { _ in ["cluster-node-timeout 20000"] }
            ) { group in
                let replica = try #require(
                    try group.ports.indices.first { try group.info($0, "master_port") == "\(group.ports[0])" }
                )
                try group.write(190, tag, to: 0, replicas: 1)
                try await group.lockOut(replica)
                try await group.kill(0)
                try await group.start(0)
                let scan = try await group.doctor("scan", "--brief")
                #expect(try command("CRITICAL", in: scan.output).contains("replication/only-copy"))
                let fix = try await group.doctor("fix", "--apply", "--yes")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try [group.keys(0), group.keys(replica)] == [190, 190])
                #expect(try group.info(cluster ? replica : 0, "role") == "master")
            }
        }

        @Test(
            "copies that have diverged wait for a person; the one that is given up is saved, and can be brought back",
            .tags(.quick)
        )
        func diverged() async throws {
            try await DaemonGroup.with(pair) { group in
                try group.write(190, "old", to: 0, replicas: 1)
                try await group.lockOut(1)
                try await group.kill(0)
                try await group.start(0)
                try group.write(300, "new", to: 0)
                let refused = try await group.doctor("fix", "--apply", "--yes")
                #expect(
                    refused.exit == 3 && refused.text.contains("190 keys") && refused.text.contains("300 keys"),
                    "\(refused.text)"
                )
                #expect(try group.keys(1) == 190)

                let fix = try await group.doctor(
                    "fix",
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    group.names[1]
                )
                try await group.wait("the sync: \(fix.text)") { try group.keys(1) == 300 }
                let restore = try command("--restore", in: fix.output)
                let file = try #require(restore.split(separator: " ").last)
                #expect(
                    try FileManager.default.attributesOfItem(atPath: String(file))[.posixPermissions] as? Int == 0o600
                )
                let back = try await group.shell(restore + " --yes")
                #expect(back.exit == 0 && back.output.contains("190 keys were restored"), "\(back.text)")
                #expect(try group.keys(0) == 490)
            }
        }

        @Test("under Sentinel the only copy is promoted by Sentinel, or saved", arguments: [100, 0])
        func sentinel(priority: Int) async throws {
            try await DaemonGroup.with(pair, settings: { _ in ["replica-priority \(priority)"] }) { group in
                try group.write(190, "key", to: 0, replicas: 1)
                let sentinel = try await RealServer.startSentinel(of: Endpoint(host: "127.0.0.1", port: group.ports[0]))
                defer {
                    sentinel.killAtOnce()
                    sentinel.folder.remove()
                }
                let cli = "env -u REDISCLI_AUTH redis-cli -p \(sentinel.endpoint.port) SENTINEL"
                _ = try await group.shell(
                    "\(cli) SET main auth-pass \(DaemonGroup.password); \(cli) RESET main; "
                        + "until \(cli) REPLICAS main | grep -qx ok; do sleep 0.2; done"
                )
                try await group.lockOut(1)
                try await group.kill(0)
                try await group.start(0)
                let fix = try await group.doctor("fix", "--apply", "--yes", sentinel.endpoint.description)
                #expect(try group.keys(1) == 190, "\(fix.text)")
                #expect(fix.output.contains("its copy is saved (190 keys"), "\(fix.text)")
                #expect(try group.info(1, "role") == (priority > 0 ? "master" : "slave"), "\(fix.text)")
            }
        }

        @Test("the replica of a frozen master is not forced to take over")
        func frozen() async throws {
            try await DaemonGroup.with(
                six,
                cluster: true,
                settings: { _ in ["cluster-replica-no-failover yes", "cluster-node-timeout 2000"] }
            ) {
                group in
                let replica = try #require(
                    try group.ports.indices.first { try group.info($0, "master_port") == "\(group.ports[0])" }
                )
                try await group.lockOut(replica)
                try group.write(50, tag, to: 0)
                group.signal(0, SIGSTOP)
                try await group.wait("the failure") {
                    try group.ask(1, "CLUSTER", "INFO").string?.contains("state:fail") == true
                }
                let fix = try await group.doctor(
                    "fix",
                    "--apply",
                    "--yes",
                    "--timeout",
                    "1",
                    "--only",
                    "failover-stuck"
                )
                #expect(fix.text.contains("can't be examined") && fix.exit == 3, "\(fix.text)")
                #expect(try group.info(replica, "role") == "slave", "\(fix.text)")
                group.signal(0, SIGCONT)
                #expect(try group.keys(0) == 50)
            }
        }

        @Test("a shard that is down starts from its newest copy, and the older files can be brought back")
        func newestCopy() async throws {
            try await DaemonGroup.with(pair, settings: { $0 == 1 ? ["appendonly yes", "appendfsync always"] : [] }) {
                group in
                try group.write(20, "old", to: 0, replicas: 1)
                try group.ask(0, "SAVE")
                try group.write(30, "new", to: 0, replicas: 1)
                try group.askAll(0, [["DEL", "old0"], ["WAIT", "1", "4000"]])
                _ = try await group.doctor("scan")
                try await group.kill(1)
                try await group.kill(0)
                let fix = try await group.doctor("fix", "--apply", "--yes")
                try #require([try? group.keys(0), try? group.keys(1)] == [49, 49], "\(fix.text)")
                #expect(try group.info(0, "role") == "master", "\(fix.text)")
                let back = try await group.shell(try command("-\(group.ports[0]).aof", in: fix.output) + " --yes")
                #expect(
                    back.output.contains("1 missing, 19 equal") && back.output.contains("1 key was restored"),
                    "\(back.text)"
                )
            }
        }

        @Test("a server with appendonly yes and only an RDB file is started with its data")
        func loneSnapshot() async throws {
            try await DaemonGroup.with([Self.server]) { group in
                try group.write(40, "key", to: 0)
                try group.ask(0, "SAVE")
                _ = try await group.doctor("scan")
                try await group.kill(0)
                _ = try await group.shell("echo appendonly yes >>\(group.path(0))/redis.conf")
                let fix = try await group.doctor("fix", "--apply", "--yes")
                #expect(try group.keys(0) == 40 && group.info(0, "aof_enabled") == "1", "\(fix.text)")
            }
        }

        @Test("an AOF that a master did not load is not overwritten by turning persistence on")
        func unloadedAOF() async throws {
            try await DaemonGroup.with(pair, settings: { $0 == 1 ? ["appendonly yes"] : [] }) { group in
                try group.ask(0, "CONFIG", "SET", "appendonly", "yes")
                try await group.wait("the rewrite") { try group.info(0, "aof_last_rewrite_time_sec") != "-1" }
                try group.write(40, "key", to: 0, replicas: 1)
                try await group.kill(0)
                try await group.start(0)
                try await group.wait("the sync") {
                    try group.keys(1) == 0 && group.info(1, "master_link_status") == "up"
                }
                let fix = try await group.doctor("fix", "--apply", "--yes")
                #expect(fix.output.contains("has not") && (try? group.info(0, "aof_enabled")) == "0", "\(fix.text)")
            }
        }

        /// Repeated until it holds: a claim of the old owner that is still under way can undo it.
        private func giveMostSlotsToFirst(_ group: DaemonGroup) async throws {
            let first = try group.ask(0, "CLUSTER", "MYID").string ?? ""
            let commands = (5_500..<10_500).map { ["CLUSTER", "SETSLOT", "\($0)", "NODE", first] }
            try await group.wait("the first master to own the slots") {
                try group.ask(0, "CLUSTER", "BUMPEPOCH")
                for index in [1, 2, 0] { try group.askAll(index, commands) }
                return try group.ask(0, "CLUSTER", "NODES").string?.contains(" 5500-10499") == true
            }
        }

        @Test("no key is evicted for a common policy, or for an even share of slots")
        func eviction() async throws {
            try await DaemonGroup.with(
                masters,
                cluster: true,
                settings: { ["maxmemory 6mb", "maxmemory-policy \($0 == 0 ? "noeviction" : "allkeys-lru")"] }
            ) { group in
                try? group.write(1_500, tag, to: 0, size: 4_000)
                let full = try group.keys(0)
                try group.write(600, TestCluster.key(inSlot: 16_000), to: 2, size: 4_000)
                try await giveMostSlotsToFirst(group)
                let fix = try await group.doctor("fix", "--apply", "--yes")
                #expect(fix.output.contains("would evict keys") && !fix.output.contains("MOVE SLOTS"), "\(fix.text)")
                #expect(try group.info(0, "maxmemory_policy") == "noeviction")
                #expect(try [group.keys(0), group.keys(2)] == [full, 600])
            }
        }

        @Test("keys of a removed node that restarts from its old files are not merged in")
        func removedNode() async throws {
            try await DaemonGroup.with(masters, cluster: true, settings: { _ in ["cluster-require-full-coverage no"] })
            { group in
                try group.write(20, tag, to: 0)
                try group.ask(0, "SAVE")
                let old = try group.ask(0, "CLUSTER", "MYID").string ?? ""
                let slots =
                    ClusterNodes.parse(try group.ask(0, "CLUSTER", "NODES").string ?? "").myself?.slots ?? SlotSet()
                try await group.kill(0)
                for index in [1, 2] { try group.ask(index, "CLUSTER", "FORGET", old) }
                try group.askAll(1, [["CLUSTER", "ADDSLOTS"] + slots.map(String.init), ["CLUSTER", "BUMPEPOCH"]])
                // The others answer its pings, and would tell it that it has lost its slots.
                _ = try await group.shell(
                    "cd \(group.path(0)) && sed -i '/myself/!s/127.0.0.1:[0-9]*@[0-9]*/127.0.0.1:9001@9002/' nodes.conf"
                )
                try await group.start(0)
                let fix = try await group.doctor("fix", "--apply", "--yes", "--timeout", "1")
                #expect(try [group.keys(0), group.keys(1)] == [20, 0], "\(fix.text)")
                #expect(fix.exit == 3, "\(fix.text)")
            }
        }

        @Test(
            "keys that Redis 8.8 hides are found, with the slot half open or closed",
            .requires(.server(.redis88)),
            arguments: [false, true]
        )
        func hiddenKeys(isClosed: Bool) async throws {
            let server = try #require(Self.program("redis-8.8.0"))
            try await DaemonGroup.with([server, server, server], cluster: true) { group in
                try group.write(20, tag, to: 0)
                let ids = try [0, 1].map { try group.ask($0, "CLUSTER", "MYID").string ?? "" }
                try group.ask(1, "CLUSTER", "SETSLOT", "100", "IMPORTING", ids[0])
                try group.ask(0, "CLUSTER", "SETSLOT", "100", "MIGRATING", ids[1])
                let move = [
                    "MIGRATE", "127.0.0.1", "\(group.ports[1])", "", "0", "5000", "AUTH", DaemonGroup.password, "KEYS",
                ]
                try group.askAll(0, [move + (0..<5).map { "\(tag)\($0)" }])
                for index in isClosed ? [0, 1] : [1] { try group.ask(index, "CLUSTER", "SETSLOT", "100", "STABLE") }
                #expect(try group.keys(1) == 5 && group.ask(1, "CLUSTER", "COUNTKEYSINSLOT", "100").integer == 0)
                let fix = try await group.doctor("fix", "--apply", "--yes")
                #expect(
                    try group.ask(isClosed ? 0 : 1, "CLUSTER", "COUNTKEYSINSLOT", "100").integer == 20,
                    "\(fix.text)"
                )
            }
        }

        @Test(
            "no slot is opened towards a server that can't read the keys",
            .requires(.server(.redis88), .server(.redis86))
        )
        func olderFormat() async throws {
            let (new, old) = (try #require(Self.program("redis-8.8.0")), try #require(Self.program("redis-8.6.2")))
            try await DaemonGroup.with([new, old, old], cluster: true) { group in
                try await giveMostSlotsToFirst(group)
                try group.write(20, TestCluster.key(inSlot: 10_400), to: 0)
                let fix = try await group.doctor("fix", "--apply", "--yes", "--only", "slots/slots-unbalanced")
                #expect(fix.output.contains("can't read the data format"), "\(fix.text)")
                #expect(try group.keys(0) == 20 && group.ask(0, "CLUSTER", "NODES").string?.contains("[") == false)
            }
        }

        @Test("masters that have lost their nodes.conf rejoin with their keys", arguments: [[0], [0, 1, 2]])
        func lostNodesConf(lost: [Int]) async throws {
            try await DaemonGroup.with(
                masters,
                cluster: true,
                settings: { _ in ["appendonly yes", "appendfsync always"] }
            ) { group in
                for index in 0..<3 { try group.askAll(index, (0..<300).map { ["SET", "key\($0)", "v"] }) }
                for index in lost { try await group.kill(index) }
                for index in lost {
                    unlink(group.path(index) + "/nodes.conf")
                    try await group.start(index)
                }
                let fix = try await group.doctor("fix", "--apply", "--yes")
                try await group.wait("all slots to be served: \(fix.text)") {
                    try (0..<3).allSatisfy { try group.ask($0, "CLUSTER", "INFO").string?.contains("state:ok") == true }
                }
                let found = try (0..<3).flatMap { try group.askAll($0, (0..<300).map { ["GET", "key\($0)"] }) }
                #expect(found.count { $0.string == "v" } == 300)
            }
        }

        @Test("an open slot is finished with the successor of a side that has failed over", arguments: [0, 1])
        func failedOver(side: Int) async throws {
            try await DaemonGroup.with(six, cluster: true) { group in
                try group.write(20, tag, to: 0, replicas: 1)
                let ids = try [0, 1].map { try group.ask($0, "CLUSTER", "MYID").string ?? "" }
                try group.ask(1, "CLUSTER", "SETSLOT", "100", "IMPORTING", ids[0])
                try group.ask(0, "CLUSTER", "SETSLOT", "100", "MIGRATING", ids[1])
                let move = [
                    "MIGRATE", "127.0.0.1", "\(group.ports[1])", "", "0", "5000", "AUTH", DaemonGroup.password, "KEYS",
                ]
                try group.askAll(0, [move + (0..<5).map { "\(tag)\($0)" }])
                let successor = try #require(
                    try group.ports.indices.first { try group.info($0, "master_port") == "\(group.ports[side])" }
                )
                try group.ask(successor, "CLUSTER", "FAILOVER")
                try await group.wait("the failover") { try group.info(side, "master_link_status") == "up" }
                let fix = try await group.doctor("fix", "--apply", "--yes")
                let reads = try group.ports.indices.map {
                    try group.askAll($0, (0..<20).map { ["GET", "\(tag)\($0)"] })
                }
                #expect(reads.contains { $0.allSatisfy { $0.error == nil && !$0.isNull } }, "\(fix.text)")
            }
        }

        @Test("a masterauth that an included file overrides is corrected there, and outlasts a restart")
        func included() async throws {
            try await DaemonGroup.with(pair) { group in
                try await group.kill(1)
                _ = try await group.shell(
                    "cd \(group.path(1)); echo masterauth old >more.conf; echo include $PWD/more.conf >>redis.conf"
                )
                try await group.start(1)
                let fix = try await group.doctor("fix", "--apply", "--yes")
                try await group.kill(1)
                try await group.start(1)
                try await group.wait("the link: \(fix.text)") { try group.info(1, "master_link_status") == "up" }
            }
        }

        @Test("copies of keys that the owner has deleted since are not moved back")
        func staleCopies() async throws {
            try await DaemonGroup.with(masters, cluster: true) { group in
                try group.write(20, tag, to: 0)
                try group.ask(
                    1,
                    "CLUSTER",
                    "SETSLOT",
                    "100",
                    "IMPORTING",
                    try group.ask(0, "CLUSTER", "MYID").string ?? ""
                )
                let copy = [
                    "MIGRATE", "127.0.0.1", "\(group.ports[1])", "", "0", "5000", "COPY", "AUTH", DaemonGroup.password,
                    "KEYS",
                ]
                try group.askAll(0, [copy + (0..<5).map { "\(tag)\($0)" }, ["DEL", "\(tag)0"]])
                let fix = try await group.doctor("fix", "--apply", "--yes")
                #expect(try fix.exit == 3 && group.keys(0) == 19, "\(fix.text)")
            }
        }

        @Test("an abandoned open slot is finished while clients create keys in it")
        func abandoned() async throws {
            try await DaemonGroup.with(masters, cluster: true) { group in
                try group.write(20, tag, to: 0)
                let ids = try [0, 1].map { try group.ask($0, "CLUSTER", "MYID").string ?? "" }
                try group.ask(1, "CLUSTER", "SETSLOT", "100", "IMPORTING", ids[0])
                try group.ask(0, "CLUSTER", "SETSLOT", "100", "MIGRATING", ids[1])
                try group.askAll(1, [["ASKING"], ["SET", "\(tag)first", "v"]])
                let client = Task { [tag] in
                    var written = 0
                    while !Task.isCancelled {
                        if try group.askAll(1, [["ASKING"], ["SET", "\(tag)new\(written)", "v"]])[1].isOK {
                            written += 1
                        }
                        try? await Task.sleep(for: .milliseconds(50))
                    }
                    return written
                }
                let fix = try await group.doctor("fix", "--apply", "--yes")
                client.cancel()
                let written = try await client.value
                #expect(try group.keys(1) == 21 + written && group.keys(0) == 0, "\(fix.text)")
            }
        }
    }
}
