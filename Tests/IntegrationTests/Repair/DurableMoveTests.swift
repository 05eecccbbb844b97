import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// A migration ends when its keys would survive a crash of their new master.
    @Suite struct DurableMoveTests {
        private static let rdb = ["save 3600 1"]

        @Test("a new master with only an RDB file has the keys after a crash", arguments: ServerExecutable.sample)
        func saved(server: ServerExecutable) async throws {
            try await GrowingCluster.with(settings: Self.rdb, executable: server.realPath) { growing in
                let run = try await growing.cluster.doctor(growing.addition)
                try #require(run.exit == 0, "\(run.text)")
                try await growing.crash(growing.spares[0])
                #expect(try growing.spares[0].keyCount() > 0)
                #expect(try growing.lostKeys() == [])
            }
        }

        @Test("a server without persistence gets no file")
        func volatile() async throws {
            try await GrowingCluster.with(settings: []) { growing in
                let run = try await growing.cluster.doctor(growing.addition)
                #expect(run.exit == 0, "\(run.text)")
                #expect(!FileManager.default.fileExists(atPath: growing.spares[0].directory.file("dump.rdb")))
            }
        }

        @Test("if the save is denied, the slots move, and the command names the node and exits with 1")
        func deniedSave() async throws {
            try await GrowingCluster.with(settings: Self.rdb + ["rename-command BGSAVE \"\""]) { growing in
                let run = try await growing.cluster.doctor(growing.addition)
                #expect(run.exit == 1, "\(run.text)")
                #expect(run.remedies.last?.hasSuffix("\(growing.spares[0].name) BGSAVE") == true, "\(run.text)")
                #expect(try growing.slotCount(of: growing.spares[0]) == 4096)
            }
        }

        @Test("a master that leaves keeps its file until the migrated keys are saved")
        func fileOfSource() async throws {
            try await GrowingCluster.with(settings: Self.rdb) { growing in
                let (cluster, spare) = (growing.cluster, growing.spares[0])
                try #require(try await cluster.doctor(growing.addition).exit == 0)
                func fileSize() throws -> Int {
                    try Data(contentsOf: URL(filePath: spare.directory.file("dump.rdb"))).count
                }
                let size = try fileSize()
                let removal = ["rebalance", cluster[0].name, "--remove", spare.name, "--apply", "--yes"]
                for server in growing.servers { try server.execute("ACL", "SETUSER", "default", "-bgsave") }
                let denied = try await cluster.doctor(removal)
                #expect(denied.exit == 1 && denied.text.contains("keeps its data file"), "\(denied.text)")

                for server in growing.servers { try server.execute("ACL", "SETUSER", "default", "+bgsave") }
                let repeated = try await cluster.doctor(removal)
                #expect(repeated.exit == 0, "\(repeated.text)")
                #expect(try fileSize() < size)
                try await growing.crash(cluster[1])
                #expect(try growing.lostKeys() == [])
            }
        }

        @Test("a repeated command saves the keys of a run that was killed, from any host", arguments: [false, true])
        func killedBeforeSave(hasJournal: Bool) async throws {
            try await GrowingCluster.with(settings: Self.rdb) { growing in
                let (cluster, spare) = (growing.cluster, growing.spares[0])
                let plan = try await cluster.doctor(growing.addition.filter { $0 != "--apply" && $0 != "--yes" })
                let steps = try #require(plan.output.firstMatch(of: /(\d+) +SAVE-KEYS/).flatMap { Int($0.1) })
                // The journal has two lines, and then three for each step.
                let lines = "\(2 + 3 * (steps - 1))"
                _ = try await cluster.doctor(growing.addition, environment: ["RCDOCTOR_TEST_DIE_AFTER": lines])
                try #require(try growing.slotCount(of: spare) == 4096)
                try #require(try spare.calls(of: "bgsave") == 0)
                if !hasJournal { cluster.dropJournals() }

                let run = try await cluster.doctor(growing.addition)
                try #require(run.exit == 0, "\(run.text)")
                try await growing.crash(spare)
                #expect(try growing.lostKeys() == [])
            }
        }

        @Test("an open slot waits for a paused target, and the status is 0 only once it is closed")
        func pausedTarget() async throws {
            try await GrowingCluster.with(settings: Self.rdb) { growing in
                let cluster = growing.cluster
                let (source, target) = try cluster.ownerAndOther(of: 0)
                try cluster.cutOffMove(of: 0)
                let migrations = try source.calls(of: "migrate")
                try target.execute("CLIENT", "PAUSE", "3600000", "WRITE")
                let fix = ["fix", cluster[0].name, "--apply", "--yes"]
                let postponed = try await cluster.doctor(fix)
                #expect(try source.calls(of: "migrate") == migrations, "\(postponed.text)")
                let unpaused = try await cluster.doctor(fix + ["--only", "clients/clients-paused"])
                let closed = try await cluster.doctor(fix)
                let statuses = [postponed, unpaused, closed].map(\.exit)
                #expect(statuses == [1, 1, 0], "\(unpaused.text)\(closed.text)")
                try await growing.crash(target)
                #expect(try target.ask("CLUSTER", "COUNTKEYSINSLOT", "0").integer == 40)
            }
        }

        @Test("the keys of a finished open slot are saved too")
        func openSlot() async throws {
            try await GrowingCluster.with(settings: Self.rdb) { growing in
                let target = try growing.cluster.ownerAndOther(of: 0).other
                try growing.cluster.cutOffMove(of: 0)
                let fix = try await growing.cluster.apply()
                try await growing.crash(target)
                #expect(try target.ask("CLUSTER", "COUNTKEYSINSLOT", "0").integer == 40, "\(fix.text)")
            }
        }

        @Test(
            "a replica that has left keeps no old keys in its files",
            arguments: [["appendonly yes"], rdb, []],
            ServerExecutable.sample.prefix(2)
        )
        func removedReplica(settings: [String], server: ServerExecutable) async throws {
            try await GrowingCluster.with(settings: settings, executable: server.realPath) { growing in
                let (cluster, spare) = (growing.cluster, growing.spares[0])
                let added = try await cluster.applyMaintenance("rebalance", "--add", spare.name, "--replicas", "1")
                try #require(added.exit == 0, "\(added.text)")
                try await wait(for: "the sync") { try spare.info("master_link_status") == "up" && spare.keyCount() > 0 }
                var subscriber = try NodeClient(port: spare.port, password: TestCluster.daemonPassword)
                _ = try subscriber.send([["SUBSCRIBE", "news"]])

                let removed = try await cluster.applyMaintenance("rebalance", "--remove", spare.name, "--no-host")
                try #require(removed.exit == 0, "\(removed.text)")
                #expect(throws: (any Error).self) { try subscriber.send([["PING"]]) }
                spare.kill()
                try await spare.start()
                #expect(try spare.keyCount() == 0)
            }
        }

        @Test("a node that was reset by hand brings no old values back after it has joined")
        func resetReplica() async throws {
            try await GrowingCluster.with(settings: ["appendonly yes"]) { growing in
                let (cluster, spare) = (growing.cluster, growing.spares[0])
                let added = try await cluster.applyMaintenance("rebalance", "--add", spare.name, "--replicas", "1")
                try #require(added.exit == 0, "\(added.text)")
                try await wait(for: "the sync") { try spare.keyCount() > 0 && spare.info("aof_base_size") != "0" }
                try await wait(for: "the AOF") { try spare.info("aof_rewrite_in_progress") == "0" }
                let id = try cluster.id(of: spare)
                try spare.execute("CLUSTER", "RESET", "HARD")
                for master in cluster.members { try master.execute("CLUSTER", "FORGET", id) }
                for (master, keys) in try cluster.owners(of: growing.keys) {
                    try master.askAll(keys.map { ["SET", $0, "new"] })
                }

                let run = try await cluster.doctor(growing.addition)
                try #require(run.exit == 0, "\(run.text)")
                try await growing.crash(spare)
                #expect(try growing.values().values.count { $0 == "new" } == growing.keys.count)
                #expect(try growing.servers.reduce(0) { try $0 + $1.keyCount() } == growing.keys.count)
            }
        }

        @Test("a rebalance stops while the target's replica does not keep up, and a repair goes on", .tags(.long))
        func stalledReplica() async throws {
            try await TestCluster.with { cluster in
                let keys = try cluster.writeKeys(count: 400)
                try await cluster.unbalance()
                let (master, replicas) = try #require(try cluster.shards().first { $0.master == cluster[0] })
                try await wait(for: "the replica") { try replicas[0].keyCount() == master.keyCount() }
                // A paused replica applies nothing, and still responds to rcdoctor.
                try replicas[0].execute("CLIENT", "PAUSE", "600000", "WRITE")
                try master.ask("PUBLISH", "news", "")
                let stopped = try await cluster.applyMaintenance("rebalance")
                #expect(stopped.exit == 3, "\(stopped.text)")
                #expect(stopped.output.contains("does not keep up"), "\(stopped.text)")
                #expect(try cluster.view(of: master).myself?.openSlots == [])

                try replicas[0].execute("CLIENT", "UNPAUSE")
                let run = try await cluster.applyMaintenance("rebalance")
                try #require(run.exit == 0, "\(run.text)")
                let own = try #require(try cluster.owners(of: keys)[master])
                master.kill()
                #expect(try cluster.missing(own, at: replicas[0]) == [])
            }
        }

        @Test("a key that a client deletes after a MIGRATE timeout stays deleted, or is named with exit status 1")
        func stalledMigration() async throws {
            try await TestCluster.with(nodes: 3, settings: ["enable-debug-command yes"]) { cluster in
                let (source, target) = try cluster.ownerAndOther(of: 0)
                try cluster.cutOffMove(of: 0)
                let key = try #require(try source.ask("CLUSTER", "GETKEYSINSLOT", "0", "1").array?.first?.string)
                // MIGRATE then has a timeout of five seconds.
                for server in cluster.members { try server.execute("CONFIG", "SET", "cluster-node-timeout", "60000") }
                try target.execute("CLIENT", "PAUSE", "600000", "WRITE")
                let selection = ["--only", "slots/slot-migration-interrupted"]
                let fix = try cluster.startDoctor(["fix", cluster[0].name, "--apply", "--yes"] + selection)
                try await wait(for: "the MIGRATE") {
                    try target.ask("CLIENT", "LIST").string?.contains("cmd=restore-asking") == true
                }
                // The target runs the commands that it has received only after the source has given up.
                async let stall = target.askAll([["CLIENT", "UNPAUSE"], ["DEBUG", "SLEEP", "6"]])
                #expect(try source.ask("DEL", key).integer == 1)
                _ = try await stall

                let run = try await fix.end()
                // On a slow host, rcdoctor closes the connection before the stall begins.
                let isBack = try target.ask("EXISTS", key).integer == 1
                let isNamed = run.exit == 1 && run.output.contains(ShellWord.quoted(key))
                #expect(isNamed || !isBack, "\(run.text)")
                #expect(try target.ask("CLUSTER", "COUNTKEYSINSLOT", "0").integer == (isBack ? 40 : 39))
            }
        }

        @Test("a Valkey whose atomic migration drops pending entries gets MIGRATE", .requires(.server(.valkey91)))
        func pendingEntries() async throws {
            let executable = ServerExecutable.valkey91.realPath
            try await GrowingCluster.with(settings: ["appendonly yes"], executable: executable) { growing in
                let (cluster, spare) = (growing.cluster, growing.spares[0])
                let slots = Array(stride(from: 0, to: HashSlot.count, by: 1000))
                let streams = slots.map(TestCluster.key(inSlot:))
                for (slot, key) in zip(slots, streams) {
                    try cluster.ownerAndOther(of: slot).owner.askAll([
                        ["XADD", key, "*", "job", "1"], ["XGROUP", "CREATE", key, "g", "0"],
                        ["XREADGROUP", "GROUP", "g", "c", "STREAMS", key, ">"], ["XTRIM", key, "MAXLEN", "0"],
                    ])
                }
                let run = try await cluster.doctor(growing.addition)
                try #require(run.exit == 0, "\(run.text)")
                try await growing.crash(spare)
                let pending = try streams.compactMap { try spare.ask("XPENDING", $0, "g").array?.first?.integer }
                #expect(Set(pending) == [1])
                #expect(try growing.lostKeys() == [])
            }
        }

        @Test(
            "a dry run refuses a key that is too large for MIGRATE, and names of nodes are never URIs",
            .server(before: 90_000, because: "Valkey 9.2 migrates slots atomically")
        )
        func unmovable() async throws {
            try await TestCluster.with(nodes: 3, nodeTimeout: 4000) { cluster in
                try cluster[2].ask("SETRANGE", TestCluster.key(inSlot: 16383), "\(80 << 20)", "x")
                let large = try await cluster.doctor("rebalance", cluster[0].name, "--remove", cluster[2].name)
                #expect(large.exit == 3, "\(large.text)")
                #expect(large.errors.contains("cluster-node-timeout"))

                let uri = try await cluster.doctor("rebalance", cluster[0].name, "--add", "redis://:Zq9,pw@127.0.0.1:1")
                #expect(uri.errors.contains("HOST:PORT"))
                #expect(!uri.text.contains("Zq9"))
            }
        }
    }
}
