import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// Repairs that have to choose between datasets.
    @Suite struct LastCopyTests {
        private let executables = [TestServer.executable]
        private let tag = TestCluster.key(inSlot: 100)

        private static func executable(_ name: String) -> String? {
            ServerExecutable.here.first { $0.name == name }?.path
        }

        private func command(_ part: String, in text: String) throws -> String {
            String(try #require(text.split(separator: "\n").first { $0.contains(part) }, "\(text)"))
        }

        @Test("a locked-out replica of a master that restarted empty gives it the data back", arguments: [false, true])
        func restartedEmpty(cluster: Bool) async throws {
            // The cluster must not fail over by itself.
            try await TestCluster.withDaemons(
                nodes: cluster ? 6 : 2,
                topology: cluster ? .cluster : .replication(),
                executables: executables,
                settings: { _ in ["cluster-node-timeout 20000"] }
            ) { group in
                let replica = try #require(
                    try group.ports.indices.first { try group[$0].info("master_port") == "\(group.ports[0])" }
                )
                try group[0].writeKeys(count: 190, prefix: tag, replicas: 1)
                try await group[replica].lockOut()
                group[0].kill()
                try await group[0].start()
                let scan = try await group.doctorOnAll("scan", "--brief")
                #expect(try command("CRITICAL", in: scan.output).contains("replication/only-copy"))
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try [group[0].keyCount(), group[replica].keyCount()] == [190, 190])
                #expect(try group[cluster ? replica : 0].info("role") == "master")
            }
        }

        @Test(
            "copies that have diverged wait for a person; the one that is given up is saved, and can be brought back"
        )
        func diverged() async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: executables) { group in
                try group[0].writeKeys(count: 190, prefix: "old", replicas: 1)
                try await group[1].lockOut()
                group[0].kill()
                try await group[0].start()
                try group[0].writeKeys(count: 300, prefix: "new")
                let refused = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(
                    refused.exit == 3 && refused.text.contains("190 keys") && refused.text.contains("300 keys"),
                    "\(refused.text)"
                )
                #expect(try group[1].keyCount() == 190)

                let fix = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    group.names[1]
                )
                try await wait(for: "the sync: \(fix.text)") { try group[1].keyCount() == 300 }
                let restore = try command("--restore", in: fix.output)
                let file = try #require(restore.split(separator: " ").last)
                #expect(
                    try FileManager.default.attributesOfItem(atPath: String(file))[.posixPermissions] as? Int == 0o600
                )
                let back = try await group.shell(restore + " --yes")
                #expect(back.exit == 0 && back.output.contains("190 keys were restored"), "\(back.text)")
                #expect(try group[0].keyCount() == 490)
            }
        }

        @Test("under Sentinel the only replica with data is promoted by Sentinel, or backed up", arguments: [100, 0])
        func sentinel(priority: Int) async throws {
            try await TestCluster.withDaemons(
                nodes: 2,
                executables: executables,
                settings: { _ in ["replica-priority \(priority)"] }
            ) { group in
                try group[0].writeKeys(count: 190, prefix: "key", replicas: 1)
                try await TestServer.withSentinel(monitoring: group[0]) { sentinel in
                    let cli = "env -u REDISCLI_AUTH redis-cli -p \(sentinel.endpoint.port) SENTINEL"
                    _ = try await group.shell(
                        "\(cli) SET main auth-pass \(TestCluster.daemonPassword); \(cli) RESET main; "
                            + "until \(cli) REPLICAS main | grep -qx ok; do sleep 0.2; done"
                    )
                    try await group[1].lockOut()
                    group[0].kill()
                    try await group[0].start()
                    let fix = try await group.doctorOnAll("fix", "--apply", "--yes", sentinel.endpoint.description)
                    #expect(try group[1].keyCount() == 190, "\(fix.text)")
                    #expect(fix.output.contains("backup saved (190 keys"), "\(fix.text)")
                    // Four fifths of down-after-milliseconds.
                    #expect(fix.output.contains("are paused for at most 24 s") == (priority > 0), "\(fix.text)")
                    #expect(try group[1].info("role") == (priority > 0 ? "master" : "slave"), "\(fix.text)")
                }
            }
        }

        @Test("the replica of a frozen master is not promoted by force")
        func frozen() async throws {
            try await TestCluster.withDaemons(
                nodes: 6,
                topology: .cluster,
                executables: executables,
                settings: { _ in ["cluster-replica-no-failover yes", "cluster-node-timeout 2000"] }
            ) {
                group in
                let replica = try #require(
                    try group.ports.indices.first { try group[$0].info("master_port") == "\(group.ports[0])" }
                )
                try await group[replica].lockOut()
                try group[0].writeKeys(count: 50, prefix: tag)
                group[0].freeze()
                try await wait(for: "the failure") {
                    try group[1].ask("CLUSTER", "INFO").string?.contains("state:fail") == true
                }
                let fix = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--yes",
                    "--only",
                    "failover-stuck"
                )
                #expect(fix.text.contains(/size\s+unknown/), "\(fix.text)")
                #expect(fix.exit == 3, "\(fix.text)")
                #expect(try group[replica].info("role") == "slave", "\(fix.text)")
                group[0].thaw()
                #expect(try group[0].keyCount() == 50)
            }
        }

        @Test("an RDB file that differs from an AOF is overwritten only with consent, and can be restored")
        func newestCopy() async throws {
            try await TestCluster.withDaemons(
                nodes: 2,
                executables: executables,
                settings: { $0 == 1 ? ["appendonly yes", "appendfsync always"] : [] }
            ) {
                group in
                try group[0].writeKeys(count: 20, prefix: "old", replicas: 1)
                try group[0].save()
                try group[0].writeKeys(count: 30, prefix: "new", replicas: 1)
                try group[0].askAll([["DEL", "old0"], ["WAIT", "1", "4000"]])
                _ = try await group.doctorOnAll("scan")
                group[1].kill()
                group[0].kill()
                let first = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(first.output.contains("Keys only on \(group.names[0]): 1;"), "\(first.text)")
                #expect((try? group[0].keyCount()) == nil, "\(first.text)")
                let fix = try await group.doctorOnAll(
                    "fix",
                    "--apply",
                    "--allow",
                    "destructive",
                    "--confirm",
                    group.names[0]
                )
                try #require([try? group[0].keyCount(), try? group[1].keyCount()] == [49, 49], "\(fix.text)")
                #expect(try group[0].info("role") == "master", "\(fix.text)")
                let back = try await group.shell(try command("-\(group.ports[0])-", in: fix.output) + " --yes")
                #expect(
                    back.output.contains("1 missing, 19 equal") && back.output.contains("1 key was restored"),
                    "\(back.text)"
                )
            }
        }

        @Test("a server with appendonly yes and only an RDB file is started with its data")
        func loneSnapshot() async throws {
            try await TestCluster.withDaemons(nodes: 1, executables: executables) { group in
                try group[0].writeKeys(count: 40, prefix: "key")
                try group[0].save()
                _ = try await group.doctorOnAll("scan")
                group[0].kill()
                _ = try await group.shell("echo appendonly yes >>\(group[0].path)/redis.conf")
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(try group[0].keyCount() == 40 && group[0].info("aof_enabled") == "1", "\(fix.text)")
            }
        }

        @Test("an AOF that a master did not load is not overwritten by turning persistence on")
        func unloadedAOF() async throws {
            try await TestCluster.withDaemons(
                nodes: 2,
                executables: executables,
                settings: { $0 == 1 ? ["appendonly yes"] : [] }
            ) { group in
                try group[0].ask("CONFIG", "SET", "appendonly", "yes")
                try await wait(for: "the rewrite") { try group[0].info("aof_last_rewrite_time_sec") != "-1" }
                try group[0].writeKeys(count: 40, prefix: "key", replicas: 1)
                group[0].kill()
                try await group[0].start()
                try await wait(for: "the sync") {
                    try group[1].keyCount() == 0 && group[1].info("master_link_status") == "up"
                }
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(
                    fix.output.contains(/did\s+not\s+load/) && (try? group[0].info("aof_enabled")) == "0",
                    "\(fix.text)"
                )
            }
        }

        /// Repeated until it holds: a claim of the old owner that is still under way can undo it.
        private func giveMostSlotsToFirst(_ group: TestCluster) async throws {
            let first = try group[0].ask("CLUSTER", "MYID").string ?? ""
            let commands = (5_500..<10_500).map { ["CLUSTER", "SETSLOT", "\($0)", "NODE", first] }
            try await wait(for: "the first master to own the slots") {
                try group[0].ask("CLUSTER", "BUMPEPOCH")
                for index in [1, 2, 0] { try group[index].askAll(commands) }
                return try group[0].ask("CLUSTER", "NODES").string?.contains(" 5500-10499") == true
            }
        }

        @Test("no key is evicted for a common policy, or for an even share of slots")
        func eviction() async throws {
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .cluster,
                executables: executables,
                settings: { ["maxmemory 6mb", "maxmemory-policy \($0 == 0 ? "noeviction" : "allkeys-lru")"] }
            ) { group in
                try? group[0].writeKeys(count: 1_500, prefix: tag, size: 4_000)
                let full = try group[0].keyCount()
                try group[2].writeKeys(count: 600, prefix: TestCluster.key(inSlot: 16_000), size: 4_000)
                try await giveMostSlotsToFirst(group)
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(fix.output.contains(/would\s+evict\s+keys/), "\(fix.text)")
                #expect(!fix.output.contains(/move\s+[\d,]+\s+slots?\s+from/), "\(fix.text)")
                #expect(try group[0].info("maxmemory_policy") == "noeviction")
                #expect(try [group[0].keyCount(), group[2].keyCount()] == [full, 600])
            }
        }

        @Test("keys of a removed node that restarts from its old files are not merged in")
        func removedNode() async throws {
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .cluster,
                executables: executables,
                settings: { _ in ["cluster-require-full-coverage no"] }
            ) { group in
                try group[0].writeKeys(count: 20, prefix: tag)
                try group[0].save()
                let old = try group[0].ask("CLUSTER", "MYID").string ?? ""
                let slots =
                    ClusterNodes.parse(try group[0].ask("CLUSTER", "NODES").string ?? "").myself?.slots ?? SlotSet()
                group[0].kill()
                for index in [1, 2] { try group[index].ask("CLUSTER", "FORGET", old) }
                try group[1].askAll([["CLUSTER", "ADDSLOTS"] + slots.map(String.init), ["CLUSTER", "BUMPEPOCH"]])
                // The other nodes reply to its pings, and would inform it that it has lost its slots.
                _ = try await group.shell(
                    "cd \(group[0].path) && sed -i '/myself/!s/127.0.0.1:[0-9]*@[0-9]*/127.0.0.1:9001@9002/' nodes.conf"
                )
                try await group[0].start()
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(try [group[0].keyCount(), group[1].keyCount()] == [20, 0], "\(fix.text)")
                #expect(fix.exit == 3, "\(fix.text)")
            }
        }

        @Test(
            "keys that Redis 8.8 hides are found, with the slot half open or closed",
            .requires(.server(.redis88)),
            arguments: [false, true]
        )
        func hiddenKeys(isClosed: Bool) async throws {
            let server = try #require(Self.executable("redis-8.8.0"))
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster, executables: [server]) { group in
                try group[0].writeKeys(count: 20, prefix: tag)
                let ids = try [0, 1].map { try group[$0].ask("CLUSTER", "MYID").string ?? "" }
                try group[1].ask("CLUSTER", "SETSLOT", "100", "IMPORTING", ids[0])
                try group[0].ask("CLUSTER", "SETSLOT", "100", "MIGRATING", ids[1])
                let move = [
                    "MIGRATE", "127.0.0.1", "\(group.ports[1])", "", "0", "5000", "AUTH", TestCluster.daemonPassword,
                    "KEYS",
                ]
                try group[0].askAll([move + (0..<5).map { "\(tag)\($0)" }])
                for index in isClosed ? [0, 1] : [1] { try group[index].ask("CLUSTER", "SETSLOT", "100", "STABLE") }
                #expect(try group[1].keyCount() == 5 && group[1].ask("CLUSTER", "COUNTKEYSINSLOT", "100").integer == 0)
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(
                    try group[isClosed ? 0 : 1].ask("CLUSTER", "COUNTKEYSINSLOT", "100").integer == 20,
                    "\(fix.text)"
                )
            }
        }

        @Test(
            "no slot is opened towards a server that can't read the keys",
            .requires(.server(.redis88), .server(.redis86))
        )
        func olderFormat() async throws {
            let (new, old) = (
                try #require(Self.executable("redis-8.8.0")), try #require(Self.executable("redis-8.6.2"))
            )
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster, executables: [new, old]) { group in
                try await giveMostSlotsToFirst(group)
                try group[0].writeKeys(count: 20, prefix: TestCluster.key(inSlot: 10_400))
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes", "--only", "slots/slots-unbalanced")
                #expect(fix.output.contains("can't read the data format"), "\(fix.text)")
                #expect(
                    try group[0].keyCount() == 20 && group[0].ask("CLUSTER", "NODES").string?.contains("[") == false
                )
            }
        }

        @Test("masters that have lost their nodes.conf rejoin with their keys", arguments: [[0], [0, 1, 2]])
        func lostNodesConf(lost: [Int]) async throws {
            try await TestCluster.withDaemons(
                nodes: 3,
                topology: .cluster,
                executables: executables,
                settings: { _ in ["appendonly yes", "appendfsync always"] }
            ) { group in
                for index in 0..<3 { try group[index].askAll((0..<300).map { ["SET", "key\($0)", "v"] }) }
                for index in lost { group[index].kill() }
                for index in lost {
                    unlink(group[index].path + "/nodes.conf")
                    try await group[index].start()
                }
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                try await wait(for: "all slots to be served: \(fix.text)") {
                    try (0..<3).allSatisfy { try group[$0].ask("CLUSTER", "INFO").string?.contains("state:ok") == true }
                }
                let found = try (0..<3).flatMap { try group[$0].askAll((0..<300).map { ["GET", "key\($0)"] }) }
                #expect(found.count { $0.string == "v" } == 300)
            }
        }

        @Test("an open slot is finished with the successor of a side that has failed over", arguments: [0, 1])
        func failedOver(side: Int) async throws {
            try await TestCluster.withDaemons(nodes: 6, topology: .cluster, executables: executables) { group in
                try group[0].writeKeys(count: 20, prefix: tag, replicas: 1)
                let ids = try [0, 1].map { try group[$0].ask("CLUSTER", "MYID").string ?? "" }
                try group[1].ask("CLUSTER", "SETSLOT", "100", "IMPORTING", ids[0])
                try group[0].ask("CLUSTER", "SETSLOT", "100", "MIGRATING", ids[1])
                let move = [
                    "MIGRATE", "127.0.0.1", "\(group.ports[1])", "", "0", "5000", "AUTH", TestCluster.daemonPassword,
                    "KEYS",
                ]
                try group[0].askAll([move + (0..<5).map { "\(tag)\($0)" }])
                let successor = try #require(
                    try group.ports.indices.first { try group[$0].info("master_port") == "\(group.ports[side])" }
                )
                try group[successor].ask("CLUSTER", "FAILOVER")
                try await wait(for: "the failover") { try group[side].info("master_link_status") == "up" }
                // An importing node loses the slot's owner when it learns of the demotion, which would stop a repair.
                try await wait(for: "all nodes to learn of the demotion") {
                    try group.members.allSatisfy { member in
                        let view = try member.ask("CLUSTER", "NODES").string ?? ""
                        return view.split(separator: "\n").contains { $0.hasPrefix(ids[side]) && $0.contains("slave") }
                    }
                }
                // The owner's successor has replayed the DEL of each moved key, which looks like a client's.
                // That is harmless in Valkey, where the successor inherits the open slot.
                let needsConsent = try side == 0 && group[0].info("valkey_version") == nil
                let consent = needsConsent ? ["--allow", "destructive", "--confirm", group.names[1]] : []
                let fix = try await group.doctor(["fix", "--apply", "--yes"] + consent + group.names)
                let reads = try group.ports.indices.map {
                    try group[$0].askAll((0..<20).map { ["GET", "\(tag)\($0)"] })
                }
                #expect(reads.contains { $0.allSatisfy { $0.error == nil && !$0.isNull } }, "\(fix.text)")
            }
        }

        @Test("a masterauth that an included file overrides is corrected there, and outlasts a restart")
        func included() async throws {
            try await TestCluster.withDaemons(nodes: 2, executables: executables) { group in
                group[1].kill()
                _ = try await group.shell(
                    "cd \(group[1].path); echo masterauth old >more.conf; echo include $PWD/more.conf >>redis.conf"
                )
                try await group[1].start()
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                group[1].kill()
                try await group[1].start()
                try await wait(for: "the link: \(fix.text)") { try group[1].info("master_link_status") == "up" }
            }
        }

        @Test("copies of keys that the owner has deleted since are not moved back")
        func staleCopies() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster, executables: executables) { group in
                try group[0].writeKeys(count: 20, prefix: tag)
                try group[1].ask(
                    "CLUSTER",
                    "SETSLOT",
                    "100",
                    "IMPORTING",
                    try group[0].ask("CLUSTER", "MYID").string ?? ""
                )
                let copy = [
                    "MIGRATE", "127.0.0.1", "\(group.ports[1])", "", "0", "5000", "COPY", "AUTH",
                    TestCluster.daemonPassword,
                    "KEYS",
                ]
                try group[0].askAll([copy + (0..<5).map { "\(tag)\($0)" }, ["DEL", "\(tag)0"]])
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                #expect(try fix.exit == 3 && group[0].keyCount() == 19, "\(fix.text)")
            }
        }

        @Test("an abandoned open slot is finished while clients create keys in it")
        func abandoned() async throws {
            try await TestCluster.withDaemons(nodes: 3, topology: .cluster, executables: executables) { group in
                try group[0].writeKeys(count: 20, prefix: tag)
                let ids = try [0, 1].map { try group[$0].ask("CLUSTER", "MYID").string ?? "" }
                try group[1].ask("CLUSTER", "SETSLOT", "100", "IMPORTING", ids[0])
                try group[0].ask("CLUSTER", "SETSLOT", "100", "MIGRATING", ids[1])
                try group[1].askAll([["ASKING"], ["SET", "\(tag)first", "v"]])
                let client = Task { [tag] in
                    var written = 0
                    while !Task.isCancelled {
                        if try group[1].askAll([["ASKING"], ["SET", "\(tag)new\(written)", "v"]])[1].isOK {
                            written += 1
                        }
                        try? await Task.sleep(for: .milliseconds(50))
                    }
                    return written
                }
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes")
                client.cancel()
                let written = try await client.value
                #expect(try group[1].keyCount() == 21 + written && group[0].keyCount() == 0, "\(fix.text)")
            }
        }
    }
}
